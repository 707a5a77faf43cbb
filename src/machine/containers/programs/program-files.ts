// An image's programs are not stored as files. Commands that handle files see a placeholder at a program's path, so that
// it can be listed, tested for, copied, moved away and moved back.
import { baseName } from "../../../core/base/base-name.ts"
import { extendContext, type CommandContext } from "../../shell/commands/contract.ts"
import { withWorkingDirectory } from "../../shell/working-directory.ts"
import type { Context } from "../../../core/sim/types.ts"
import { layerOf } from "../files/disk-layout.ts"
import { normalizePath } from "../files/filesystem.ts"
import { removed } from "../files/tree.ts"
import { isCommand } from "./commands/index.ts"
import { filesOf, type ProcessConfig } from "./contract.ts"
import { isListed } from "./tools/listed.ts"
import { hasBusyBox, lacks } from "./userland.ts"

const fileCommands = new Set(["[", "cp", "ls", "mv", "rm", "stat", "test"])
const basicDirectories = ["/bin", "/usr/bin"]
/** Images install their own programs in any of these. */
const allDirectories = [...basicDirectories, "/sbin", "/usr/sbin", "/usr/local/bin"]

const placeholder = `#!/bin/sh\necho "$0: running a program under another name is not simulated" >&2\nexit 127\n`

function pathsOf(config: ProcessConfig, name: string): readonly string[] {
  const isBasic = isCommand(name) && !lacks(config, name)
  return (isListed(config, name) ? allDirectories : isBasic ? basicDirectories : []).map((each) => `${each}/${name}`)
}

const layerEntries = ({ disk }: Context, config: ProcessConfig, file: string): readonly unknown[] =>
  pathsOf(config, baseName(file))
    .filter((path) => !file.includes("/") || path === file)
    .map((path) => disk.read(layerOf(config.container) + path))

/** Whether the container has deleted the program or moved it away. */
export const isProgramRemoved = (context: Context, config: ProcessConfig, file: string): boolean =>
  layerEntries(context, config, file).includes(removed)

/** Whether a volume covers the directory of the image's programs. The node's own directory has them too. */
export function isProgramHidden({ mounts, system, standIn }: ProcessConfig, file: string): boolean {
  if (standIn || system === undefined) return false
  const basic = system === "busybox" || (system === "alpine" && baseName(file) === "sh") ? ["/bin"] : []
  const directories =
    file === "docker-entrypoint.sh"
      ? ["/usr/local/bin"]
      : !isCommand(file)
        ? []
        : hasBusyBox({ system })
          ? basic
          : basicDirectories
  return mounts.some(
    (mount) =>
      !(mount.type === "disk" && mount.from === mount.path) &&
      directories.some((directory) => `${directory}/`.startsWith(`${mount.path}/`)),
  )
}

/** Whether the container has moved the program back, so that its path now holds the placeholder. */
export const isProgramRestored = (context: Context, config: ProcessConfig, file: string): boolean =>
  layerEntries(context, config, file).includes(placeholder)

/** For a command that handles files, a context in which the programs among its arguments exist. */
export function withProgramFiles(
  context: Context,
  config: ProcessConfig,
  [file = "", ...args]: readonly string[],
  ctx: CommandContext,
): CommandContext {
  const { security } = config
  if (!fileCommands.has(baseName(file))) return ctx
  const paths = args
    .map((arg) => normalizePath(arg.startsWith("/") ? arg : `${ctx.directory}/${arg}`))
    .filter((path) => !(path in config.files) && pathsOf(config, baseName(path)).includes(path))
  if (paths.length === 0) return ctx
  const each = <T>(value: T): Record<string, T> => Object.fromEntries(paths.map((path) => [path, value]))
  const files = filesOf(context, {
    ...config,
    files: { ...config.files, ...each(placeholder) },
    security: { ...security, owners: { ...security.owners, ...each({ uid: 0, gid: 0, mode: 0o755 }) } },
  })
  return Object.assign(extendContext(ctx, {}), { files: withWorkingDirectory(files, ctx.directory) })
}
