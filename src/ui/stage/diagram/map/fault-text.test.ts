import { expect, test } from "vitest"
import { en } from "../../../../messages/en.ts"
import { initMessages } from "../../../../messages/format.ts"
import type { CardFault } from "../../../../worker/protocol/map.ts"

initMessages(en)
// The map adds its own messages as it loads.
const { otherFaultsText } = await import("./fault-text.ts")

const fault = (key: string, rest: Partial<CardFault>): CardFault => ({
  key,
  role: "cause",
  say: "scaledToZero",
  about: {},
  ...rest,
})
const onNode = (key: string, node: string): CardFault => fault(key, { say: "nodeLost", about: { node } })

test("counts the workloads of a lost node as one fault", () => {
  const faults = [onNode("a", "node-2"), onNode("b", "node-2"), onNode("c", "node-2"), fault("d", { role: "affected" })]
  expect(otherFaultsText(faults)).toBe("2 other workloads fail in the same way.")
  expect(otherFaultsText([fault("e", {}), ...faults, onNode("f", "node-3")])).toBe("There are 2 other faults.")
})

test("counts faults with the same reason once, and those without a reason one by one", () => {
  const missing = (key: string): CardFault => fault(key, { say: "noPods", detail: "serviceaccount shop not found" })
  expect(otherFaultsText([missing("a"), missing("b"), fault("c", {}), fault("d", {})])).toBe(
    "One other workload fails in the same way. There are 2 other faults.",
  )
  expect(otherFaultsText([fault("a", {})])).toBe("")
})
