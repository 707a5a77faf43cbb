import { describe, expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { Input } from "../../../core/sim/recording.ts"
import {
  bucketAt,
  failedRequest,
  machineAt,
  markAt,
  podAt,
  statusAt,
  storedKernel,
  type StoredFlow,
} from "../../../dev/testing/stored-history.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { JournalEntry } from "../../../world/cluster/journal/journal.ts"
import type { ScenarioRunView } from "../../../world/scenarios/view.ts"
import { storedWorld } from "../../fixtures/stored-world.ts"
import type { History } from "../../history/history.ts"
import type { DiagramRequest } from "../../protocol/diagram.ts"
import type { HistoryRange } from "../../protocol/history.ts"
import { viewHistory, viewTrafficHistory } from "./history-facts.ts"
import { HistoryFeed } from "./history-feed.ts"
import { viewHistoryPair, type BranchSource } from "./history-pair.ts"
import { historyOfTest } from "./test-history.ts"
import { userActions } from "./user-actions.ts"

const story = { type: "story" } as const
const zoom = { type: "zoom", interval: { from: 100, until: 150 } } as const
const last = (length: number) => ({ type: "last", seconds: length }) as const
const line = (text: string, stdin?: string) => ({ type: "terminal/line", line: text, run: text, stdin })
const inputAt = (at: number, body: object, number = 1) => ({ number, at: seconds(at), to: 0, body }) as Input
const deletion = line("kubectl delete pod a")
const runOf = (begunAt: number, startedAt: number) =>
  ({ begunAt: seconds(begunAt), startedAt: seconds(startedAt), steps: [] as readonly object[] }) as ScenarioRunView

function sourceOf(now: number, changedAt: number[] = [], more: Partial<BranchSource> = {}): BranchSource {
  const kernel = storedKernel(
    now,
    changedAt.map((at) => markAt(at, "pods/default/a", "restart")),
  )
  return { branch: 1, kernel, inputs: [], run: undefined, ...more }
}

// A story from 100 to 110 s has an axis of 15 s, with a margin of 1 s before it.
test.each<[string, BranchSource, HistoryRange, number, number]>([
  ["a zoom may end in the future", sourceOf(120), zoom, 100, 150],
  ["the last minute stands still for 10 s", sourceOf(209), last(60), 140, 210],
  ["the last minute then moves on", sourceOf(210), last(60), 150, 220],
  ["a long range moves by minutes, and starts no earlier than the cluster", sourceOf(200), last(900), 0, 240],
  ["a story leaves out the cluster's first minute", sourceOf(200, [30, 100, 110]), story, 99, 114],
  ["a story leaves out a scenario's setup", sourceOf(200, [80, 100, 110], { run: runOf(70, 90) }), story, 99, 114],
  [
    "a story continues through a scenario without a setup",
    sourceOf(200, [100, 110], { run: runOf(105, 105) }),
    story,
    99,
    114,
  ],
  ["a story starts at the user's action", sourceOf(200, [110], { inputs: [inputAt(100, deletion)] }), story, 99, 114],
  ["an unchanged cluster starts after its first minute", sourceOf(60), story, 60, 70],
  ["a cluster in its first minute starts at zero", sourceOf(30), story, 0, 40],
])("the axis of %s", (_, source, range, from, until) => {
  expect(viewHistory(source, range, {})).toMatchObject({ axis: { from, until } })
})

test("a cluster without a journal has only a history of requests and actions", () => {
  const kernel = storedKernel(150, undefined, { users: { buckets: [bucketAt(120, 3)] } })
  const source = sourceOf(150, [], { kernel, inputs: [inputAt(99, deletion), inputAt(100, deletion)] })
  expect(viewHistory(source, story, {})).toEqual({ type: "too large", nodesMax: 100 })
  expect(viewHistoryPair(source, { ...source, branch: 2 }, story, {}).type).toBe("too large")
  expect(viewTrafficHistory(kernel, source.inputs, zoom.interval)).toMatchObject({
    lanes: [],
    actions: [{ at: 100 }],
    traffic: [{ succeeded: 3 }],
  })
})

describe("the user's actions", () => {
  const actionsOf = (body: object) => userActions(storedKernel(10, []), [inputAt(5, body)])

  test.each([
    ["kubectl scale deploy/web --replicas=2", true],
    ["kubectl exec web -- kill 1", true],
    ["nginx -s stop", true],
    ["cd app && ./release", true],
    ["bash release.sh", true],
    ["kubectl get pods", false],
    ["kubectl logs stress", false],
  ])("include the command %j: %s", (text, isAction) => {
    const expected = isAction ? [{ at: 5, type: "command", text }] : []
    expect(actionsOf(line(text))).toEqual(expected)
    expect(actionsOf({ type: "terminal/type", text })).toEqual(expected)
  })

  test.each(["host/crash", "topology/remove-node", "traffic/stop"])("include the input %s", (type) => {
    expect(actionsOf({ type })).toMatchObject([{ at: 5, type: "input", kind: type }])
  })

  test("name the objects that the editor applied", () => {
    const manifest = ["{kind: Pod, metadata: {name: a}}", "{kind: List}", "{kind: Service, metadata: {name: b}}"].join(
      "\n---\n",
    )
    expect(actionsOf(line("kubectl apply -f -", manifest))).toMatchObject([
      { text: "kubectl apply -f - (Pod a, Service b)" },
    ])
  })
})

describe("two branches", () => {
  function pairOf(older: BranchSource, newer: BranchSource, range: HistoryRange) {
    const facts = viewHistoryPair(older, { ...newer, branch: 2 }, range, {})
    return facts.type === "kept" ? facts.pair : undefined
  }
  const early = sourceOf(200, [100, 110], { run: runOf(60, 70) })
  const late = sourceOf(300, [105, 115], { branch: 2, run: runOf(60, 75) })

  test("are aligned at the start of their scenario's clock, and the older one comes first", () => {
    const first = { branch: 1, origin: 70, axis: zoom.interval }
    const second = { branch: 2, origin: 75, axis: { from: 105, until: 155 } }
    expect(viewHistoryPair(early, late, zoom, {})).toMatchObject({
      axis: first.axis,
      history: first.axis,
      pair: [first, second],
    })
    expect(viewHistoryPair(late, early, zoom, {})).toMatchObject({
      axis: second.axis,
      history: second.axis,
      pair: [first, second],
    })
    expect(pairOf(early, late, story)?.[0].axis).toEqual({ from: 99, until: 114 })
    expect(pairOf(early, late, last(60))?.[0].axis).toEqual({ from: 230, until: 300 })
  })

  test("show an action of the later branch at its time on the scenario's clock", () => {
    const pair = pairOf(early, { ...late, inputs: [inputAt(90, deletion)] }, story)
    expect(pair?.map(({ axis }) => axis.from)).toEqual([84, 89])
  })

  test("are not shifted if each began its own scenario", () => {
    const second = pairOf(early, { ...late, run: runOf(65, 75) }, zoom)?.[1]
    expect(second?.axis).toEqual(zoom.interval)
    expect(second).not.toHaveProperty("origin")
  })

  test.each([
    ["is the older story while the newer branch catches up", sourceOf(102, [100]), 99, 114],
    ["grows to the end of the newer story", sourceOf(200, [100, 150]), 99, 156],
    ["grows with the present, in steps of 10 s", sourceOf(141, [100, 140]), 99, 150],
    [
      "starts before the newer branch's last action",
      sourceOf(200, [], { inputs: [inputAt(70, deletion), inputAt(80, deletion, 2)] }),
      79,
      114,
    ],
    [
      "ignores an action that has not been replayed yet",
      sourceOf(75, [], { inputs: [inputAt(80, deletion)] }),
      99,
      114,
    ],
    ["ignores an action of both branches", sourceOf(200, [], { inputs: [inputAt(50, deletion)] }), 99, 114],
  ])("have an axis that %s", (_, newer, from, until) => {
    const older = sourceOf(120, [100, 110], { inputs: [inputAt(50, deletion)] })
    expect(pairOf(older, newer, story)?.[0].axis).toEqual({ from, until })
  })

  test.each([
    ["fails only when it is repeated", true, 0, 1, 100],
    ["fails at the same time on the scenario's clock", true, 0, 1, 105],
    ["fails at another time", false, 0, 1, 101],
    ["fails on both", false, 1, 1, 100],
    ["succeeds on both", false, 0, 0, 100],
    ["is still running", false, 0, undefined, 100],
  ])("list a command that %s: %s", (_, isListed, olderExit, newerExit, repeatedAt) => {
    const ran = ({ run }: BranchSource, at: number, exit: number | undefined) => {
      const source = sourceOf(200, [], { run, inputs: [inputAt(at, deletion)] })
      if (exit !== undefined) source.kernel.outcomes.set(`end/${deletion.run}`, `exit code ${exit}`)
      return source
    }
    expect(pairOf(ran(early, 100, olderExit), ran(late, repeatedAt, newerExit), zoom)).toMatchObject([
      { failedCommands: [] },
      { failedCommands: isListed ? [{ at: repeatedAt, text: deletion.line }] : [] },
    ])
  })
})

test.each<[string, boolean, JournalEntry[], StoredFlow]>([
  ["nothing changed", false, [], { buckets: [bucketAt(120, 5)] }],
  ["only the test's own Pod changed", false, [podAt(120, "orrery-test-1", "Ready")], {}],
  [
    "only hidden namespaces changed",
    false,
    [statusAt(120, "pods/shop/b", "Error"), statusAt(120, "pods/kube-system/c", "Error")],
    {},
  ],
  ["a Pod changed", true, [podAt(120, "a", "Error"), podAt(120, "orrery-test-1", "Ready")], {}],
  ["a machine failed", true, [machineAt(120, "node-1", "off")], {}],
  ["a request failed", true, [], { failures: [failedRequest(120)] }],
])("a goal's test in which %s has a history: %s", (_, hasHistory, entries, users) => {
  const copy = storedKernel(150, [podAt(50, "a", "Ready"), ...entries], { users })
  const pods = historyOfTest(copy, seconds(100), { exclude: ["shop"] }, false)?.lanes.filter(
    ({ type }) => type === "pod",
  )
  expect(pods?.map(({ name }) => name)).toEqual(hasHistory ? ["a"] : undefined)
})

test.each<[string, boolean, number, Kernel, Partial<DiagramRequest>]>([
  ["nothing changes", true, 120, storedKernel(120, []), {}],
  ["time passes after its axis has ended", true, 160, storedKernel(170, []), {}],
  ["time passes the end of its axis", false, 120, storedKernel(170, []), {}],
  ["the journal grows", false, 160, storedKernel(160, [podAt(160, "a", "Ready")]), {}],
  [
    "a request times out",
    false,
    160,
    storedKernel(160, [], { users: { failures: [failedRequest(149, 160, "timeout")] } }),
    {},
  ],
  ["the range changes", false, 160, storedKernel(160, []), { historyRange: story }],
  ["causes become hidden", false, 160, storedKernel(160, []), { withoutCauses: true }],
])("the feed reuses a history when %s: %s", async (_, isReused, firstAt, next, change) => {
  const feed = new HistoryFeed()
  const view = (kernel: Kernel, more = {}) =>
    feed.view(
      { local: { kernel } } as History,
      { historyRange: zoom, ...more } as DiagramRequest,
      () => undefined,
      () => Promise.resolve(),
    )
  const first = await view(storedKernel(firstAt, []))
  expect((await view(next, change)) === first).toBe(isReused)
})

describe("the feed of a session", () => {
  /** Branch 1 is open and ends at 140 s. Branch 2 ends at 130 s. */
  function open(kernel: Kernel) {
    const feed = new HistoryFeed()
    const copies: string[] = []
    const branches = [140, 130].map((end, i) => ({ id: i + 1, end: seconds(end), inputs: [] }))
    const history = {
      branches,
      branch: branches[0],
      now: kernel.now,
      end: seconds(140),
      local: { kernel },
      lastCheckpointAt: (_: unknown, at: number) => at,
      async scratch(id: number, at: number) {
        copies.push(`${id} at ${at / seconds(1)}`)
        return storedWorld(storedKernel(at / seconds(1), []))
      },
    } as unknown as History
    const view = (otherBranch?: number, run?: ScenarioRunView) =>
      feed.view(
        history,
        { historyRange: zoom, otherBranch } as DiagramRequest,
        () => run,
        () => Promise.resolve(),
      )
    return { view, copies, branches }
  }
  const endingAt = (until: number) => ({ history: { until } })

  test.each([
    ["needs no copy in the present", storedKernel(140, []), undefined, endingAt(140), []],
    ["still reaches the branch's end after a rewind", storedKernel(110, []), undefined, endingAt(140), ["1 at 140"]],
    ["shows another branch up to its end", storedKernel(140, []), 2, { pair: [140, 130].map(endingAt) }, ["2 at 130"]],
    ["does not compare a branch with itself", storedKernel(140, []), 1, endingAt(140), []],
    ["copies no cluster without a journal", storedKernel(110, undefined), 2, { type: "too large" }, []],
  ])("%s", async (_, kernel, other, facts, copied) => {
    const { view, copies } = open(kernel)
    expect([await view(other), await view(other)]).toMatchObject([facts, facts])
    expect(copies).toEqual(copied)
  })

  test("follows the other branch when it grows, and drops it when the comparison ends", async () => {
    const { view, branches } = open(storedKernel(140, []))
    await view(2)
    branches[1] = { id: 2, end: seconds(135), inputs: [] }
    expect(await view(2)).toMatchObject({ pair: [140, 135].map(endingAt) })
    expect(await view()).not.toHaveProperty("pair")
  })

  test("computes the history again once the learner has given a diagnosis", async () => {
    const { view } = open(storedKernel(140, []))
    const run = runOf(60, 70)
    expect(await view(undefined, run)).not.toBe(await view(undefined, { ...run, diagnosed: true }))
  })
})
