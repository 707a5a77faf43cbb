import * as fc from "fast-check"
import { describe, expect, it } from "vitest"
import type { ApiObject, List } from "../../core/api/meta.ts"
import { minutes, seconds, type Micros } from "../../core/base/time.ts"
import { FollowerWorld, leasesPath } from "../../dev/testing/follower.ts"

interface Write {
  readonly type: "put" | "delete"
  readonly name: string
}

/**
 * One step of a test run. "cut" partitions the informer from the API server, and "heal" ends the partition. An "outage"
 * makes writes during a partition, which may last longer than the server keeps its watch history.
 */
type Step =
  | Write
  | { readonly type: "outage"; readonly writes: readonly Write[] }
  | { readonly type: "kill" | "kill etcd" | "hang" | "resume" | "cut" | "cut one way" | "heal" }
  | { readonly type: "wait"; readonly micros: number }

const names = fc.constantFrom("a", "b", "c")
const writes = fc.record({ type: fc.constantFrom("put" as const, "put" as const, "delete" as const), name: names })
const steps = fc.array(
  fc.oneof(
    { weight: 8, arbitrary: writes },
    {
      weight: 1,
      arbitrary: fc.record({
        type: fc.constant("outage" as const),
        writes: fc.array(writes, { minLength: 1, maxLength: 12 }),
      }),
    },
    {
      weight: 3,
      arbitrary: fc.record({
        type: fc.constantFrom(
          "kill" as const,
          "kill etcd" as const,
          "hang" as const,
          "resume" as const,
          "cut" as const,
          "cut one way" as const,
          "heal" as const,
        ),
      }),
    },
    {
      weight: 4,
      arbitrary: fc.record({
        type: fc.constant("wait" as const),
        micros: fc.oneof(fc.integer({ min: 1, max: 3_000 }), fc.integer({ min: 3_000, max: 60_000_000 })),
      }),
    },
  ),
  { maxLength: 30 },
)

/** The default server, or one with a short history, where changes leave the watch cache and etcd within seconds. */
const configs = fc.constantFrom(
  {},
  { historyMicros: 1_000_000, historyMin: 2, historyMax: 4, bookmarkMicros: 10_000_000, compactionMicros: 15_000_000 },
)

function runStep(follower: FollowerWorld, step: Step, n: number): void {
  if (step.type === "outage") {
    follower.partition(false)
    for (const [i, write] of step.writes.entries()) {
      runStep(follower, write, n * 100 + i)
      follower.run(seconds(1))
    }
    follower.run(seconds(60))
    return follower.heal()
  }
  if (step.type === "wait") return follower.run(step.micros as Micros)
  if (step.type === "delete") return void follower.send({ method: "DELETE", path: `${leasesPath}/${step.name}` })
  if (step.type === "put")
    return void follower.send({
      method: "PUT",
      path: `${leasesPath}/${step.name}`,
      body: {
        apiVersion: "coordination.k8s.io/v1",
        kind: "Lease",
        metadata: { name: step.name, namespace: "default", labels: { n: String(n) } },
      },
    })
  if (step.type === "kill") return follower.fault("process/kill", "kube-apiserver")
  if (step.type === "kill etcd") return follower.fault("process/kill", "etcd")
  if (step.type === "cut" || step.type === "cut one way") return follower.partition(step.type === "cut one way")
  if (step.type === "heal") return follower.heal()
  follower.fault(step.type === "hang" ? "process/hang" : "process/resume", "kube-apiserver")
}

const revisionOf = (object: ApiObject | undefined): string =>
  object ? `${object.metadata.uid}@${object.metadata.resourceVersion}` : "absent"

describe("an informer", () => {
  it("converges to the server's state through an unbroken sequence of changes, under any faults @slow", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 2 ** 31 - 1 }), configs, steps, (seed, config, list) => {
        const follower = new FollowerWorld({ seed, config })
        list.forEach((step, n) => runStep(follower, step, n))
        follower.heal()
        follower.fault("process/resume", "kube-apiserver")
        follower.run(minutes(2))
        const { items } = follower.object({ method: "GET", path: leasesPath }) as unknown as List<ApiObject>
        follower.run(seconds(1))
        const held = new Map<string, ApiObject>()
        for (const { key, before, object } of follower.state.changes.values()) {
          // Each change's `before` must be the object that the previous change produced, which shows that no change was
          // lost or duplicated.
          expect(revisionOf(before)).toBe(revisionOf(held.get(key)))
          expect(revisionOf(object)).not.toBe(revisionOf(before))
          if (object && before && before.metadata.uid === object.metadata.uid)
            expect(Number(object.metadata.resourceVersion)).toBeGreaterThan(Number(before.metadata.resourceVersion))
          if (object) held.set(key, object)
          else held.delete(key)
        }
        const onServer = items
          .map(({ metadata }) => `${metadata.name} ${metadata.uid}@${metadata.resourceVersion}`)
          .toSorted()
        const inCache = follower.state.leases.cache
          .values()
          .map((object) => `${object.metadata.name} ${revisionOf(object)}`)
          .toSorted()
        expect(inCache).toEqual(onServer)
        expect([...held.values()].map((object) => `${object.metadata.name} ${revisionOf(object)}`).toSorted()).toEqual(
          onServer,
        )
        expect(follower.state.leases.synced).toBe(true)
      }),
      { numRuns: 100 },
    )
  })
})
