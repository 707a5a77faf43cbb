import { expect, test } from "vitest"
import type { Json } from "../../../core/base/json.ts"
import { casesOf, describeTable } from "../../../dev/testing/tables.ts"
import { columnsOfFile, columnsOfSpec, ColumnsError, customTable, objectsIn } from "./custom-columns.ts"

interface Value {
  readonly spec: string
  readonly noHeaders?: boolean
  readonly expectErr?: boolean
  readonly expectedColumns?: readonly { readonly FieldSpec: string; readonly Header: string }[]
  readonly columns: readonly { readonly FieldSpec: string; readonly Header: string }[]
  readonly obj: Json
  readonly expectedOutput: string
}

const valueOf = (value: unknown): Value => value as Value

describeTable("printers-text", (cases) => {
  test.each(casesOf(cases, "TestNewColumnPrinterFromSpec"))("reads columns: $case", ({ value }) => {
    const { spec, expectErr = false, expectedColumns } = valueOf(value)
    if (expectErr) return expect(() => columnsOfSpec(spec)).toThrow(ColumnsError)
    const columns = columnsOfSpec(spec)
    if (expectedColumns)
      expect(columns).toEqual(expectedColumns.map(({ FieldSpec: path, Header: header }) => ({ header, path })))
  })
  test.each(casesOf(cases, "TestNewColumnPrinterFromTemplate"))("reads columns from a file: $case", ({ value }) => {
    expect(() => columnsOfFile(valueOf(value).spec)).toThrow(ColumnsError)
  })
  test.each(casesOf(cases, "TestColumnPrint"))("prints $id", ({ value }) => {
    const { columns, obj, expectedOutput } = valueOf(value)
    expect(
      customTable(
        columns.map(({ FieldSpec: path, Header: header }) => ({ header, path })),
        objectsIn(obj),
        true,
      ),
    ).toEqual({ text: expectedOutput })
  })
  // The Pod of upstream's test has four containers.
  const pod = { spec: { containers: [0, 1, 2, 3].map((i) => ({ name: `fake${i}` })) } }
  test.each(casesOf(cases, "TestSliceColumnPrint"))("prints $case", ({ value }) => {
    const { spec, expectErr = false, expectedOutput } = valueOf(value)
    const { text, problem } = customTable(columnsOfSpec(spec), [pod], true)
    expect(problem !== undefined).toBe(expectErr)
    if (!expectErr) expect(text).toBe(expectedOutput)
  })
})

test("pairs each path in a columns file with the header above it", () => {
  expect(columnsOfFile("NAME  KIND\n.metadata.name {.kind}\n")).toEqual([
    { header: "NAME", path: "{.metadata.name}" },
    { header: "KIND", path: "{.kind}" },
  ])
})
