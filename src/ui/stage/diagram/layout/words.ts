import type { Span } from "./content.ts"
import type { Box } from "./sheet.ts"

function wordsOfSpan(span: Span): string {
  if (span.type === "text") return span.text + (span.rest ?? "")
  if (span.type === "badge") return `${span.text}.`
  return span.type === "bar" ? `${span.hint}.` : ""
}

/** The text that is drawn in a box. */
export const wordsOf = ({ lines }: Box): string =>
  lines
    .flatMap(({ phrases }) => phrases.flatMap(({ spans }) => spans.map(wordsOfSpan)))
    .filter((words) => words !== "")
    .join(" ")
