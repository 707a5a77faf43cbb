// Turns differences into the lines of a diff.
import { toYaml } from "../../core/api/yaml-writer.ts"
import type { Json, JsonObject } from "../../core/base/json.ts"
import { diffLines, isBinaryContent, linesOf } from "../../core/git/diff/lines.ts"
import { mappingAt } from "../scenarios/preserve/inventory.ts"
import type { DiffLine, Excerpt } from "./contract.ts"
import { differingFields } from "./fields.ts"
import type { ObjectDifference } from "./objects.ts"

const contextLines = 2
const linesMax = 40
const lineLengthMax = 300
const excerptsMax = 20

const gap: DiffLine = { sign: "…", text: "" }

const signed = (sign: DiffLine["sign"], lines: readonly string[]): readonly DiffLine[] =>
  lines.map((line) => ({ sign, text: line.trimEnd().slice(0, lineLengthMax) }))

/** The lines that differ, with a few around them and without their common indentation. */
export function diffOf(before = "", after = ""): readonly DiffLine[] {
  if (isBinaryContent(before) || isBinaryContent(after)) return [gap]
  const [old, current] = [linesOf(before), linesOf(after)]
  const regions = diffLines(old, current)
  let shown = 0
  const lines = regions.flatMap(({ aFrom, aTo, bFrom, bTo }, i) => {
    const from = Math.max(shown, aFrom - contextLines)
    const lead = [...(i > 0 && from > shown ? [gap] : []), ...signed(" ", old.slice(from, aFrom))]
    shown = Math.min(aTo + 1, regions[i + 1]?.aFrom ?? old.length)
    return [
      ...lead,
      ...signed("-", old.slice(aFrom, aTo)),
      ...signed("+", current.slice(bFrom, bTo)),
      ...signed(" ", old.slice(aTo, shown)),
    ]
  })
  const kept = lines.length > linesMax ? [...lines.slice(0, linesMax), gap] : lines
  const indentation = Math.min(...kept.map(({ text }) => text.search(/\S/)).filter((column) => column >= 0))
  return kept.map(({ sign, text }) => ({ sign, text: text.slice(indentation) }))
}

/** A text of several lines, such as a file in a ConfigMap, is compared as it is. */
const textOf = (value: Json | undefined): string | undefined =>
  value === undefined || (typeof value === "string" && value.trimEnd().includes("\n")) ? value : toYaml(value)

/** As `kubectl diff` does, it shows which of a Secret's values differ, but not the values. */
function masked(difference: ObjectDifference): ObjectDifference {
  const { key, before, after } = difference
  if ((before ?? after)?.["kind"] !== "Secret") return difference
  const mask = (own: JsonObject | undefined, other: JsonObject | undefined, side: string): JsonObject | undefined => {
    const otherData = other ? mappingAt(other, "data") : {}
    const entries = Object.entries(own ? mappingAt(own, "data") : {}).map(([name, value]) => [
      name,
      (otherData[name] ?? value) === value ? "***" : `*** (${side})`,
    ])
    return own && { ...own, data: Object.fromEntries(entries) }
  }
  const [old, current] = [mask(before, after, "before"), mask(after, before, "after")]
  return { key, before: old, after: current, fields: old && current ? [...differingFields(old, current)] : [] }
}

export function excerptsOfObject(difference: ObjectDifference): readonly Excerpt[] {
  const { before, after, fields } = masked(difference)
  if (!before || !after) return [{ heading: "", lines: diffOf(textOf(before), textOf(after)) }]
  return fields
    .slice(0, excerptsMax)
    .map((field) => ({ heading: field.path, lines: diffOf(textOf(field.before), textOf(field.after)) }))
}

/** The files that differ between two sets of files by their paths. */
export function excerptsOfFiles(
  before: ReadonlyMap<string, string>,
  after: ReadonlyMap<string, string>,
): readonly Excerpt[] {
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((path) => before.get(path) !== after.get(path))
    .slice(0, excerptsMax)
    .map((path) => ({ heading: path, lines: diffOf(before.get(path), after.get(path)) }))
}
