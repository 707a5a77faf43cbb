import * as fc from "fast-check"
import { describe, expect, it } from "vitest"
import type { ApiObject } from "../../core/api/meta.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { minutes, seconds, type Micros } from "../../core/base/time.ts"
import { deployments, Lab, nginx } from "../../dev/testing/lab.ts"
import { caseCount } from "../../dev/testing/case-count.ts"

const collection = "/api/v1/namespaces/default/configmaps"
const note = (name: string): JsonObject => ({ apiVersion: "v1", kind: "ConfigMap", metadata: { name }, data: { name } })

const uidOf = ({ metadata }: ApiObject): string => `${metadata.name} ${metadata.uid}`
const notesIn = (lab: Lab): readonly string[] => (lab.all("ConfigMap") as ApiObject[]).map(uidOf)
const nodesReady = (lab: Lab): readonly boolean[] =>
  (lab.all("Node") as { status: { conditions: { type: string; status: string }[] } }[]).map(({ status }) =>
    status.conditions.some(({ type, status: value }) => type === "Ready" && value === "True"),
  )

const outage = fc.record({
  seed: fc.integer({ min: 1, max: 10_000 }),
  controlPlanes: fc.integer({ min: 1, max: 2 }),
  /** The time from the first of up to sixty writes until etcd fails, in microseconds. */
  after: fc.noBias(fc.integer({ min: 20_000, max: 130_000 })),
  deed: fc.constantFrom("host/crash", "host/restart", "process/kill"),
})

describe("an etcd failure under load @slow", () => {
  it("loses no acknowledged write, whichever API server acknowledged it", async () => {
    await fc.assert(
      fc.property(outage, ({ seed, controlPlanes, after, deed: fault }) => {
        const lab = new Lab(seed, { controlPlanes, nodes: 2 })
        lab.request("POST", deployments, nginx())
        const startedAt = lab.world.now
        for (let i = 0; i < 60; i++) {
          // One write every two milliseconds keeps the disk in back-to-back fsyncs.
          lab.runUntil((startedAt + Math.min(after, 2_000 * i)) as Micros)
          if (2_000 * i < after) lab.request("POST", collection, note(`note-${i}`), 1 + (i % controlPlanes))
        }
        lab.runUntil((startedAt + after) as Micros)
        lab.fault(1, fault, "etcd")
        lab.run(seconds(10))
        if (fault === "host/crash") lab.fault(1, "host/restart")
        lab.run(minutes(3))
        const acknowledged = Array.from({ length: controlPlanes }, (_, i) => lab.responses(i + 1))
          .flat()
          .filter(({ status, body }) => status === 201 && (body as JsonObject)["kind"] === "ConfigMap")
        expect(notesIn(lab)).toEqual(expect.arrayContaining(acknowledged.map(({ body }) => uidOf(body as ApiObject))))
        expect(nodesReady(lab)).toEqual(Array.from({ length: controlPlanes + 2 }, () => true))
        // If the Deployment reached etcd it must converge, whether or not it was acknowledged.
        const desired = lab
          .all("Deployment")
          .some(({ metadata }) => (metadata as { namespace: string }).namespace === "default")
          ? 3
          : 0
        expect(lab.pods().map(({ ready }) => ready)).toEqual(Array.from({ length: desired }, () => true))
      }),
      { numRuns: caseCount(16) },
    )
  })
})

describe("five minutes without an API server", () => {
  it("leave running Pods unaffected, and everything converges afterwards @medium", () => {
    const lab = new Lab(1, { nodes: 3 })
    lab.request("POST", deployments, nginx())
    lab.run(seconds(30))
    const before = lab.pods()
    lab.request("PATCH", `${deployments}/web`, { spec: { replicas: 5 } })
    lab.run(seconds(0.02))
    lab.fault(1, "process/stop", "kube-apiserver")
    lab.run(minutes(1))
    lab.fault(4, "host/restart")
    lab.run(minutes(4))
    expect(lab.process(1, "kube-apiserver")).toBeUndefined()
    expect(before.map(({ ready }) => ready)).toEqual([true, true, true])
    lab.fault(1, "process/start", "kube-apiserver")
    lab.run(minutes(3))
    expect(nodesReady(lab)).toEqual([true, true, true, true])
    expect(lab.pods().map(({ ready }) => ready)).toEqual([true, true, true, true, true])
    expect(
      lab.all("ReplicaSet").filter(({ metadata }) => (metadata as { namespace?: string }).namespace === "default"),
    ).toHaveLength(1)
    for (const component of ["kube-controller-manager", "kube-scheduler"])
      expect((lab.process(1, component)?.state as { leads?: boolean } | undefined)?.leads).toBe(true)
  })
})
