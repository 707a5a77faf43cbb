// Each answer is compared with that of a new world that ran straight to the same time.
import { describe, expect, it, vi } from "vitest"
import { micros, seconds, type Micros } from "../../core/base/time.ts"
import { actorId } from "../../core/sim/types.ts"
import type { Explanation, Question } from "../../teaching/why/contract.ts"
import { epochMicros } from "../../world/cluster/epoch.ts"
import { laptopOf } from "../../world/cluster/hosts.ts"
import { defaultTopology, type Topology } from "../../world/cluster/topology.ts"
import { openHistory } from "../fixtures/history.ts"
import { ObservedHistory } from "../session/observed-history.ts"
import type { History } from "./history.ts"
import type { WorldSnapshot } from "./world-snapshot.ts"

const topology: Topology = { ...defaultTopology, nodes: 1, etcdTopology: "external" }
const start = seconds(40)
const create = (name: string): string => `kubectl create deployment ${name} --image=nginx:1.27 --replicas=2`

/** A world at time 0, with the branches of `from`. */
const open = async (from?: History): Promise<ObservedHistory> =>
  new ObservedHistory(await openHistory(topology, 1, from?.saved(), from?.branch.id), () => Promise.resolve())

/** Gives each command ten seconds. */
async function run(world: ObservedHistory, ...lines: readonly string[]): Promise<ObservedHistory> {
  await world.runTo(micros(Math.max(start, world.history.now)))
  for (const line of lines) {
    const { now } = world.history
    world.input(actorId(laptopOf(topology), 1), { type: "terminal/line", run: String(now), line })
    await world.runTo(micros(now + seconds(10)))
  }
  return world
}

/** A question for each line of the event log and each object in it, on all branches and at all times, latest first. */
function questionsOf(world: ObservedHistory): readonly Question[] {
  const lines = world.history.branches
    .flatMap((branch) => world.eventLogOf(branch).lines)
    .filter(({ at }) => at > start)
  const keys = [...new Set(lines.map(({ subject }) => subject))].filter((key) => key.includes("/default/"))
  return [
    ...lines.map(({ event, at, revision }): Question => ({ type: "event", event, at, ...(revision && { revision }) })),
    ...keys.map((key): Question => ({ type: "object", key })),
  ].toReversed()
}

async function answersOf(world: ObservedHistory, questions: readonly Question[]): Promise<(Explanation | undefined)[]> {
  const answers: (Explanation | undefined)[] = []
  for (const question of questions) answers.push(await world.causalQuery.explain(question))
  return answers
}

/** Checks all answers, and returns how many replays they took. `fresh` must not be ahead of `world`. */
async function checkAnswers(world: ObservedHistory, fresh?: ObservedHistory): Promise<number> {
  const oracle = fresh ?? (await open(world.history))
  await oracle.runTo(world.history.now)
  const questions = questionsOf(world)
  const expected = await answersOf(oracle, questions)
  expect(expected.some((answer) => answer !== undefined)).toBe(true)
  const scratch = vi.spyOn(world.history, "scratch").mockClear()
  expect(await answersOf(world, questions), `at ${world.history.now}`).toEqual(expected)
  return scratch.mock.calls.length
}

async function reload(world: ObservedHistory): Promise<ObservedHistory> {
  const reloaded = await open(world.history)
  await reloaded.restore(world.snapshot({ topology, epochMicros }) as WorldSnapshot)
  return reloaded
}

const withReplacedPods = async (): Promise<ObservedHistory> =>
  run(await open(), create("web"), "kubectl delete pods --all", "kubectl set image deployment/web nginx=nginx:1.28")

it("answers without a replay after a rewind, even to between a write and its response @slow", async () => {
  const world = await withReplacedPods()
  const fresh = await open(world.history)
  const writes = world.eventFeed.eventLog.lines.filter(({ at, revision }) => at > start && revision)
  const times = [...new Set(writes.map(({ at }) => at))].filter((_, i) => i % 3 === 0)
  expect(times.length).toBeGreaterThan(5)
  for (const [i, at] of times.entries()) {
    await world.history.seek(at)
    expect(await checkAnswers(world, fresh)).toBe(0)
    await world.runTo(times[i + 1] ?? world.history.end)
    expect(await checkAnswers(world, fresh)).toBe(0)
  }
})

it("keeps branches apart, although they use the same revisions and event IDs @medium", async () => {
  const world = await withReplacedPods()
  await world.history.seek(seconds(50))
  await run(world, "kubectl scale deployment web --replicas=3", create("other"))
  expect(await checkAnswers(world)).toBe(0)
  for (const branch of [1, 2]) {
    await world.history.seek(seconds(65), branch)
    expect(await checkAnswers(world)).toBe(0)
  }
  await world.remove(1)
  expect(await checkAnswers(world)).toBe(0)
})

it("replays the past once after a reload @slow", async () => {
  const world = await run(await reload(await withReplacedPods()), "kubectl scale deployment web --replicas=1")
  expect(await checkAnswers(world)).toBe(1)
  await world.history.seek(seconds(55))
  expect(await checkAnswers(world)).toBe(0)
})

describe.each(["", "--bump-revision 1000000 --mark-compacted"])("around a restore of etcd %s @slow", (flags) => {
  const pki = "/etc/kubernetes/pki/etcd"
  const lines = [
    create("web"),
    `ssh etcd-1 etcdctl --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key snapshot save s.db`,
    create("undone"),
    "ssh etcd-1 'systemctl stop etcd; rm -r /var/lib/etcd'",
    `ssh etcd-1 'etcdutl snapshot restore s.db --data-dir /var/lib/etcd ${flags}; systemctl start etcd'`,
    create("later"),
  ]
  const [before, whileDown, after]: readonly [Micros, Micros, Micros] = [seconds(68), seconds(75), seconds(98)]

  it("gives the same answers before it, while etcd is down, and after playing on from either", async () => {
    const world = await run(await open(), ...lines)
    expect(world.history.local.recordWrites().ledger.restores).toHaveLength(1)
    const [early, late] = [await open(world.history), await open(world.history)]
    await world.history.seek(after)
    expect(await checkAnswers(world, late)).toBe(0)
    for (const at of [before, whileDown]) {
      await world.history.seek(at)
      await checkAnswers(world, early)
      expect(await checkAnswers(world, early)).toBe(0)
      await world.runTo(after)
      await checkAnswers(world, late)
    }
  })
})
