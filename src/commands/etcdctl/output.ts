// The formats of `--write-out`.
import type { Flags } from "../../machine/config/flags.ts"
import type { Header } from "../../kubernetes/etcd/protocol.ts"
import { CommandError, notSimulated } from "./command.ts"

export type Format = "simple" | "table" | "json" | "fields"

const badFeatureCode = 4

export function formatOf(name = "simple"): Format {
  if (name === "simple" || name === "table" || name === "json" || name === "fields") return name
  throw name === "protobuf"
    ? notSimulated("protobuf output")
    : new CommandError("unsupported output format", badFeatureCode)
}

/** A command's arguments and flags. */
export interface Invocation {
  readonly args: readonly string[]
  readonly flags: Flags
  readonly format: Format
}

export interface Report {
  readonly columns?: readonly string[]
  readonly rows?: readonly (readonly (string | number | boolean)[])[]
  /** The simple format; the rows, separated by commas, if it is left out. */
  readonly simple?: string
  readonly json: unknown
}

export function render(format: Format, { columns, rows = [], simple, json }: Report): string {
  if (format === "json") return `${JSON.stringify(json).replaceAll(/"\\u0000(\d+)"/g, "$1")}\n`
  if (format === "fields") throw notSimulated("the fields format of this command")
  if (format === "simple") return simple ?? rows.map((row) => `${row.join(", ")}\n`).join("")
  if (!columns) throw new CommandError("table not supported as output format", badFeatureCode)
  return table(
    columns,
    rows.map((row) => row.map(String)),
  )
}

function table(columns: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = columns.map((title, i) => Math.max(title.length, ...rows.map((row) => row[i]?.length ?? 0)))
  const rule = `+${widths.map((width) => "-".repeat(width + 2)).join("+")}+\n`
  const line = (cells: readonly string[]): string =>
    `| ${widths.map((width, i) => (cells[i] ?? "").padStart(width)).join(" | ")} |\n`
  const titles = columns.map((title, i) => {
    const spare = (widths[i] ?? 0) - title.length
    return title.toUpperCase() + " ".repeat(Math.ceil(spare / 2))
  })
  return rule + line(titles) + rule + rows.map(line).join("") + rule
}

/** An ID in decimal. Members that were started without flags have their names as IDs. */
export const decimalId = (id: string): string => (/^[0-9a-f]{1,16}$/.test(id) ? BigInt(`0x${id}`).toString() : "0")

/** A 64-bit ID, marked so that {@link render} writes it as a number. */
export const jsonId = (id: string): string => `\0${decimalId(id)}`

export const jsonHeader = ({ cluster, member, revision, term }: Header): object => ({
  cluster_id: jsonId(cluster),
  member_id: jsonId(member),
  revision,
  raft_term: term,
})

const byteUnits = ["B", "kB", "MB", "GB", "TB"]

/** Upstream: go-humanize. */
export function humanBytes(bytes: number): string {
  let [value, unit] = [bytes, 0]
  while (value >= 1_000 && unit < byteUnits.length - 1) [value, unit] = [value / 1_000, unit + 1]
  return `${value.toFixed(unit > 0 && value < 9.95 ? 1 : 0)} ${byteUnits[unit]}`
}

/** A short duration as Go prints it. */
export function tookText(micros: number): string {
  if (micros < 1_000) return `${micros}µs`
  return micros < 1_000_000 ? `${micros / 1_000}ms` : `${micros / 1_000_000}s`
}
