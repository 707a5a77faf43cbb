import type { Evidence, Fact } from "../teaching/diagnosis/evidence.ts"
import type { Words } from "../teaching/diagnosis/phrases.ts"
import { endOf, focusOf, leadingTrack, type Gate, type Path, type Track } from "../teaching/path/contract.ts"
import { addMessages, lineText, textOf } from "./format.ts"
import { path, pathLines } from "./path.ts"
import { requestPath } from "./request-path.ts"

/** Adds the messages of paths to the catalogue, and returns the translation function of their drawing. */
export function addPathMessages(): ReturnType<typeof addMessages<typeof path>> {
  addMessages("requestPath", requestPath)
  addMessages("pathLine", pathLines)
  return addMessages("path", path)
}

export function wordsText(words: Words): string {
  if (typeof words === "string") return words
  const { say, about } = words
  if (say.startsWith("path/")) return textOf(`pathLine>${say}`, about)
  return say.includes(">") ? textOf(say, about) : lineText(words)
}

export const sentencesText = ({ sentences }: Gate): string =>
  sentences
    .map((each) =>
      wordsText(each)
        .replaceAll(/\s*\n\s*/g, " ")
        .trim(),
    )
    .join(" ")

export const gateText = ({ name }: Pick<Gate, "name">): string =>
  name.startsWith("lesson:") ? name.slice("lesson:".length) : textOf(`path>gate>${name}`)

const marks = { passed: "✓", assumed: "?", waiting: "…", stopped: "✗", unreached: "·" } as const

export function evidenceLines({ cards, rows, field, command }: Evidence): readonly string[] {
  const [left = "", right = ""] = cards.map(({ kind, name }) => `${wordsText(kind)} ${name}`.trim())
  const side = (card: string, fact: Fact | undefined): readonly string[] =>
    fact ? [`${card}, ${wordsText(fact.label)}: ${wordsText(fact.value)}`] : []
  return [
    ...rows.map((row) => [...side(left, row.left), ...side(right, row.right)].join(row.isWrong ? "  ≠  " : "  =  ")),
    ...(field ? [`${textOf("path>field")}: ${field.kind} ${field.name}, ${field.path}`] : []),
    ...(command ? [`${textOf("path>command")}: ${command}`] : []),
  ]
}

export const trackText = ({ label, gates }: Track): string =>
  `${wordsText(label)}: ${gates.map((each) => `${marks[each.state]} ${gateText(each)}`).join("  ")}`

/** A path as a few lines of text: its sentence, each track, and the evidence of the gate that matters. */
export function pathText(shown: Path): string {
  const leading = leadingTrack(shown)
  const gate = leading && focusOf(leading)
  if (!leading || !gate) return ""
  const tracks = shown.tracks.map(trackText)
  const evidence = gate.evidence && (endOf(leading) ?? gate.isSuspect) ? evidenceLines(gate.evidence) : []
  return [sentencesText(gate), ...[...tracks, ...evidence].map((line) => `  ${line}`)].join("\n")
}
