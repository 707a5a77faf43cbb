import type { Registry } from "../../../core/api/registry.ts"
import type { YamlProblem } from "../../../core/api/yaml.ts"
import { splitDocuments } from "../../../core/base/yaml-split.ts"
import type { Correction } from "../contract.ts"
import { fieldInText } from "./fields-in-text.ts"
import { misplacedIn } from "./misplaced.ts"
import { shapesIn } from "./shape.ts"
import { syntaxHint } from "./syntax-hints.ts"

/** Each correction carries a copy of the text, so longer texts get no moves. */
const charactersMax = 50_000

/** How to correct the layout of the document that has an error on this line. `syntax` is set if it cannot be parsed. */
export function correctionsAt(
  text: string,
  line: number,
  registry: Registry,
  syntax?: YamlProblem,
): readonly Correction[] {
  const repair = syntax && syntaxHint(text, syntax, registry)
  if (repair) return [repair]
  const document = splitDocuments(text).findLast((each) => each.line <= line)
  if (!document || text.length > charactersMax) return []
  const lines = text.split("\n")
  const first = document.line - 1
  const own = lines.slice(first, first + document.text.trimEnd().split("\n").length)
  const [source, findShape] = [own.join("\n"), shapesIn(registry)]
  const inText = fieldInText(source, findShape)
  return (inText ? [inText] : misplacedIn(source, findShape)).map((each) => ({
    line: first + each.line,
    text: each.text,
    fix: { type: "move", text: lines.toSpliced(first, own.length, each.fixed).join("\n") },
  }))
}

/** The line of a field that has slipped into a block of text. No validation finds that. */
export function lineOfFieldInText(text: string, registry: Registry): number | undefined {
  const documents = text.length > charactersMax || !/: [|>]/.test(text) ? [] : splitDocuments(text)
  for (const document of documents) {
    const found = fieldInText(document.text, shapesIn(registry))
    if (found) return document.line - 1 + found.line
  }
  return undefined
}
