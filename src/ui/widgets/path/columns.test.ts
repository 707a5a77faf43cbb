import { expect, test } from "vitest"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { addPathMessages, gateText } from "../../../messages/path-text.ts"
import { gatesBySubject, type Gate, type GateName, type Track } from "../../../worker/protocol/path.ts"
import { labelWidth } from "../run-chart/labels.ts"
import { columnShares, columnWidths, sumOf } from "./columns.ts"

openCatalogue()
addPathMessages()

const columns: readonly GateName[] = ["image", "running", "ready"]
const trackOf = (...gates: readonly Partial<Gate>[]): Track => ({
  id: "web",
  subject: "pod",
  label: "web",
  gates: columns.map((name, i) => ({ name, state: "unreached", sentences: [], ...gates[i] })),
})
const bare = columnWidths(columns, [trackOf()])

test.each(Object.entries(gatesBySubject))(
  "each gate of the subject %s has room for every word of its name",
  (_, names) => {
    const widths = columnWidths(names, [])
    for (const [i, name] of names.entries())
      for (const word of gateText({ name }).split(" ")) expect(widths[i]).toBeGreaterThan(labelWidth(word))
  },
)

test("the word of a stop uses the room of the gates after it, and widens its column by what is missing", () => {
  const widthsWith = (word: string) => columnWidths(columns, [trackOf({ state: "stopped", word })])
  expect(widthsWith("ImagePullBackOff")).toEqual(bare)
  const long = "CreateContainerConfigError"
  expect(sumOf(widthsWith(long))).toBeGreaterThan(labelWidth(long))
  expect(widthsWith(long).slice(1)).toEqual(bare.slice(1))
})

test("a long word of a gate that was passed asks for little more room than an address", () => {
  const widthWith = (word: string) => columnWidths(columns, [trackOf({ state: "passed", word })])[0]
  expect(widthWith("10.97.112.143")).toBeGreaterThan(labelWidth("10.97.112.143"))
  expect(widthWith("registry.internal/shop/web:1.0")).toBeLessThan(120)
})

test("a column whose word is shortened gets more of the room that is left over", () => {
  const tracks = [trackOf({ state: "passed", word: "registry.internal/shop/web:1.0" }, { state: "passed", word: "up" })]
  expect(columnShares(columns, tracks, columnWidths(columns, tracks)).map((share) => share > 1)).toEqual([
    true,
    false,
    false,
  ])
})
