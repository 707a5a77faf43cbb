// Finds what a learner would see as it was typed in the texts of a scenario file.
import { positionsIn } from "../../core/api/yaml-positions.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../core/base/json.ts"
import { nearest } from "../../core/base/spelling.ts"
import { findUnrendered, type Unrendered } from "../../core/base/unrendered-markdown.ts"
import { isFilled, placeholders } from "../scenarios/param-text.ts"

interface TextWarning extends Unrendered {
  readonly path: string
  readonly column: number
}

/** `spec` is that of the valid scenario file in `source`. */
export function textWarnings(source: string, spec: JsonObject): readonly TextWarning[] {
  const params = isObject(spec["params"]) ? Object.keys(spec["params"]) : []
  const found = textsOf(spec).flatMap(([path, text]) =>
    [...findUnrendered(text, path === "spec.debrief" ? "debrief" : "plain"), ...findUnfilled(text, params)].map(
      ({ line, message }) => ({ path, message, quote: text.split("\n")[line - 1]?.trim() ?? "" }),
    ),
  )
  if (found.length === 0) return []
  const [positionOf, lines] = [positionsIn(source), source.split("\n")]
  return found.map(({ path, message, quote }) => {
    const field = positionOf(path)
    // A text of several lines is searched for the line. Folded or escaped ones keep the position of their field.
    const index = lines.findIndex((line, i) => i >= field.line - 1 && line.includes(quote))
    const position = index < 0 ? field : { line: index + 1, column: (lines[index]?.indexOf(quote) ?? 0) + 1 }
    return { path, message, ...position }
  })
}

type Text = readonly [path: string, text: string]

function textsOf(spec: JsonObject): readonly Text[] {
  const fields = (object: JsonObject, path: string, ...names: readonly string[]): readonly Text[] =>
    names.map((name) => [`${path}.${name}`, textAt(object, name)])
  return [
    ...fields(spec, "spec", "description", "debrief"),
    ...listAt(spec, "goals").flatMap((goal, i) => fields(goal, `spec.goals[${i}]`, "text")),
    ...listAt(spec, "hints").flatMap((hint, i) => fields(hint, `spec.hints[${i}]`, "text")),
    ...listAt(spec, "tasks").flatMap((task, i) => [
      ...fields(task, `spec.tasks[${i}]`, "title", "text", "explanation"),
      ...listAt(task, "checks").flatMap((check, j) => fields(check, `spec.tasks[${i}].checks[${j}]`, "text")),
    ]),
  ]
}

/** Placeholders that look like ours. Those of Go templates have a dot or a dollar sign before a name, or a keyword. */
function findUnfilled(text: string, params: readonly string[]): readonly Unrendered[] {
  return text.split("\n").flatMap((line, i) =>
    [...line.matchAll(placeholders)].flatMap(([whole, source = ""]) => {
      const name = /^\s*(?!end\b|else\b)([A-Za-z_]\w*)(?:\s*$|[.([])/.exec(source)?.[1]
      if (name === undefined || isFilled(source, params)) return []
      const meant = nearest(name, params)
      const advice = meant ? `did you mean ${meant}?` : "this text can use only the values of params"
      return [{ line: i + 1, message: `${whole} is shown as it is; ${advice}` }]
    }),
  )
}
