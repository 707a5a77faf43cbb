import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { describeTable } from "../../../dev/testing/tables.ts"
import type { Json } from "../../base/json.ts"
import { instant, parseInstant } from "../../base/instant.ts"
import type { Instant } from "../../base/instant.ts"
import type { Kind } from "../kind.ts"
import type { ApiObject } from "../meta.ts"
import { decodeObject } from "../schema/decode.ts"
import { builtinRegistry } from "./index.ts"

/** An object's cells: all of them, or those shown without `-o wide`. */
const cellsOf = (kind: Kind, object: ApiObject, now: Instant, count: number): Json[] => {
  const all = count === kind.columns.length
  return kind.columns
    .filter(({ priority }) => all || priority === 0)
    .slice(0, count)
    .map((column) => column.of(object, now))
}

interface Row {
  cells: Json[]
}
const isObject = (value: unknown): value is ApiObject & { readonly items?: readonly ApiObject[] } =>
  typeof value === "object" && value !== null && "kind" in value && "apiVersion" in value
// Masks the seconds in ages, because the time at which the table was recorded is known only to a few seconds. Ages in
// years have no seconds.
const near = (cells: readonly Json[]): Json[] =>
  cells.map((cell) => (typeof cell === "string" ? cell.replace(/(\d+m)\d+s/, "$1").replace(/\b\d+s\b/, "Ns") : cell))
const recorded = "2026-11-20T19:36:37Z"

/**
 * Upstream tests that are skipped: kinds that are not served, the name printer, and objects that are not in their API
 * form.
 */
const skipped = [
  "TestFormatResourceName",
  "TestPrintFlowSchema",
  "TestPrintLeaseCandidate",
  "TestPrintPodCertificateRequest",
  "TestPrintPriorityLevelConfiguration",
  "TestPrintResourcePoolStatusRequest",
  "TestPrintScale",
  "TestPrintServiceCIDRList",
  "TestPrintStorageVersion",
]

describeTable("printers-table", (cases) => {
  const left = new Set<string>()
  for (const { id, test: name = "", value, recordedAt = recorded } of cases) {
    const row = value as unknown as Record<string, unknown>
    const found = Object.values(row).find(isObject)
    const objects = found?.items ?? (found ? [found] : [])
    const rows = (row["expected"] ?? row["expect"]) as Row[] | undefined
    const kind = found && builtinRegistry.byKind(found.apiVersion, found.kind.replace(/List$/, ""))
    if (!kind || !rows) {
      left.add(name)
      continue
    }
    test(id, () => {
      const now = instant((parseInstant(String(recordedAt)) ?? 0) + 3_000_000)
      const complete = objects.map((object) => ({
        ...object,
        metadata: { ...object.metadata, name: object.metadata.name ?? "" },
        status: (object as { status?: object }).status ?? {},
      }))
      const cells = complete.map((object) => near(cellsOf(kind, object, now, rows[0]?.cells.length ?? 0)))
      expect(cells).toEqual(rows.map((each) => near(each.cells)))
    })
  }
  test("skips only the known unsupported tests", () => {
    expect([...left].sort()).toEqual(skipped)
  })
})

test("every kind with more than one verb has columns, and every column can print an empty object", () => {
  for (const kind of builtinRegistry.kinds) {
    expect(kind.columns.length > 0 || kind.verbs.length === 1).toBe(true)
    const decoded = decodeObject(kind.schema, { apiVersion: kind.apiVersion, kind: kind.kind, metadata: { name: "x" } })
    if (!decoded.ok) throw new Error(decoded.error)
    const object = decoded.value.value
    kind.defaults(object)
    for (const column of kind.columns)
      expect([kind.kind, column.name, typeof column.of(object, instant(0))]).not.toContain("undefined")
  }
})

test("columns match a real server's names, types, formats, priorities and order", () => {
  const own = builtinRegistry.kinds
    .filter(({ verbs }) => verbs.includes("list"))
    .map(({ apiVersion, kind, columns }) =>
      [
        `${apiVersion} ${kind}`,
        ...columns.map(
          ({ name, type, format, priority }) => `  ${name}: ${type}${format && `/${format}`}${priority ? " wide" : ""}`,
        ),
      ].join("\n"),
    )
  const real = readFileSync(new URL("real-columns.txt", import.meta.url), "utf8")
    .trimEnd()
    .split(/\n(?! )/)
  expect(own.filter((text) => !real.includes(text))).toEqual([])
  expect(real.filter((text) => !own.includes(text)).map((text) => text.split("\n")[0])).toEqual([])
})
