// The symbolic links with which systemctl enables and masks units. `directory` is the local or the runtime one.
import { linkTarget, linkText } from "../../../core/base/link-text.ts"
import { unitFilesOnDisk, vendorUnitDirectory } from "../../../machine/config/systemd.ts"
import { parentOf } from "../../../machine/containers/files/filesystem.ts"
import { done, type CommandExit } from "../../../machine/shell/commands/contract.ts"
import { makeDirectories } from "../../../machine/shell/commands/paths.ts"
import type { Context } from "../../../core/sim/types.ts"
import { maskLink } from "../../../core/sim/unit-masks.ts"
import { nodeFiles } from "../files.ts"
import { serviceName } from "./unit.ts"

const wantsPath = (directory: string, unit: string): string => `${directory}/multi-user.target.wants/${unit}`

export const isLinked = ({ disk }: Context, directory: string, unit: string): boolean =>
  typeof disk.read(wantsPath(directory, unit)) === "string"

export function setLinked(context: Context, directory: string, unit: string, linked: boolean): CommandExit {
  if (linked === isLinked(context, directory, unit)) return done(0)
  const file = unitFilesOnDisk(context, serviceName(unit)).find(({ path }) => path.endsWith(unit))
  const path = wantsPath(directory, unit)
  return linked ? link(context, path, linkText(file?.path ?? `${vendorUnitDirectory}/${unit}`)) : unlink(context, path)
}

export function setMasked(context: Context, directory: string, unit: string, masked: boolean): CommandExit {
  const path = `${directory}/${unit}`
  const entry = context.disk.read(path)
  if (masked === (entry === maskLink)) return done(0)
  if (!masked) return unlink(context, path)
  if (entry !== undefined) return done(1, "", `Failed to mask unit: File '${path}' already exists\n`)
  return link(context, path, maskLink)
}

function link(context: Context, path: string, text: string): CommandExit {
  const files = nodeFiles(context, "/")
  const problem = makeDirectories(files, parentOf(path)) ?? files.write(path, text)
  if (problem !== undefined) return done(1, "", `Failed to create symlink '${path}': ${problem}\n`)
  return done(0, "", `Created symlink '${path}' → '${linkTarget(text)}'.\n`)
}

export function unlink(context: Context, path: string): CommandExit {
  nodeFiles(context, "/").remove(path)
  return done(0, "", `Removed '${path}'.\n`)
}
