import { downloadNameOf } from "../../../core/base/published-addons.ts"
import { isPublicName } from "../../../machine/net/resolver.ts"
import type { Files } from "../contract.ts"
import { fileAt, resolve } from "../paths.ts"
import { folderNameKey, labIndexFile } from "./folder.ts"
import { readLabIndex } from "./index-file.ts"
import { textOfPage } from "./page-text.ts"
import { filesOfAsset } from "./scripts.ts"

/** The public URLs that a script's commands read. */
export const urlsIn = (script: string): readonly string[] =>
  script
    .replaceAll("\\\n", " ")
    .split("\n")
    .filter((line) => /\b(curl|wget|kubectl|k) /.test(line) && !/^\s*(#|echo )| (exec|run|annotate|config) /.test(line))
    .flatMap((line) => line.match(/https:\/\/[\w.-]+\/[^\s"'|;)>]+/g) ?? [])
    .filter((url) => isPublicName(url.split("/")[2] ?? ""))

/** The files that a lab needs in a browser, whether or not its folder has them. Its solutions are not among them. */
export function labReferences(files: Files): readonly string[] {
  const index = readLabIndex(files)
  const own = Object.keys(files).filter(
    (path) => [labIndexFile, folderNameKey].includes(path) || path.startsWith("downloads/"),
  )
  if ("problems" in index) return own
  const scripts = index.pages.flatMap(({ background, foreground, verify }) => [background, foreground, verify])
  const assets = index.assets.flatMap((asset) => (/[*?[]/.test(asset.file) ? filesOfAsset(files, asset) : [asset.file]))
  return [
    ...own,
    ...scripts,
    ...scripts.flatMap((file) => urlsIn(fileAt(files, file) ?? "")).map((url) => `downloads/${downloadNameOf(url)}`),
    ...index.pages.flatMap((page) => [page.text, ...textOfPage(files, page).images]),
    ...assets.map((name) => resolve("assets", name)),
  ].filter((path) => path !== "")
}
