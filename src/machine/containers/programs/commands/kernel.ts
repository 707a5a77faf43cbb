// mount and sysctl, as far as they report what is under /proc or reach the node's disk.
import { done, failed, optionsOf, valuesOf, type CommandExit } from "../../../shell/commands/contract.ts"
import { dottedSysctl, sysctlPath } from "../../sysctls.ts"
import { absolute, normalizePath } from "../../../shell/index.ts"
import { nodeDisk } from "../../files/mount-table.ts"
import type { Command, ContainerCommandContext } from "./contract.ts"
import { hasCapability } from "../../security.ts"
import { permittedOnly } from "./capabilities.ts"

export const mount: Command = (args, ctx) => {
  const { files, process } = ctx
  const table = files.read("/proc/mounts")
  if (table === undefined) return failed("mount", "not simulated here", 127)
  const { flags, values, rest } = valuesOf(args, "t")
  if (rest.length === 2 && rest[0] === nodeDisk && process.security?.privileged && !/[^t]/.test(flags))
    return mountNodeDisk(rest[1] ?? "", ctx)
  if (rest.length > 0)
    return hasCapability(process.security, "SYS_ADMIN")
      ? permittedOnly("mount", "SYS_ADMIN", "mounting")
      : failed("mount", "permission denied (are you root?)")
  if (/[^t]/.test(flags)) return failed("mount", "only listing mounts, with or without -t, is simulated")
  const types = values["t"]?.split(",")
  const lines = table
    .trimEnd()
    .split("\n")
    .map((line) => line.split(" "))
    .filter(([, , type = ""]) => types?.includes(type) ?? true)
    .map(
      ([device, path = "", type, options]) =>
        `${device} on ${path.replaceAll("\\040", " ")} type ${type} (${options})\n`,
    )
  return done(0, lines.join(""))
}

/** Only a privileged container has the node's devices. */
function mountNodeDisk(target: string, { files, directory, mounts, setMounts }: ContainerCommandContext): CommandExit {
  const path = normalizePath(absolute(directory, target))
  if (!files.isDirectory(path))
    return failed("mount", `mounting ${nodeDisk} on ${target} failed: No such file or directory`)
  if (path === "/") return failed("mount", "mounting over / is not simulated")
  setMounts([...mounts().filter((each) => each.path !== path), { type: "disk", path, from: "/", readOnly: false }])
  return done(0)
}

export const sysctl: Command = (args, { files, process }) => {
  const { flags, rest } = optionsOf(args)
  const [assigned] = rest.find((word) => word.includes("="))?.split("=") ?? []
  if (assigned !== undefined && process.security)
    return process.security.privileged
      ? permittedOnly("sysctl", "privileged mode", "setting kernel parameters")
      : failed("sysctl", `error setting key '${assigned}': Read-only file system`)
  if (rest.length === 0 || /[^n]/.test(flags) || assigned !== undefined)
    return failed("sysctl", "only reading parameters by name, with or without -n, is simulated")
  let [output, errors] = ["", ""]
  for (const name of rest.map(dottedSysctl)) {
    const value = files.read(sysctlPath(name))
    if (value === undefined) errors += `sysctl: the parameter ${name} is not simulated\n`
    else output += flags === "" ? `${name} = ${value}` : value
  }
  return done(errors === "" ? 0 : 1, output, errors)
}
