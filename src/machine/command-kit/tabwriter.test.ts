import { expect, it } from "vitest"
import { describeStyle, tableStyle, tabulate } from "./tabwriter.ts"

it("sizes each column to its widest cell among consecutive lines, ignoring text after the last tab", () => {
  expect(tabulate(["NAME\tAGE", "a-long-name\t1s"], tableStyle)).toBe("NAME          AGE\na-long-name   1s\n")
  expect(tabulate(["A\tB\tC", "x\ty\tz"], tableStyle)).toBe("A     B     C\nx     y     z\n")
  expect(tabulate(["Name:\tx", "Labels:\ta=b", "\tc=d", "Events:", "  Type\tReason", "  -\tx"], describeStyle)).toBe(
    "Name:    x\nLabels:  a=b\n         c=d\nEvents:\n  Type  Reason\n  -     x\n",
  )
})
