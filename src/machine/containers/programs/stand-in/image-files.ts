// Init containers often copy a program or a directory out of their image. A stand-in copies placeholder files.
import { baseName } from "../../../../core/base/base-name.ts"
import { extendContext, type CommandContext } from "../../../shell/commands/contract.ts"
import { withWorkingDirectory } from "../../../shell/working-directory.ts"
import { normalizePath } from "../../files/filesystem.ts"
import { filesOf } from "../contract.ts"
import type { ContainerHost } from "../process-table.ts"
import { isImagePath, note } from "./gaps.ts"

const placeholderFile = (image: string): string =>
  `#!/bin/sh\necho "$0: not simulated: this file is a placeholder from ${image}" >&2\nexit 127\n`

/** For `cp` in a stand-in, a context in which the sources that belong to the image exist. */
export function withAssumedSources(
  host: ContainerHost,
  [file = "", ...args]: readonly string[],
  ctx: CommandContext,
): CommandContext {
  const { context, config } = host
  if (!config.standIn || baseName(file) !== "cp") return ctx
  const isRecursive = args.some((arg) => /^(-[a-zA-Z]*[rRa]|--recursive|--archive)/.test(arg))
  const missing = args
    .filter((arg) => !arg.startsWith("-"))
    .slice(0, -1)
    .map((source) => normalizePath(source.startsWith("/") ? source : `${ctx.directory}/${source}`))
    .filter((path) => isImagePath(config, path) && !ctx.files.isDirectory(path) && ctx.files.read(path) === undefined)
  if (missing.length === 0) return ctx
  const files = { ...config.files }
  for (const path of missing) {
    note(host, `${path} is assumed to exist in the image. A placeholder is copied instead`)
    files[isRecursive ? `${path}/placeholder` : path] = placeholderFile(config.image)
  }
  const assumed = withWorkingDirectory(filesOf(context, { ...config, files }), ctx.directory)
  return Object.assign(extendContext(ctx, {}), { files: assumed })
}
