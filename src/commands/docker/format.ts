// Sizes, ages, tables and --format templates, as Docker prints them.
import { goJsonOfType } from "../../core/api/go-json.ts"
import type { Json, JsonObject } from "../../core/base/json.ts"
import { GoTemplate } from "../../machine/command-kit/go-template/execute.ts"
import { TemplateError } from "../../machine/command-kit/go-template/nodes.ts"
import { anyValue, fixed, type Functions } from "../../machine/command-kit/go-template/values.ts"
import { tabulate } from "../../machine/command-kit/tabwriter.ts"
import { Failure, flag } from "./cli.ts"

export const formatFlag = flag("format", "text")

export function humanSize(bytes: number): string {
  const units = ["B", "kB", "MB", "GB", "TB"]
  const power = Math.min(units.length - 1, Math.floor((String(Math.round(bytes)).length - 1) / 3))
  return `${Number((bytes / Number(`1e${3 * power}`)).toPrecision(3))}${units[power]}`
}

/** Upstream: HumanDuration in docker/go-units. */
export function humanAge(micros: number): string {
  const seconds = Math.floor(micros / 1_000_000)
  const [minutes, hours] = [Math.floor(seconds / 60), Math.round(seconds / 3_600)]
  if (seconds < 1) return "Less than a second"
  if (seconds < 60) return seconds === 1 ? "1 second" : `${seconds} seconds`
  if (minutes < 60) return minutes === 1 ? "About a minute" : `${minutes} minutes`
  if (hours < 48) return hours === 1 ? "About an hour" : `${hours} hours`
  return hours < 24 * 14 ? `${Math.floor(hours / 24)} days` : `${Math.floor(hours / 24 / 7)} weeks`
}

export const ellipsis = (text: string, max: number): string => (text.length > max ? `${text.slice(0, max - 1)}…` : text)

const functions: Functions = { json: fixed([anyValue], (value) => goJsonOfType((value ?? null) as Json)) }

export function render(format: string, value: JsonObject): string {
  if (format === "json") return goJsonOfType(value)
  try {
    const { text, problem } = new GoTemplate(format, { allowMissingKeys: false, functions }).text(value)
    if (problem === undefined) return text
    throw new Failure(`template parsing error: ${problem}`)
  } catch (error) {
    throw error instanceof TemplateError ? new Failure(`template parsing error: ${error.message}`) : error
  }
}

type Row = Readonly<Record<string, string>>

/** `headers` has the heading of each field, and `columns` the fields that are shown without a `format`. */
export function listing(headers: Row, columns: readonly string[], rows: readonly Row[], format: string): string {
  const isTable = format === "" || format.startsWith("table")
  const custom = format.replace(/^table\s*/, "").replaceAll("\\t", "\t")
  const template = custom || columns.map((field) => `{{.${field}}}`).join("\t")
  const lines = (isTable ? [headers, ...rows] : rows).map((row) => render(template, row))
  return isTable ? tabulate(lines, { minWidth: 10, padding: 3 }) : lines.map((line) => `${line}\n`).join("")
}
