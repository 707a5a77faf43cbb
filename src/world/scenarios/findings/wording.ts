// Values and lists in the sentences of a finding.
import { isObject, type Json } from "../../../core/base/json.ts"

export const quoteMax = 160
const listedMax = 6

/** One line of code. A long text is cut short. */
export function code(text: string, max = quoteMax): string {
  const line = text
    .replaceAll("`", "'")
    .trim()
    .replaceAll(/\s+/g, (space) => (space.includes("\n") ? " ↵ " : " "))
  if (line === "") return "empty"
  return `\`${line.length > max ? `${line.slice(0, max)}…` : line}\``
}

/** The end of an output or a log, where its error is. */
export const lastLines = (text: string, count = 2): string =>
  code(text.trim().split("\n").slice(-count).join("\n"), 2 * quoteMax)

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

export const counted = (count: number, noun: string): string =>
  `${count === 0 ? "no" : count} ${noun}${count === 1 ? "" : "s"}`

/** "a, b and c". Of a long list, only the first few are named. */
export function listed(texts: readonly string[], conjunction = "and"): string {
  const all = [...new Set(texts)]
  const shown = all.length > listedMax + 1 ? [...all.slice(0, listedMax), `${all.length - listedMax} more`] : all
  return shown.length < 2 ? shown.join("") : `${shown.slice(0, -1).join(", ")} ${conjunction} ${shown.at(-1)}`
}

export const itemsOf = (json: Json | undefined): readonly Json[] =>
  Array.isArray(json) ? (json as readonly Json[]) : []

/** A value as a manifest would have it on one line. */
export function flowYaml(json: Json): string {
  if (isObject(json))
    return `{${Object.entries(json)
      .map(([key, value]) => `${key}: ${flowYaml(value ?? null)}`)
      .join(", ")}}`
  return typeof json === "object" && json ? `[${json.map(flowYaml).join(", ")}]` : String(json) || '""'
}

export function valueText(json: Json): string {
  if (json === null) return "not set"
  if (typeof json === "number") return String(Number(json.toFixed(3)))
  if (typeof json === "string" && /^[^\n]+\n$/.test(json)) return `${code(json)} with a newline at the end`
  return json === "" || (Array.isArray(json) && json.length === 0) ? "empty" : code(flowYaml(json))
}

export const inNamespace = (namespace: string): string =>
  namespace === "" || namespace === "*" ? "" : ` in the namespace ${code(namespace)}`

const generatedLabel = /^(topology\.kubernetes\.io\/|pod-template-hash$|controller-revision-hash$)/

export const labelsText = (labels: Json | undefined): string =>
  code(
    Object.entries(isObject(labels) ? labels : {})
      .filter(([key]) => !generatedLabel.test(key))
      .map(([key, value]) => `${key}=${flowYaml(value ?? "")}`)
      .join(","),
  )
