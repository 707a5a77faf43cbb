// Turns an experiment into an ordinary scenario, by filling in a value for each setting.
import { quoted, type Problem, fieldAt } from "../../../core/base/shape/shape.ts"
import type { TypedSpec, TypedTexts } from "./as-typed.ts"
import { withFiles, type Files } from "./files.ts"
import { valueAt } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { evaluatePlaceholder, placeholders } from "../param-text.ts"
import {
  allowedValues,
  experimentShape,
  readSettings,
  type Setting,
  type SettingValue,
  type SettingValues,
} from "./experiment.ts"
import { meaningOf } from "./setting-value.ts"

/** A line of a manifest that a setting changes, with its placeholders filled. */
export interface SettingLine {
  readonly settings: readonly string[]
  /** The line that it is nested under, such as "readinessProbe:". Empty if that is long. */
  readonly parent: string
  readonly text: string
}

export interface ChosenSettings {
  readonly settings: readonly Setting[]
  readonly values: SettingValues
  /** The same, with a choice such as 1.30 as a number. */
  readonly meanings: SettingValues
  readonly lines: readonly SettingLine[]
  /** The settings that no placeholder has. */
  readonly unused: readonly string[]
}

type Filled =
  | { readonly spec: JsonObject; readonly chosen?: ChosenSettings }
  | { readonly problems: readonly Problem[] }

/** `spec` has not been validated yet, because a placeholder may stand where a number is required. */
export function withSettings({ spec, settings: texts }: TypedSpec, files: Files, requested: SettingValues): Filled {
  const { experiment, ...rest } = spec
  if (experiment === undefined) return { spec }
  const invalid = experimentShape.problems(experiment, "experiment")
  if (invalid.length > 0) return { problems: invalid }
  const { settings, problems } = readSettings(experimentShape.parse(experiment))
  if (problems.length > 0) return { problems }
  const values = { ...Object.fromEntries(settings.map(({ name, initial }) => [name, initial])), ...requested }
  const refused = Object.entries(values).flatMap(([name, value]) => whyRefused(spec, settings, name, value) ?? [])
  if (refused.length > 0) return { problems: refused.map((message) => ({ path: "experiment.settings", message })) }

  // A setting may choose a file, whose text may have placeholders too.
  const filler = new Filler(values, texts)
  const filled = filler.fill(withFiles(filler.fill(rest, "") as JsonObject, files), "") as JsonObject
  if (filler.problems.length > 0) return { problems: filler.problems }
  const { params = {} } = filled
  const meanings = meaningsOf(values, texts)
  const asParams = Object.fromEntries(Object.entries(meanings).map(([name, value]) => [name, { value }]))
  return {
    spec: { ...filled, experiment, params: isObject(params) ? { ...asParams, ...params } : params },
    chosen: {
      settings,
      values,
      meanings,
      lines: filler.lines,
      unused: Object.keys(values).filter((name) => !filler.used.has(name)),
    },
  }
}

/** The values that expressions compute with. */
const meaningsOf = (values: SettingValues, texts: TypedTexts): SettingValues =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => {
      const isTyped = typeof value === "string" && texts.get(name)?.includes(value)
      return [name, isTyped ? (meaningOf(value) ?? value) : value]
    }),
  )

/** Like `evaluatePlaceholder`, but the text of a setting's bare name is its value, with every digit. */
export function evaluateWithSettings(
  source: string,
  values: SettingValues,
  texts: TypedTexts,
): ReturnType<typeof evaluatePlaceholder> {
  const result = evaluatePlaceholder(source, meaningsOf(values, texts))
  const name = source.trim()
  return result && Object.hasOwn(values, name) ? { ...result, text: String(values[name]) } : result
}

function whyRefused(
  spec: JsonObject,
  settings: readonly Setting[],
  name: string,
  value: SettingValue,
): string | undefined {
  const setting = settings.find((each) => each.name === name)
  if (!setting) return `there is no setting ${name}`
  if (valueAt(spec, ["params", name]) !== undefined) return `${name} is also in params: rename one of them`
  return setting.values.includes(value) ? undefined : `${name} must be ${allowedValues(setting)}, not ${quoted(value)}`
}

class Filler {
  readonly lines: SettingLine[] = []
  readonly problems: Problem[] = []
  readonly used = new Set<string>()
  readonly #values: SettingValues
  readonly #texts: TypedTexts

  constructor(values: SettingValues, texts: TypedTexts) {
    this.#values = values
    this.#texts = texts
  }

  fill(value: Json, path: string): Json {
    if (Array.isArray(value)) return (value as readonly Json[]).map((item, i) => this.fill(item, `${path}[${i}]`))
    if (isObject(value))
      return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, this.fill(each, fieldAt(path, key))]))
    if (typeof value !== "string" || !value.includes("{{")) return value
    if (/(^manifests\[\d+\]|\.apply)\.text$/.test(path)) return this.#fillManifest(value, path.replace(/\.text$/, ""))
    const text = this.#fillText(value, path, this.used)
    // A placeholder that is the whole value keeps its type, as in `rps: "{{ load }}"`.
    const [, whole] = /^\{\{([^{}]+)\}\}$/.exec(value) ?? []
    return (whole && evaluateWithSettings(whole, this.#values, this.#texts)?.value) ?? text
  }

  #fillManifest(text: string, path: string): string {
    const lines = text.split("\n")
    for (const [i, line] of lines.entries()) {
      const used = new Set<string>()
      const filled = this.#fillText(line, path, used)
      lines[i] = filled
      for (const name of used) this.used.add(name)
      // Inside a text, it may belong to another template language, such as Grafana's.
      const [, unknown] = /: +\{\{ *([a-z]\w*) *\}\}/.exec(filled) ?? []
      if (unknown && !isInBlockText(lines, i))
        this.problems.push({
          path,
          message: `line ${i + 1} of this manifest uses {{ ${unknown} }}, but there is no such setting among [${Object.keys(this.#values).join(", ")}]`,
        })
      if (used.size > 0) this.lines.push({ settings: [...used], parent: parentOf(lines, i), text: filled.trim() })
    }
    return lines.join("\n")
  }

  #fillText(text: string, path: string, used: Set<string>): string {
    return text.replaceAll(placeholders, (whole, source: string) => {
      const result = evaluateWithSettings(source, this.#values, this.#texts)
      if (result && result.value === undefined) this.problems.push({ path, message: `${whole} has no value` })
      for (const name of result?.uses ?? []) used.add(name)
      return result?.text ?? whole
    })
  }
}

const indentOf = (line = ""): number => line.search(/[^ ]|$/)

const parentIndex = (lines: readonly string[], index: number): number =>
  lines.slice(0, index).findLastIndex((line) => /\w/.test(line) && indentOf(line) < indentOf(lines[index]))

function isInBlockText(lines: readonly string[], index: number): boolean {
  const parent = parentIndex(lines, index)
  return parent >= 0 && (/ [|>][-+]?\s*$/.test(lines[parent] ?? "") || isInBlockText(lines, parent))
}

function parentOf(lines: readonly string[], index: number): string {
  const parent = lines[parentIndex(lines, index)]
  const isListItem = lines[index]?.trimStart().startsWith("- ")
  return parent === undefined || isListItem || parent.trim().length > 40 ? "" : parent.trim()
}
