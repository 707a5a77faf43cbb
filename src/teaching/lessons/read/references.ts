import { readDocuments } from "../../../core/api/yaml.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import type { Files } from "../contract.ts"
import { readMarkdown, type Node } from "./markdown.ts"
import { frontMatterOf, splitLesson } from "./split.ts"
import { imagePathOf } from "./blocks.ts"
import { scenarioReferences } from "../../../world/cluster/scenario-references.ts"

/** The first document of a YAML text, or an empty mapping. */
export function mappingIn(text: string): JsonObject {
  const value = readDocuments(text).documents[0]?.value
  return isObject(value) ? value : {}
}

/** The scenario files that the `experiment` and `case` directives of a lesson.md name. */
export function experimentFilesIn(text: string): readonly string[] {
  if (!/::(experiment|case)/.test(text)) return []
  // Parsing whole lessons would take most of the time for reading a course. Only fences and comments can hide a directive.
  const lines = splitLesson(text, () => undefined)?.body.match(/^.*(::experiment|::case|```|~~~|<!--|-->).*/gm) ?? []
  const { root } = readMarkdown(lines.map((line) => line.replace(/:{3,}/, "::")).join("\n\n"))
  return root.children.flatMap(
    (node) => ("name" in node && ["experiment", "case"].includes(node.name) && node.attributes?.["file"]) || [],
  )
}

/** The files that a lesson needs in a browser, whether or not its folder has them. Solutions are not among them. */
export function lessonReferences(folder: Files): readonly string[] {
  return Object.entries(folder).flatMap(([name, text]) => {
    if (/^start\/[^/]+\.ya?ml$/.test(name)) return [name]
    if (!/^lesson(\.[\w-]+)?\.md$/.test(name)) return []
    const { scenario, start = [] } = frontMatterOf(text)?.head ?? {}
    const body = splitLesson(text, () => undefined)?.body ?? ""
    const scenarios = [...(scenario ? [scenario] : []), ...experimentFilesIn(text)]
    return [
      name,
      ...start.map((manifest) => `start/${manifest}`),
      ...scenarios.flatMap((file) => [
        file,
        ...scenarioReferences(Object.hasOwn(folder, file) ? (folder[file] ?? "") : ""),
      ]),
      ...(body.includes("![") ? readMarkdown(body).root.children.flatMap(imagesIn) : []),
    ]
  })
}

function imagesIn(node: Node): readonly string[] {
  if (node.type === "image") return [imagePathOf(node.url)]
  return "children" in node ? node.children.flatMap(imagesIn) : []
}
