import { format, inspect, type InspectOptions } from "./inspect.ts"
import process from "./process.ts"
import { addUnsimulated } from "./system.ts"

const counts = new Map<string, number>()
const starts = new Map<string, number>()
let indent = ""

const printer =
  (stream: typeof process.stdout) =>
  (...values: unknown[]) =>
    void stream.write(`${indent ? format(...values).replace(/^/gm, indent) : format(...values)}\n`)

const [log, error] = [printer(process.stdout), printer(process.stderr)]

function timeLog(label = "default"): void {
  const millis = performance.now() - (starts.get(label) ?? NaN)
  log(`${label}: ${millis >= 1000 ? `${(millis / 1000).toFixed(3)}s` : `${Number(millis.toFixed(3))}ms`}`)
}

/** Rows are an object's or an array's values. */
function table(data: unknown): void {
  if (typeof data !== "object" || data === null) return log(data)
  const cellsOf = (row: unknown): object => (typeof row === "object" && row !== null ? row : { Values: row })
  const names = [...new Set(Object.values(data).flatMap((row) => Object.keys(cellsOf(row))))]
  const cell = (row: object, name: string): string => (name in row ? inspect(Reflect.get(row, name), { depth: 0 }) : "")
  const rows = Object.entries(data).map(([key, row]) => [key, ...names.map((name) => cell(cellsOf(row), name))])
  const head = ["(index)", ...names]
  const widths = head.map((name, column) => Math.max(name.length, ...rows.map((row) => row[column]?.length ?? 0)))
  const line = (row: string[]): string =>
    `│ ${row.map((text, column) => text.padEnd(widths[column] ?? 0)).join(" │ ")} │`
  const rule = ([left, middle, right]: string): string =>
    `${left}${widths.map((width) => "─".repeat(width + 2)).join(middle)}${right}`
  log([rule("┌┬┐"), line(head), rule("├┼┤"), ...rows.map(line), rule("└┴┘")].join("\n"))
}

const console = {
  log,
  info: log,
  debug: log,
  error,
  warn: error,
  table,
  timeLog,
  timeEnd: timeLog,
  time: (label = "default") => void starts.set(label, performance.now()),
  dir: (value: unknown, options?: InspectOptions) => log(inspect(value, options)),
  trace: (...values: unknown[]) => error(new Error(format(...values)).stack?.replace("Error", "Trace")),
  assert(condition: unknown, ...values: unknown[]) {
    if (!condition) error(values.length > 0 ? `Assertion failed: ${format(...values)}` : "Assertion failed")
  },
  count(label = "default") {
    counts.set(label, (counts.get(label) ?? 0) + 1)
    log(`${label}: ${counts.get(label)}`)
  },
  countReset: (label = "default") => void counts.delete(label),
  group(...values: unknown[]) {
    if (values.length > 0) log(...values)
    indent += "  "
  },
  groupEnd() {
    indent = indent.slice(2)
  },
}
addUnsimulated(console, "console.", "clear Console")

export default console
