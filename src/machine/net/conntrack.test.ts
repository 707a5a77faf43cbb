import { expect, it } from "vitest"
import type { Table } from "../../core/base/table.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Context } from "../../core/sim/types.ts"
import { track } from "./conntrack.ts"
import { networkOf, newFlow, type FlowState, type TrackedFlow } from "./host-network.ts"

const place = { address: "10.0.0.1", port: 80 }
const entry = (state: FlowState, since: number): TrackedFlow => ({
  protocol: "tcp",
  source: "10.0.0.2",
  to: place,
  target: place,
  seen: "10.0.0.2",
  state,
  since: since as Micros,
})

it("keeps tracking an open connection among many short flows, and does not reuse its port @medium", () => {
  const host = { host: 1, stack: {} } as Context
  const tracked: Table<number, TrackedFlow> = networkOf(host).tracked
  const long = newFlow(host)
  track(tracked, long, entry("open", 0))
  for (let i = 1; i <= 30_000; i++) {
    const flow = newFlow(host)
    expect(flow).not.toBe(long)
    track(tracked, flow, entry("over", i))
  }
  expect(tracked.get(long)?.state).toBe("open")
  expect(tracked.size).toBeLessThanOrEqual(2_000)
})
