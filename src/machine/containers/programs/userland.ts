// How the basic commands differ between the systems that images are built on.
import { realPrograms } from "../../shell/commands/system-programs.on-demand.ts"
import { done, type CommandExit } from "../../shell/commands/contract.ts"

export type SystemName = "alpine" | "busybox" | "debian" | "rhel" | "ubuntu"

export interface Userland {
  /** Absent for stand-ins, where an image with a shell has every basic command. */
  readonly system?: SystemName
  /** The programs that the image adds to its system: their names, or their paths if they are not in PATH. */
  readonly extra?: readonly string[]
}

const onlyInBusyBox: readonly string[] = ["ash", "busybox", "nc", "netstat", "nslookup", "ping", "pstree", "wget"]

/** Ubuntu has the package procps, and other images list it as `ps`. */
export const hasProcps = ({ system, extra }: Userland): boolean => system === "ubuntu" || extra?.includes("ps") === true

export const hasBusyBox = ({ system = "busybox" }: Userland): boolean => system === "busybox" || system === "alpine"

/** Whether the C library is musl. The tag tells it for `busybox:musl`, and for an image whose system is unknown. */
export const hasMusl = ({ system, image = "" }: Userland & { readonly image?: string }): boolean =>
  system === "alpine" || /(^|\/)alpine([:@]|$)|:[^/]*(alpine|musl)[^/]*$/.test(image)

/** "old" is BusyBox before 1.29, whose nslookup is a different program. Undefined without BusyBox. */
export function busyBoxRelease({ system, image }: Userland & { readonly image: string }): "old" | "new" | undefined {
  if (system !== "busybox" && system !== "alpine") return undefined
  return /busybox:1\.2[0-8]\b|busyboxplus|(gcr|k8s)\.io\/(google[_-]containers\/)?busybox(:latest)?$/.test(image)
    ? "old"
    : "new"
}

/** Whether the image lacks a basic command: bash in BusyBox and Alpine, and BusyBox's network and process tools elsewhere. */
export function lacks(image: Userland, command: string): boolean {
  // Alpine's BusyBox is built without httpd, and Apache's is another program.
  if (command === "httpd") return image.system !== "busybox"
  if (image.system === undefined || image.extra?.includes(command)) return false
  if (command === "hostname") return image.system === "rhel"
  if (hasBusyBox(image)) return command === "bash"
  return ["free", "pgrep", "ps"].includes(command) ? !hasProcps(image) : onlyInBusyBox.includes(command)
}

/** Whether /bin/sh is dash, whose `echo` expands escapes such as \n. */
export const hasDash = ({ system }: Userland): boolean => system === "debian" || system === "ubuntu"

/** Whether the real image has a program of that name, although it is neither simulated nor listed by the image. */
export function hasUnsimulated(image: Userland, name: string): boolean {
  if (image.system === undefined || image.extra?.includes(name)) return false
  return realPrograms(image.system, image.extra).includes(name)
}

/** Whether the image has `kill`, `killall5` or `pkill` as a program. In Debian's, `kill` is only a builtin of the shell. */
export const hasKill = (image: Userland, name: string): boolean =>
  ["kill", "killall5", "pkill"].includes(name) &&
  (hasBusyBox(image) || (name === "killall5" ? hasDash(image) : hasProcps(image)))

/** What a shell of that dialect says about a command that the image lacks. */
export function commandNotFound(file: string, dialect: string | undefined): CommandExit {
  if (dialect !== "bash") return done(127, "", `sh: ${file}: not found\n`)
  return done(127, "", `bash: ${file}: ${file.includes("/") ? "No such file or directory" : "command not found"}\n`)
}
