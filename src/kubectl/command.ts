import type { Release } from "../base/release.ts"
import type { Run } from "../command-kit/asks.ts"
import type { Client } from "./client.ts"
import type { Discovery } from "./discovery.ts"
import type { Flag, Flags } from "../command-kit/flags.ts"
import { connectionFlags } from "./kubeconfig.ts"

/** One of kubectl's commands: a file each, listed in commands/index.ts. */
export interface Command {
  /** One to three words: "apply", "rollout restart", "create secret tls". */
  readonly name: string
  /** Other words for the same. */
  readonly aliases?: readonly string[]
  /** Beside {@link commonFlags}. */
  readonly flags: readonly Flag[]
  /** Needs no server: what its connection would be is not asked. */
  readonly local?: true
  /** Ends with exit code 0, or by throwing a CommandError. */
  run(call: Call): Run<void>
}

/** A command as it was called. */
export interface Call {
  readonly command: string
  readonly flags: Flags
  readonly args: readonly string[]
  /** How many of them stand before a `--`; undefined without one. */
  readonly dash: number | undefined
  readonly stdin: string | undefined
  readonly release?: Release
  readonly discovery: Discovery
  readonly client: Client
  readonly namespace: string
  /** Whether the namespace was said, and so must be that of every object. */
  readonly enforceNamespace: boolean
}

/** What every command understands. */
export const commonFlags: readonly Flag[] = [
  { name: "namespace", short: "n", type: "text" },
  { name: "v", short: "v", type: "whole" },
  ...connectionFlags,
]

/** What the real one understands too. Here it would be without effect, so it is refused rather than passed over. */
export const flagsNotSimulated: readonly string[] = [
  "cache-dir",
  "disable-compression",
  "kuberc",
  "log-flush-frequency",
  "match-server-version",
  "password",
  "profile",
  "profile-output",
  "tls-server-name",
  "username",
  "vmodule",
  "warnings-as-errors",
  // What only some of the commands here understand.
  "allow-missing-template-keys",
  "chunk-size",
  "edit",
  "field-manager",
  "interactive",
  "local",
  "openapi-patch",
  "output-watch-events",
  "overwrite",
  "applyset",
  "raw",
  "record",
  "server-print",
  "sort-by",
  "subresource",
  "template",
  "watch",
  "watch-only",
  "windows-line-endings",
]

/** What is done in place of some of them, or when they will be there. */
export const insteadOfFlag: Readonly<Record<string, string>> = {
  as: "RBAC is not enforced, so every authenticated user has full access",
  applyset: "use --prune with a label selector",
}

/** The same with one dash. */
export const shortFlagsNotSimulated: Readonly<Record<string, string>> = {
  "-i": "interactive",
  "-w": "watch",
}

export const filenameFlags: readonly Flag[] = [
  { name: "filename", short: "f", type: "list" },
  { name: "kustomize", short: "k", type: "text" },
  { name: "recursive", short: "R", type: "bool" },
]
export const selectorFlag: Flag = { name: "selector", short: "l", type: "text" }
/** Every command that prints objects with `-o` also takes `--show-managed-fields`. */
export const printFlagsOf = ({ flags }: Command): readonly Flag[] =>
  flags.some(({ name }) => name === "output") ? [{ name: "show-managed-fields", type: "bool" }] : []
export const outputFlag: Flag = { name: "output", short: "o", type: "text" }
export const dryRunFlag: Flag = { name: "dry-run", type: "text", lone: "unchanged" }
export const allFlag: Flag = { name: "all", type: "bool" }
