import { expect, it } from "vitest"
import { describeStyle, tableStyle, tabulate } from "./tabwriter.ts"

it("makes columns as wide as their widest cell among the lines that follow each other, and what follows the last tab is none", () => {
  expect(tabulate(["NAME\tAGE", "a-long-name\t1s"], tableStyle)).toBe("NAME          AGE\na-long-name   1s\n")
  expect(tabulate(["A\tB\tC", "x\ty\tz"], tableStyle)).toBe("A     B     C\nx     y     z\n")
  expect(tabulate(["Name:\tx", "Labels:\ta=b", "\tc=d", "Events:", "  Type\tReason", "  -\tx"], describeStyle)).toBe(
    "Name:    x\nLabels:  a=b\n         c=d\nEvents:\n  Type  Reason\n  -     x\n",
  )
})
