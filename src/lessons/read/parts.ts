import { placesIn } from "../../api/yaml-places.ts"
import { readDocuments } from "../../api/yaml.ts"
import type { Json } from "../../base/json.ts"
import { unquotedTemplate } from "../../scenarios/script/unquoted-template.ts"
import { copyingMistake } from "../../scenarios/script/yaml-mistakes.ts"
import { head as headShape, type Head } from "./head.ts"
import { whyNotRead } from "./markdown.ts"
import type { Complain } from "./words.ts"

/** The maximum length of a lesson. */
const charactersMax = 40_000

/**
 * An empty directive right before the next one need not be closed: removing one colon turns it into a single-line
 * directive.
 */
const wordless = /^:(?=::(?:mark|run|check|spotlight)\{.*\}\s*\n:::\w)/gm

/**
 * Splits a lesson into front matter and body, padding the body to keep its line numbers. Undefined if the text cannot
 * be parsed.
 */
export function partsOf(
  text: string,
  complain: Complain,
): { readonly head: string; readonly body: string } | undefined {
  if (text.trim() === "") return complain(1, "the file is missing or empty")
  if (text.length > charactersMax) return complain(1, `a lesson can have at most ${charactersMax} characters`)
  const [whole, head = ""] = /^---[ \t]*\r?\n(.*?\n)---[ \t]*(?=\r?\n|$)/s.exec(text) ?? []
  if (whole === undefined) return complain(1, "a lesson must start with front matter between two lines of ---")
  const body = "\n".repeat(whole.split("\n").length - 1) + text.slice(whole.length).replace(wordless, "")
  const why = whyNotRead(body)
  return why ? complain(why.line, why.message) : { head, body }
}

/** Valid front matter. */
export interface HeadRead {
  readonly head: Head
  /** The line of a field in the file. */
  readonly lineOf: (field: string) => number
}

/** Parses the front matter and locates its fields. It starts on line 2 of the file. */
export function readHead(text: string, complain: Complain): HeadRead | undefined {
  const {
    documents: [document],
    problem = document?.twice,
  } = readDocuments(text)
  if (problem) {
    const { line, message } = unquotedTemplate(text) ?? copyingMistake(text) ?? problem
    return complain(1 + line, `the front matter is not valid YAML: ${message}`)
  }
  const value: Json = document?.value ?? {}
  const found = headShape.problems(value, "")
  const placeOf = placesIn(text)
  const lineOf = (field: string): number => 1 + placeOf(field).line
  for (const { path, message } of found) complain(lineOf(path), message, path)
  return found.length > 0 ? undefined : { head: headShape.take(value), lineOf }
}

/** The front matter of a lesson's text; undefined if it is invalid. */
export function frontMatterOf(text: string): HeadRead | undefined {
  const parts = partsOf(text, () => undefined)
  return parts && readHead(parts.head, () => undefined)
}
