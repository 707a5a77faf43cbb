import { expect, test } from "vitest"
import { because } from "../../core/base/reason.ts"
import { refusalResponses } from "./refusals.ts"

test("a refused hangup ends its command, so that the terminal does not wait", () => {
  expect(refusalResponses({ why: because("world/over") }, { type: "hangup", run: "a" })).toMatchObject([
    { type: "refused" },
    { type: "output", outputs: [{ type: "terminal/end", run: "a", exit: 130 }] },
  ])
})
