// Finds what a lab needs and Orrery lacks, without running it.
import { programsIn } from "../../../machine/shell/lines.ts"
import { programNames } from "../../../machine/terminal/commands/index.ts"
import { downloadNameOf, standInFor } from "../../../core/base/published-addons.ts"
import { workstation } from "../../../world/cluster/node-machine.ts"
import type { Block, CodeAction, Files, Problem, Template } from "../contract.ts"
import { filledIn, inlinesIn } from "../expressions.ts"
import { fileAt } from "../paths.ts"
import { imageGap, workersOf } from "./environment.ts"
import { problemInIndex, type LabIndex } from "./index-file.ts"
import { filesOfAsset } from "./scripts.ts"
import { standInRepository } from "../../../commands/helm/repository.ts"
import { urlsIn } from "./references.ts"
import { isToolDownload } from "../../../commands/node-shell/installers/downloads.ts"

export interface ShownCode {
  readonly text: string
  readonly language: string
  readonly action: CodeAction | undefined
}

const shown = (code: { readonly text: Template; readonly action?: CodeAction }, language: string): ShownCode => ({
  text: filledIn(code.text, new Map()),
  language,
  action: code.action,
})

/** A page's code blocks and clickable inline code, in reading order. */
export const codeOnPage = (blocks: readonly Block[]): readonly ShownCode[] =>
  blocks.flatMap((block) => {
    if (block.type === "code") return [shown(block, block.language)]
    if (block.type === "list") return codeOnPage(block.items.flat())
    if ("blocks" in block) return codeOnPage(block.blocks)
    return inlinesIn([block]).flatMap((word) => (typeof word === "object" && "action" in word ? [shown(word, "")] : []))
  })

const known = new Set([...programNames(workstation), "k", "ll", "exec", "builtin", "logout"])

export const isKnownProgram = (name: string): boolean => known.has(name)

function missingPrograms(files: Files, source: string): readonly string[] {
  const isTheLabs = (name: string): boolean => {
    const definition = new RegExp(`alias ${name}=|\\b${name} ?\\(\\)|> ?\\S*bin/${name}\\b`)
    return Object.entries(files).some(([path, text]) => path.endsWith(`/${name}`) || definition.test(text))
  }
  return [...new Set(programsIn(source))].filter((name) => !known.has(name) && !isTheLabs(name))
}

/** `source` is the script in `file`, or code on the page in `file`. Code without a Run button may be prose or output. */
function gapsOfSource(
  files: Files,
  file: string,
  source: string,
  kind: "script" | "button" | "text",
): readonly Problem[] {
  const text = fileAt(files, file) ?? ""
  const gap = (quote: string, message: string): Problem => {
    const line = source.split("\n").find((each) => each.includes(quote) && !/^\s*#/.test(each)) ?? quote
    return { file, line: text.slice(0, Math.max(0, text.indexOf(line))).split("\n").length, field: "", message }
  }
  const urls = urlsIn(source).filter((url) => !Object.hasOwn(files, `downloads/${downloadNameOf(url)}`))
  const charts = Array.from(source.matchAll(/^[^#\n]*helm repo add \S+ (http\S+)/gm), ([, url = ""]) => url)
  return [
    ...(kind === "text" ? [] : missingPrograms(files, source)).map((name) =>
      gap(name, `The program ${name} is not simulated on a lab's machines.`),
    ),
    ...charts.map((url) => {
      const standIn = standInRepository(url)
      const instead = standIn ? ` Another stands in for it. ${standIn.contents}.` : ""
      return gap(url, `The Helm repository ${url} is not simulated.${instead}`)
    }),
    ...urls.flatMap((url) => {
      const { addon, limits = "" } = standInFor(url, { inLab: true }) ?? {}
      if (addon)
        return [gap(url, `Orrery installs its own ${addon} add-on in place of the published one. ${limits}`.trim())]
      return kind === "script" && !isToolDownload(url)
        ? [gap(url, `A script cannot download ${url}, and the lab's downloads folder has no copy.`)]
        : []
    }),
  ]
}

/** `texts` has the blocks of each of the index's pages. */
export function gapsOf(files: Files, index: LabIndex, texts: readonly (readonly Block[])[]): readonly Problem[] {
  const inIndex = (field: string, message: string | undefined): readonly Problem[] =>
    message === undefined ? [] : [problemInIndex(files, field, message)]
  const gaps = [
    ...inIndex("backend.imageid", imageGap(index.image)),
    ...index.assets.flatMap((asset) => {
      if (asset.host > workersOf(index.image) + 1) return inIndex(asset.field, `The lab has no host ${asset.host}.`)
      return filesOfAsset(files, asset).length > 0 ? [] : inIndex(asset.field, `No file matches assets/${asset.file}.`)
    }),
    ...index.pages.flatMap(({ field, text, background, foreground, verify }, i) => [
      ...[text, background, foreground].flatMap((file) =>
        file === "" || Object.hasOwn(files, file) ? [] : inIndex(field, `The file ${file} is missing.`),
      ),
      ...[background, foreground, verify].flatMap((file) =>
        gapsOfSource(files, file, fileAt(files, file) ?? "", "script"),
      ),
      ...codeOnPage(texts[i] ?? []).flatMap((code) =>
        gapsOfSource(files, text, code.text, code.action?.type === "run" ? "button" : "text"),
      ),
    ]),
  ]
  return gaps.filter(({ message }, i) => gaps.findIndex((other) => other.message === message) === i)
}
