import { describe, expect, it } from "vitest"
import { noFlows, start, type FlowDriver, type Flows } from "./flows.ts"
import type { Context } from "./types.ts"

interface State {
  readonly flows: Flows
  readonly ended: string[]
}

/** The minimal context for a generator flow (see `flows.ts`) whose requests all complete immediately. */
const context = (): Context => ({ scratch: new Map(), cancel: () => {} }) as unknown as Context

function* counts(to: number): Generator<{ type: "one" }, string, unknown> {
  for (let i = 0; i < to; i++) yield { type: "one" }
  return `counted to ${to}`
}

const driver: FlowDriver<{ type: "one" }, State> = {
  bodies: { counts },
  resultsMax: 3,
  flows: ({ flows }) => flows,
  request: () => ({ now: 1 }),
  done: ({ ended }, _context, flow, _record, result) => void ended.push(`${flow} ${result as string}`),
}

describe("flows", () => {
  it("that exceed the result limit are reported to the driver, or fail an assertion", () => {
    const state: State = { flows: noFlows(), ended: [] }
    const tolerant: typeof driver = {
      ...driver,
      onLimitExceeded: ({ ended }, _context, flow) => void ended.push(`${flow} is spent`),
    }
    start(tolerant, state, context(), "counts", 3)
    start(tolerant, state, context(), "counts", 4)
    expect(state.ended).toEqual(["1 counted to 3", "2 is spent"])
    expect(state.flows.running.size).toBe(0)
    expect(() => start(driver, state, context(), "counts", 4)).toThrow("a flow takes more results than it may: counts")
  })
})
