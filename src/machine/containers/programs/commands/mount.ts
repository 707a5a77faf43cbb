// What a container adds to `mount`: a privileged one can mount the node's disk.
import { done, failed, type CommandExit } from "../../../shell/commands/contract.ts"
import { absolute, normalizePath } from "../../../shell/index.ts"
import { nodeDisk } from "../../files/mount-table.ts"
import type { Command, ContainerCommandContext } from "./contract.ts"
import { hasCapability } from "../../security.ts"
import { permittedOnly } from "./capabilities.ts"
import { scanOptions } from "../../../options/getopt.ts"
import { mountSpec } from "../../system-tools/mount.ts"
import { systemTool } from "./system-tools.ts"

export const mount: Command = (args, ctx) => {
  const { security } = ctx.process
  const { options, notSimulated } = scanOptions(args, mountSpec)
  const [source, target] = options.rest
  if (source === undefined) return systemTool("mount")(args, ctx)
  if (source === nodeDisk && target !== undefined && security.privileged && notSimulated.length === 0)
    return mountNodeDisk(target, ctx)
  return hasCapability(security, "SYS_ADMIN")
    ? permittedOnly("mount", "SYS_ADMIN", "mounting")
    : failed("mount", "permission denied (are you root?)")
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
