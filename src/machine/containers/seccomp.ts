// Seccomp filters, for the system calls that the simulated programs stand for. Rules on arguments are not simulated.
// https://kubernetes.io/docs/tutorials/security/seccomp/
import { listAt, textAt } from "../../core/base/json-path.ts"
import { isObject, type Json } from "../../core/base/json.ts"
import { refusal, success, type Result } from "../../core/base/result.ts"
import { readThroughLinks } from "../shell/links.ts"
import type { Disk } from "../../core/sim/types.ts"

/** The runtime's default profile, or the path of a profile on the node. */
export type SeccompProfile = "RuntimeDefault" | { readonly file: string }

/** What happens to each system call that is not allowed: it fails with EPERM, or the process is killed. */
export type SeccompFilter = Readonly<Record<string, "errno" | "kill">>

/** No program starts without these. */
export const startupCalls: readonly string[] = ["execve", "read", "write", "close", "mmap", "exit_group"]

const otherCalls = `bind chmod chown chroot clock_nanosleep clock_settime connect fchmodat fchownat listen mkdir mount
  sethostname setns socket unlink unlinkat unshare`.split(/\s+/)

/** The default profile allows these only to a container that has the capability. */
const neededCapabilities: Readonly<Record<string, string>> = {
  chroot: "SYS_CHROOT",
  clock_settime: "SYS_TIME",
  mount: "SYS_ADMIN",
  sethostname: "SYS_ADMIN",
  setns: "SYS_ADMIN",
  unshare: "SYS_ADMIN",
}

const effects: ReadonlyMap<string, "allow" | "errno" | "kill"> = new Map([
  ["SCMP_ACT_ALLOW", "allow"],
  ["SCMP_ACT_LOG", "allow"],
  ["SCMP_ACT_ERRNO", "errno"],
  ["SCMP_ACT_TRACE", "errno"],
  ["SCMP_ACT_TRAP", "kill"],
  ["SCMP_ACT_KILL", "kill"],
  ["SCMP_ACT_KILL_THREAD", "kill"],
  ["SCMP_ACT_KILL_PROCESS", "kill"],
])

export const defaultFilter = (capabilities: readonly string[]): SeccompFilter =>
  Object.fromEntries(
    Object.entries(neededCapabilities).flatMap(([call, needed]) =>
      capabilities.includes(needed) ? [] : [[call, "errno"]],
    ),
  )

/** The errors are containerd's and runc's. */
export function loadProfile(disk: Pick<Disk, "read">, file: string): Result<SeccompFilter> {
  const text = readThroughLinks((path) => {
    const entry = disk.read(path)
    return typeof entry === "string" ? entry : undefined
  }, file)
  if (text === undefined)
    return refusal(`cannot load seccomp profile "${file}": open ${file}: no such file or directory`)
  const profile = parsed(text)
  if (!isObject(profile)) return refusal(`decoding seccomp profile failed "${file}": the file is not a JSON object`)
  const rules = listAt(profile, "syscalls")
  const fallback = textAt(profile, "defaultAction")
  const unknown = [fallback, ...rules.map((rule) => textAt(rule, "action"))].find((action) => !effects.has(action))
  if (unknown !== undefined)
    return refusal(`decoding seccomp profile failed "${file}": string ${unknown} is not a valid action for seccomp`)
  const entries = [...startupCalls, ...otherCalls].flatMap((call) => {
    const rule = rules.find(({ names }) => Array.isArray(names) && names.includes(call))
    const effect = effects.get(rule ? textAt(rule, "action") : fallback)
    return effect === "allow" ? [] : [[call, effect]]
  })
  return success(Object.fromEntries(entries) as SeccompFilter)
}

function parsed(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json
  } catch {
    return undefined
  }
}
