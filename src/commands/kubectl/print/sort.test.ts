import { expect, test } from "vitest"
import type { Json } from "../../../core/base/json.ts"
import { casesOf, describeTable } from "../../../dev/testing/tables.ts"
import { sortedBy } from "./sort.ts"

interface Value {
  readonly field: string
  readonly obj: { readonly items: readonly Json[] }
  readonly sort?: { readonly items: readonly Json[] }
  readonly expectedErr: string
}

describeTable("printers-text", (cases) => {
  test.each(casesOf(cases, "TestSortingPrinter"))("sorts: $case", ({ value }) => {
    const { field, obj, sort, expectedErr } = value as unknown as Value
    expect(sortedBy(obj.items, field)).toEqual(expectedErr ? { problem: expectedErr } : sort?.items)
  })
})

test("sorts numbers in names numerically, and objects without the field first", () => {
  const items = ["pod-10", "pod-9", "pod-1a"].map((name) => ({ metadata: { name } }))
  expect(sortedBy([...items, { metadata: {} }], ".metadata.name")).toEqual([
    { metadata: {} },
    ...["pod-1a", "pod-9", "pod-10"].map((name) => ({ metadata: { name } })),
  ])
})

test("reports an invalid path", () => {
  expect(sortedBy([{}, {}], "{.x")).toEqual({
    problem:
      "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'",
  })
})
