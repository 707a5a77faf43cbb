// Which moments the answers compare, and how much they tell. The session is a test double, whose history ends at 300 s.
import { expect, test, vi } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { objectWith, storedCluster, writeBy, type StoredCluster } from "../../../dev/testing/stored-cluster.ts"
import { podAt, statusAt } from "../../../dev/testing/stored-history.ts"
import { storedWorld } from "../../fixtures/stored-world.ts"
import type { ChangesRequest } from "../../protocol/changes.ts"
import type { SessionState } from "../session-state.ts"
import { answerChanges } from "./answer.ts"

interface Session {
  /** The cluster up to 100 s, and after that. */
  readonly before?: StoredCluster
  readonly after?: StoredCluster
  readonly level?: string
  readonly run?: object
}

async function ask(request: ChangesRequest, { before, after, level = "Everything", run }: Session = {}) {
  const respond = vi.fn<(response: object) => void>()
  /** The times of the copies that were opened and closed again. */
  const moments: number[] = []
  const scratch = async (_: number, time: number) => {
    const at = time / seconds(1)
    const kernel = storedCluster(at, at <= 100 ? before : after)
    return storedWorld(kernel, () => void moments.push(at))
  }
  const state = {
    history: { branch: { id: 1, inputs: [] }, end: seconds(300), scratch },
    env: { respond },
    refuse: respond,
    policy: { level, can: { seeHistory: true, seeCauses: true } },
    knowledge: { shownObjects: new Map([["seen", true]]) },
    outbox: { printed: "printed line" },
    observed: { scenarioRuns: { viewIn: () => run } },
  }
  await answerChanges(state as unknown as SessionState, request)
  expect(respond).toHaveBeenCalledOnce()
  return { answer: respond.mock.lastCall?.[0], moments }
}

const list = { type: "changes/list", id: 7, from: seconds(100), to: seconds(200) } as const
const up = { objects: {} }
const diagnosis = { culprits: [{ type: "object", key: "a" }] }

test("moments outside the history are moved to its ends", async () => {
  expect((await ask({ ...list, from: seconds(-1), to: seconds(301) })).moments).toEqual([300, 0])
})

test.each([
  [100, 100, 0],
  [101, 1, 1],
  [1, 102, 2],
  [101, 102, 3],
])("of %d changes and %d statuses, %d are omitted", async (changes, statuses, omitted) => {
  const objects = Object.fromEntries(Array.from({ length: changes }, (_, i) => [i, objectWith("Pod")]))
  const journal = Array.from({ length: statuses }, (_, i) => podAt(150, `${i}`, "Ready"))
  const { answer } = await ask(list, { before: up, after: { objects, journal } })
  expect(answer).toMatchObject({
    changes: Array.from({ length: Math.min(100, changes) }, () => ({ verb: "created" })),
    statuses: Array.from({ length: Math.min(100, statuses) }, () => ({ after: "Ready" })),
    omitted,
  })
})

test.each([
  ["mentions that etcd was down at the first moment", { after: up }, true],
  ["mentions that etcd was down at the second moment", { before: up }, true],
  ["does not mention a running etcd", { before: up, after: up }, undefined],
  ["does not reveal that etcd was down at the level API", { level: "API" }, undefined],
])("a list %s", async (_, session, lacksObjects) => {
  const { answer } = await ask(list, session)
  expect(answer).toEqual({
    ...list,
    type: "changes/listed",
    actions: [],
    changes: [],
    statuses: [],
    omitted: 0,
    lacksObjects,
  })
})

test.each([
  ["Everything", 149],
  ["API", 179],
  ["Commands", 60],
])("at the level %s, the period starts at %d s, before the first failure that may be seen", async (level, from) => {
  const journal = [statusAt(150, "hosts/node-1", "Error"), podAt(180, "web", "Error")]
  expect((await ask({ ...list, from: undefined }, { level, after: { journal } })).answer).toMatchObject({
    from: seconds(from),
  })
})

test("at the level Commands, a list has only what commands have shown", async () => {
  const after = {
    objects: { seen: objectWith("Pod"), unseen: objectWith("Pod") },
    machines: { a: { files: { "/etc/a": "printed line", "/etc/b": "another line" } } },
  }
  const { answer } = await ask(list, { level: "Commands", before: { ...up, machines: { a: {} } }, after })
  expect(answer).toMatchObject({ changes: [{ key: "seen" }, { path: "/etc/a" }], omitted: 0 })
})

test.each(["changes/suspects", "changes/story"] as const)("%s is refused without a diagnosis", async (type) => {
  for (const session of [{}, { run: {} }])
    expect((await ask({ type, id: 7 }, session)).answer).toMatchObject({ why: { say: "knowledge/hidden" } })
})

const ended = { startedAt: seconds(70), endedAt: seconds(250) }

test.each([
  [89.999, 200, { ...ended, openedAt: seconds(200), diagnosis: { ...diagnosis, beganAt: seconds(90) } }],
  [69.999, 250, ended],
  [59.999, 300, {}],
])("a story compares %d s with %d s in the run %j", async (from, to, times) => {
  const run = { begunAt: seconds(60), diagnosis, ...times }
  const after = { objects: { a: objectWith("Pod") } }
  expect(await ask({ type: "changes/story", id: 7 }, { run, before: up, after })).toMatchObject({
    answer: { type: "changes/story", id: 7, causes: [{ key: "a", verb: "created" }] },
    moments: [300, to, from],
  })
})

test("the suspects are the objects that changed between the setup and the opening", async () => {
  const run = { ...ended, begunAt: seconds(60), openedAt: seconds(100), diagnosis }
  const writtenAt = (at: number) => objectWith("ConfigMap", { managedFields: [writeBy("helm", at)] })
  const before = { objects: { setup: writtenAt(80), change: writtenAt(90) } }
  const { answer } = await ask({ type: "changes/suspects", id: 7 }, { run, before, after: up })
  expect(answer).toMatchObject({ type: "changes/suspects", id: 7, objects: [{ key: "change" }] })
})
