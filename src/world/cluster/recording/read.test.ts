import * as fc from "fast-check"
import { expect, it } from "vitest"
import { micros, seconds } from "../../../core/base/time.ts"
import type { Saved } from "../../../core/sim/recording.ts"
import { actorId, type HostId } from "../../../core/sim/types.ts"
import { replay } from "../cluster.ts"
import { inputsOf } from "./branch-inputs.ts"
import { parseSaved, readSaved } from "./read.ts"

// The host IDs of the default topology: 1 is the control plane, 2 to 4 are node-1 to node-3, 5 is the registry, 6 the
// source of user traffic and 7 the laptop.
const host = (id: number): number => actorId(id as HostId, 0)
const laptop = actorId(7 as HostId, 1)
const input = (number: number, at: number, to: number, body: object): object => ({ at, number, to, body })
const inputs = [
  input(1, 10, host(2), { type: "host/crash" }),
  input(2, 20, host(1), { type: "process/kill", process: "kube-scheduler" }),
  input(3, 30, laptop, { type: "terminal/line", run: "1", line: "kubectl get pods", stdin: "a: b" }),
  input(4, 40, laptop, { type: "terminal/interrupt", run: "1" }),
  input(5, 50, 0, {
    type: "net/rule",
    rule: { id: "partition/node-1", from: ["node-1"], to: ["*"], effect: { type: "partition" } },
  }),
  input(6, 60, 0, { type: "net/unrule", id: "partition/node-1" }),
  input(7, 70, 0, { type: "topology/add-node", zone: "zone-b" }),
  input(8, 80, host(8), { type: "host/crash" }),
  input(9, 90, 0, { type: "topology/remove-node", node: "node-4" }),
  input(10, 91, laptop, { type: "terminal/line", run: "2", line: "cat", shell: "1" }),
  input(11, 92, laptop, { type: "terminal/type", run: "2", text: "a\n" }),
  input(12, 93, laptop, { type: "terminal/eof", run: "2" }),
  input(13, 94, laptop, { type: "terminal/edited", run: "2", text: null }),
]
const first = { id: 1, name: "main", forkedAt: 0, shared: 0, inputs, end: 100 }
const second = {
  id: 2,
  name: "without it",
  parent: 1,
  forkedAt: 25,
  shared: 2,
  inputs: [input(3, 26, host(3), { type: "host/hang" })],
  end: 400,
}
const head = { version: 1, engine: "e", seed: 3, epochMicros: 0, topology: {} }
const saved = { ...head, branches: [first, second], branch: 2, now: 300, hash: "0123456789abcdef" }

const problemOf = (value: unknown): string => {
  const read = readSaved(value)
  return read.ok ? "" : read.error
}

it("accepts host, process, terminal, network and topology inputs, and branches that share their first inputs", () => {
  const read = readSaved(saved)
  expect(read).toEqual({ ok: true, value: expect.objectContaining({ branches: saved.branches, branch: 2, now: 300 }) })
  expect(inputsOf((read as { readonly value: Saved }).value, 2).map(({ at }) => at)).toEqual([10, 20, 26])
})

const withInput = (number: number, change: object): object => ({
  ...saved,
  branches: [{ ...first, inputs: inputs.map((each, i) => (i === number - 1 ? { ...each, ...change } : each)) }],
  branch: 1,
  now: 94,
})

it.each<[string, unknown, string]>([
  ["nothing", undefined, "it is not a recording"],
  ["a list", [], "it is not a recording"],
  ["another version", { ...saved, version: 3 }, "version: is 3; this release reads versions 1 and 2"],
  ["an unknown field", { ...saved, more: 1 }, "more: unknown field"],
  ["a prototype", JSON.parse('{"branches":[],"__proto__":{"version":1}}'), "__proto__: unknown field"],
  ["a huge seed", { ...saved, seed: 1e300 }, "seed: must be a whole number from 0 to 2147483647"],
  ["no number", { ...saved, now: Number.NaN }, "now: must be a whole number from 0 to 400"],
  ["a time after the end of its branch", { ...saved, now: 401 }, "now: must be a whole number from 0 to 400"],
  [
    "a time a hundred years ahead",
    { recording: { ...head, inputs: [] }, now: 3.2e15 },
    "now: must be a whole number from 0 to 604800000000",
  ],
  ["no hash", { ...saved, hash: "<script>" }, "hash: must be 16 hexadecimal digits"],
  ["an invalid topology", { ...saved, topology: { nodes: -1 } }, "topology.nodes: must be a whole number"],
  [
    "a deeply nested topology",
    { ...saved, topology: { nodes: JSON.parse("[".repeat(500) + "]".repeat(500)) } },
    "nested too deeply",
  ],
  [
    "a machine without a size",
    { ...saved, topology: { nodeSize: { cpu: "four" } } },
    "topology.nodeSize.cpu: must be a quantity",
  ],
  [
    "a component name that is not a string",
    { ...saved, topology: { without: [{ toString: 1 }] } },
    "topology.without[0]: must be one of",
  ],
  ["no branch", { ...saved, branches: [] }, "branches: must not be empty"],
  ["an unknown branch", { ...saved, branch: 3 }, "branch: there is no branch 3"],
  [
    "a duplicate branch ID",
    { ...saved, branches: [first, { ...second, id: 1 }] },
    "branches[1].id: duplicate branch 1",
  ],
  [
    "a child before its parent",
    { ...saved, branches: [second, first] },
    "branches[0].parent: there is no branch 1 before this one",
  ],
  [
    "more shared inputs than the parent has",
    { ...saved, branches: [first, { ...second, shared: 14 }] },
    "branches[1].shared: must be a whole number from 0 to 13",
  ],
  [
    "an end before its inputs",
    { ...saved, branches: [{ ...first, end: 93 }] },
    "branches[0].end: must be a whole number from 94",
  ],
  [
    "a long name",
    { ...saved, branches: [{ ...first, name: "n".repeat(61) }] },
    "branches[0].name: must be a string of at most 60",
  ],
  ["an input out of order", withInput(2, { at: 9 }), "branches[0].inputs[1].at: must be a whole number from 10"],
  ["an input twice", withInput(2, { number: 1 }), "branches[0].inputs[1].number: must be a whole number from 2 to 2"],
  [
    "an input of no known kind",
    withInput(1, { body: { type: "host/paint" } }),
    "branches[0].inputs[0].body.type: is not a known input type",
  ],
  [
    "an input type that is an Object.prototype key",
    withInput(1, { body: { type: "constructor" } }),
    "branches[0].inputs[0].body.type: is not a known input type",
  ],
  [
    "an input for an unknown machine",
    withInput(1, { to: host(8) }),
    "branches[0].inputs[0].to: is not a valid target for host/crash",
  ],
  [
    "an input for a machine that is not added yet",
    { ...saved, branches: [{ ...first, inputs: [input(1, 10, host(8), { type: "host/crash" })] }], branch: 1, now: 1 },
    "inputs[0].to: is not a valid target",
  ],
  [
    "a line for another machine",
    withInput(3, { to: host(6) }),
    "branches[0].inputs[2].to: is not a valid target for terminal/line",
  ],
  [
    "an unknown process",
    withInput(2, { body: { type: "process/kill", process: "init" } }),
    "branches[0].inputs[1].body.process: must be one of etcd, kube-apiserver",
  ],
  [
    "a process that only its kubelet starts",
    withInput(2, { body: { type: "process/start", process: "kube-proxy" } }),
    "branches[0].inputs[1].body.process: must be one of etcd, kube-apiserver",
  ],
  [
    "a body with an extra field",
    withInput(1, { body: { type: "host/crash", also: 1 } }),
    "branches[0].inputs[0].body.also: unknown field",
  ],
  [
    "a long line",
    withInput(3, { body: { type: "terminal/line", run: "1", line: "x".repeat(200_001) } }),
    "branches[0].inputs[2].body.line: must be a string of at most 200000",
  ],
  [
    "a long text",
    withInput(11, { body: { type: "terminal/type", run: "2", text: "x".repeat(10_000_001) } }),
    "branches[0].inputs[10].body.text: must be a string of at most 10000000",
  ],
  [
    "no text at all",
    withInput(13, { body: { type: "terminal/edited", run: "2" } }),
    "branches[0].inputs[12].body.text: must be a string",
  ],
  [
    "a console of a machine that has none",
    withInput(12, { to: actorId(2 as HostId, 2) }),
    "branches[0].inputs[11].to: is not a valid target for terminal/eof",
  ],
  [
    "an unknown rule effect",
    withInput(5, { body: { type: "net/rule", rule: { id: "r", from: ["a"], to: ["*"], effect: { type: "fire" } } } }),
    "body.rule.effect.type: must be one of partition",
  ],
  [
    "a rule without hosts",
    withInput(5, { body: { type: "net/rule", rule: { id: "r", from: [], to: ["*"], effect: { type: "partition" } } } }),
    "body.rule.from: must name at least one host or zone",
  ],
  [
    "an unknown zone",
    withInput(7, { body: { type: "topology/add-node", zone: "moon" } }),
    "branches[0].inputs[6].body.type: action rejected: zone/unknown moon",
  ],
  ["an input after the end", { recording: { ...head, inputs }, now: 50 }, "recording.inputs[5].at: is after the end"],
])("rejects %s and names the field", (_, value, problem) => {
  expect(problemOf(value)).toContain(problem)
})

it("rejects invalid or oversized JSON, and never throws for any value", async () => {
  expect(parseSaved("{")).toEqual({ ok: false, error: "is not JSON" })
  expect(parseSaved("[".repeat(100_000))).toEqual({ ok: false, error: "is not JSON" })
  expect(parseSaved(" ".repeat(50_000_001))).toMatchObject({ error: "more than 50000000 characters" })
  await fc.assert(
    fc.property(
      fc.anything({ withBigInt: true, withDate: true, withMap: true, withNullPrototype: true }),
      (value) => !readSaved(value).ok,
    ),
  )
})

it("either rejects a corrupted recording or replays it without error @medium", async () => {
  const paths = pathsOf(saved)
  const corruption = fc.record({
    path: fc.constantFrom(...paths),
    value: fc.oneof(fc.anything(), fc.integer(), fc.constantFrom(...inputs)),
  })
  await fc.assert(
    fc.property(corruption, ({ path, value }) => {
      const read = readSaved(replacedAt(saved, path, value))
      if (!read.ok) return
      const { now, branch, version, engine, seed, epochMicros, topology } = read.value
      const given = inputsOf(read.value, branch).filter(({ at }) => at <= now)
      expect(
        replay({ version, engine, seed, epochMicros, topology, inputs: given }, micros(Math.min(now, seconds(1)))),
      ).not.toHaveProperty("error")
    }),
    { numRuns: 300 },
  )
})

/** The path of every nested value. */
function pathsOf(value: unknown, path: readonly string[] = []): readonly (readonly string[])[] {
  const inner =
    typeof value === "object" && value !== null
      ? Object.entries(value).flatMap(([key, item]) => pathsOf(item, [...path, key]))
      : []
  return path.length === 0 ? inner : [path, ...inner]
}

/** A copy of `value` with `other` at the path. */
function replacedAt(value: unknown, [key, ...rest]: readonly string[], other: unknown): unknown {
  if (key === undefined) return other
  const changed = replacedAt((value as Record<string, unknown>)[key], rest, other)
  return Array.isArray(value) ? value.with(Number(key), changed) : { ...(value as object), [key]: changed }
}
