import { readFileSync } from "node:fs"
import { parse } from "csv-parse/sync"
import { expect, onTestFinished, vi } from "vitest"
import type { Command } from "../../src/cli/command.ts"
import type { ClusterHistory } from "../../src/world/history/contract.ts"

/** Runs a command of the CLI in this process, and returns its exit code and standard output. */
export async function run(command: Command, ...words: string[]): Promise<{ code: number; output: string }> {
  const lines: string[] = []
  const log = vi.spyOn(console, "log").mockImplementation((line: string) => void lines.push(line))
  try {
    return { code: await command.run(words), output: lines.join("\n") }
  } finally {
    log.mockRestore()
  }
}

const fixedValues = /\.(verdict|state|status|passed|name|student|scenario|points|pointsMax|hints|hintCost)$/

/** The path and type of every field, with the values that make up the verdict. */
export function fieldsOf(value: unknown, path = ""): readonly string[] {
  if (typeof value !== "object" || value === null)
    return [`${path}: ${fixedValues.test(path) ? JSON.stringify(value) : typeof value}`]
  return [
    `${path}: ${Array.isArray(value) ? "array" : "object"}`,
    ...Object.entries(value).flatMap(([key, field]) => fieldsOf(field, `${path}.${key}`)),
  ]
}

/** Checks that a command succeeded, and that its JSON has every field of `expected`. */
export function expectFields({ code, output }: { code: number; output: string }, expected: unknown): void {
  const fields = fieldsOf(JSON.parse(output))
  expect(fieldsOf(expected).filter((field) => !fields.includes(field))).toEqual([])
  expect(code).toBe(0)
}

const lastStates = ({ lanes }: ClusterHistory): unknown => lanes.map(({ key, spans }) => [key, spans.at(-1)?.state])

/** A correction can change how many spans and requests a history has, so lists are compared as if of one item. */
const shapeOf = (value: unknown): ReadonlySet<string> =>
  new Set(fieldsOf(value).map((field) => field.replaceAll(/\.\d+/g, "[]").replace(/: ".*"$/, ": string")))

export function expectHistory(history: ClusterHistory, expected: ClusterHistory): void {
  expect([...shapeOf(history)]).toEqual(expect.arrayContaining([...shapeOf(expected)]))
  expect(lastStates(history)).toEqual(lastStates(expected))
}

/** Collects what commands print on standard error until the test ends. */
export function captureErrors(): readonly string[] {
  const lines: string[] = []
  const error = vi.spyOn(console, "error").mockImplementation((text: string) => void lines.push(...text.split("\n")))
  onTestFinished(() => error.mockRestore())
  return lines
}

const commaOutsideQuotes = /,(?=(?:[^"]*"[^"]*")*[^"]*$)/

/** The cells of a CSV file's first row, by column. */
export function firstRowOf(csv: string): Record<string, string | undefined> {
  const [header = [], cells = []] = csv.split(/\r?\n/).map((line) => line.split(commaOutsideQuotes))
  return Object.fromEntries(header.map((column, index) => [column, cells[index]]))
}

export const cellsOf = (path: string, delimiter: string): string[][] =>
  parse(readFileSync(path), { bom: true, delimiter })
