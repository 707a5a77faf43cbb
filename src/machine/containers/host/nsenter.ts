import { failed, type CommandExit } from "../../shell/commands/contract.ts"
import { parseOptions } from "../../shell/commands/options.ts"
import type { NamespaceType } from "./processes.ts"

export interface Entry {
  readonly target: number
  readonly types: readonly NamespaceType[]
  /** Empty for a shell. */
  readonly argv: readonly string[]
}

const letters = { i: "ipc", u: "uts", n: "net", p: "pid", m: "mnt", C: "cgroup" } as const
const long = {
  target: "t",
  all: "a",
  ipc: "i",
  uts: "u",
  net: "n",
  pid: "p",
  mount: "m",
  cgroup: "C",
  root: "r",
  wd: "w",
  "no-fork": "F",
}

/** Parses the command line of nsenter. A namespace may also be named by its file, as in --net=/proc/1/ns/net. */
export function parseNsenter(args: readonly string[]): Entry | CommandExit {
  const options = parseOptions("nsenter", args, { flags: "aiunpmCrwF", valued: "t", long, leading: true })
  if ("type" in options) return options
  const byFile = args.flatMap((word) => /^--\w+=\/proc\/(\d+)\/ns\//.exec(word)?.[1] ?? [])
  const target = options.value("t") ?? byFile[0]
  if (target === undefined) return failed("nsenter", "no target PID specified")
  if (!/^\d+$/.test(target)) return failed("nsenter", `failed to parse pid: '${target}'`)
  const types = Object.entries(letters).flatMap(([letter, type]) =>
    options.has("a") || options.has(letter) ? type : [],
  )
  return { target: Number(target), types, argv: options.rest }
}

export const cannotOpen = ({ target, types: [type = "mnt"] }: Entry, why: string): CommandExit =>
  failed("nsenter", `cannot open /proc/${target}/ns/${type}: ${why}`)
