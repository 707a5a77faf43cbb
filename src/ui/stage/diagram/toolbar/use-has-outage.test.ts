// @vitest-environment jsdom
import { renderHook } from "@testing-library/react"
import { expect, test } from "vitest"
import type { FlowView } from "../../../../worker/protocol/traffic.ts"
import { world } from "../../../cluster/engine/world.ts"
import { hostOf } from "../fixtures/facts.ts"
import { useHasOutage } from "./use-has-outage.ts"

const served = (second: number) => ({ at: second * 1e6, errors: {} })
const lost = (second: number) => ({ at: second * 1e6, errors: { refused: 2 } })

test.each([
  ["served requests", {}, { spans: [served(1), served(2)] }, false],
  ["a machine that is off", { condition: "down" }, { spans: [served(1)] }, true],
  ["a loss four seconds ago", {}, { spans: [lost(1), served(5)] }, true],
  ["a loss six seconds ago", {}, { spans: [lost(1), served(7)] }, false],
  ["the losses of visitors who have stopped", {}, { spans: [lost(1)], stopped: true }, false],
] as const)("tells whether there is an outage from %s", (_, machine, flow, expected) => {
  world.setState({
    hosts: new Map([["node-1", hostOf("node-1", machine)]]),
    traffic: new Map([["users", flow as unknown as FlowView]]),
  })
  expect(renderHook(useHasOutage).result.current).toBe(expected)
})
