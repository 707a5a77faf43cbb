import { existsSync, readFileSync } from "node:fs"
import { fileURLToPath } from "node:url"
import { describe, expect, test } from "vitest"
import { testCases } from "./known-failures.ts"

/**
 * One case in a table of expected Kubernetes behaviour: a row from upstream's tests, or a recorded exchange with a real
 * server.
 */
export interface Case {
  readonly id: string
  readonly test?: string
  readonly table?: string
  readonly case?: string
  // Each test defines the type of its own rows, because the file is outside the repository.
  readonly value?: Row
  readonly [field: string]: unknown
}

/** An untyped row. Each test casts it to its own columns. */
export type Row = Readonly<Record<string, never>>

const shared = process.env["ORRERY_SHARED"] ?? fileURLToPath(new URL("../../../../shared", import.meta.url))

/** The text of a shared test data file, or undefined if it is not on this machine. */
export function sharedText(path: string): string | undefined {
  const file = `${shared}/${path}`
  return existsSync(file) ? readFileSync(file, "utf8") : undefined
}

/** The path of a shared test data folder, or undefined if it is not on this machine. */
export function sharedFolder(name: string): string | undefined {
  const folder = `${shared}/${name}`
  return existsSync(folder) ? folder : undefined
}

/** The cases of `tables/<name>.json`; undefined if the tables are not on this machine. */
export function readTable(name: string): readonly Case[] | undefined {
  const text = sharedText(`tables/${name}.json`)
  return text === undefined ? undefined : (JSON.parse(text) as Case[])
}

/** A suite over one table. If the table is absent, it has one skipped test that explains how to provide it. */
export function describeTable(name: string, suite: (cases: readonly Case[]) => void): void {
  const cases = readTable(name)
  describe(`the table ${name}`, () => {
    if (cases) suite(cases)
    else test.skip(`needs tables/${name}.json: set ORRERY_SHARED to the folder that contains tables/`, () => {})
  })
}

/** The cases of one upstream test function, optionally from only one of its tables. */
export const casesOf = (cases: readonly Case[], name: string, table?: string): readonly Case[] =>
  cases.filter((item) => item.test === name && (table === undefined || item.table === table))

/**
 * A function for each upstream test that checks one row of its table. It returns whether the simulator agrees with the
 * row, or undefined if the row has no equivalent in the simulator.
 */
export type RowCheckers = Readonly<Record<string, (value: Row) => boolean | undefined>>

/**
 * A suite that checks a table row by row. `open` lists the upstream tests that have no checker yet. The rows whose IDs
 * are in `failing` are known to disagree, and the suite fails if one of them starts to agree.
 */
export function describeRows(
  name: string,
  checkers: RowCheckers,
  open: readonly string[],
  failing: readonly string[] = [],
): void {
  describeTable(name, (cases) => {
    test("covers every upstream test that is not listed as open", () => {
      expect(new Set(cases.flatMap(({ test: of = "" }) => (checkers[of] ? [] : [of])))).toEqual(new Set(open))
    })

    const checked = cases.flatMap((item) => {
      const verdict = item.value === undefined ? undefined : checkers[item.test ?? ""]?.(item.value)
      return verdict === undefined ? [] : [[item.id, () => expect(verdict, item.case).toBe(true)] as const]
    })
    testCases(failing, checked)
  })
}
