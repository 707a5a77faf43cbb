import { expect, it } from "vitest"
import type { Json } from "../../../core/base/json.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { actorId, type HostId, type HostSpec } from "../../../core/sim/types.ts"
import { defaultTopology } from "../topology.ts"
import { FieldReader } from "./fields.ts"
import { InputTracker, readInput } from "./inputs.ts"

const users: HostSpec = {
  name: "users",
  facts: { role: "users", zone: "", address: "10.0.8.30" },
  units: [
    { name: "kube-proxy", program: "kube-proxy", config: {}, restartMicros: seconds(1) },
    { name: "traffic", program: "traffic", config: {}, restartMicros: seconds(1) },
  ],
  fsyncMicros: 1_000 as Micros,
  startMicros: 0 as Micros,
  bootMicros: seconds(5),
}

const client = actorId(1 as HostId, 2)

/** Reads the inputs in order. Returns the first error, or "taken" if all are accepted. */
function validate(...bodies: readonly Json[]): string {
  const machines = new InputTracker(defaultTopology, [users])
  try {
    bodies.reduce<ReturnType<typeof readInput> | undefined>((before, body, i) => {
      const input = readInput(
        new FieldReader("input", { at: i + 1, number: i + 1, to: client, body }, ["at", "number", "to", "body"]),
        machines,
        before,
      )
      machines.accept(input)
      return input
    }, undefined)
    return "taken"
  } catch (error) {
    return (error as Error).message
  }
}

const start = {
  type: "traffic/start",
  id: "web",
  target: "web",
  rate: 10,
  path: "/",
  timeoutMillis: 2_000,
  from: "inside",
  keepAlive: false,
}

it("accepts traffic that starts, changes and stops", () => {
  expect(
    validate(start, { type: "traffic/rate", id: "web", rate: 100 }, { type: "traffic/stop", id: "web" }, start),
  ).toBe("taken")
})

it("accepts a method and a body", () => {
  expect(validate({ ...start, body: "vote=a" }, { ...start, id: "put", method: "PUT", body: "{}" })).toBe("taken")
})

it.each([
  [[{ ...start, rate: 0 }], "input.body.rate: must be a whole number from 1"],
  [[{ ...start, rate: 1e9 }], "input.body.type: action rejected: flow/rate 20000"],
  [[{ ...start, keepAlive: "yes" }], "input.body.keepAlive: must be true or false"],
  [[{ ...start, from: "moon" }], "input.body.from: must be one of inside, outside"],
  [[{ ...start, path: "/ /" }], "input.body.type: action rejected: flow/path"],
  [[{ ...start, method: "post" }], "input.body.method: must be one of GET, HEAD, POST"],
  [[{ ...start, method: "GET", body: "a=1" }], "input.body.type: action rejected: flow/bodiless GET"],
  [[{ ...start, body: "a".repeat(2_001) }], "input.body.body: "],
  [[{ ...start, target: "<b>" }], "input.body.type: action rejected: flow/target"],
  [[{ ...start, extra: 1 }], "input.body.extra: unknown field"],
  [[start, start], "input.body.type: action rejected: flow/taken web"],
  [[{ type: "traffic/stop", id: "web" }], "input.body.type: action rejected: flow/none web"],
  [Array.from({ length: 3 }, (_, i) => ({ ...start, id: `f${i}`, rate: 8_000 })), "flow/total 20000 24000"],
] as const)("rejects %j and names the field", (bodies, problem) => {
  expect(validate(...bodies)).toContain(problem)
})
