// The commands that a seccomp filter stops, by the system calls that the real ones make.
import { baseName } from "../../../../core/base/base-name.ts"
import { done, failed, type CommandExit } from "../../../shell/commands/contract.ts"
import type { ProcessConfig } from "../contract.ts"
import { hasBusyBox } from "../userland.ts"

interface Use {
  /** By the command's arguments, and whether it is BusyBox's. */
  readonly calls: (args: readonly string[], isBusyBox: boolean) => readonly string[]
  readonly action: (operand: string) => string
}

/** 128 plus SIGSYS. */
const badSystemCall = 159

const client: Use = { calls: () => ["socket", "connect"], action: () => "can't connect" }
const named =
  (action: string) =>
  (operand: string): string =>
    `${action} '${operand}'`

const uses: Readonly<Record<string, Use>> = {
  chmod: { calls: (_, isBusyBox) => [isBusyBox ? "chmod" : "fchmodat"], action: named("changing permissions of") },
  chown: { calls: (_, isBusyBox) => [isBusyBox ? "chown" : "fchownat"], action: named("changing ownership of") },
  chroot: { calls: () => ["chroot"], action: () => "can't change root directory" },
  curl: client,
  date: {
    calls: (args) => (args.some((arg) => /^(-u?s|--set)/.test(arg)) ? ["clock_settime"] : []),
    action: () => "can't set date",
  },
  hostname: { calls: ([name = "-"]) => (name.startsWith("-") ? [] : ["sethostname"]), action: () => "sethostname" },
  mkdir: { calls: () => ["mkdir"], action: named("can't create directory") },
  mount: { calls: (args) => (args.some((arg) => arg.startsWith("/")) ? ["mount"] : []), action: named("mounting on") },
  nc: {
    calls: (args) => ["socket", args.some((arg) => /^-\w*l/.test(arg)) ? "bind" : "connect"],
    action: () => "socket",
  },
  nsenter: { calls: () => ["setns"], action: () => "setns() failed" },
  ping: { calls: () => ["socket"], action: () => "can't create raw socket" },
  rm: { calls: (_, isBusyBox) => [isBusyBox ? "unlink" : "unlinkat"], action: named("can't remove") },
  sleep: { calls: () => ["clock_nanosleep"], action: () => "nanosleep" },
  unshare: { calls: () => ["unshare"], action: () => "unshare failed" },
  wget: client,
}

/** How a command ends if the container's filter denies one of its system calls. */
export function filteredExit([file = "", ...args]: readonly string[], process: ProcessConfig): CommandExit | undefined {
  const filter = process.security.seccomp
  const name = filter ? baseName(file) : ""
  const use = Object.hasOwn(uses, name) ? uses[name] : undefined
  const effect = use?.calls(args, hasBusyBox(process)).flatMap((call) => filter?.[call] ?? [])[0]
  if (!use || !effect) return undefined
  return effect === "kill"
    ? done(badSystemCall, "", "Bad system call (core dumped)\n")
    : failed(name, `${use.action(args.at(-1) ?? "")}: Operation not permitted`)
}
