import { expect, test } from "vitest"
import { lastErrorIn } from "../rules/pod/logs.ts"
import { withoutSuperseded } from "./pods.ts"

const ownedBy = (name: string) => ({ ownerReferences: [{ name, controller: true }] })
const pod = (name: string, set: string, ready: string) => ({
  metadata: { name, namespace: "shop", ...ownedBy(set) },
  status: { phase: "Running", podIP: "10.244.1.2", conditions: [{ type: "Ready", status: ready }] },
})

/** It has a ReplicaSet named DEPLOYMENT-REVISION for every key. */
const snapshot = {
  object(key: string) {
    const [, deployment = "", revision] = /(\w+)-(\d+)$/.exec(key) ?? []
    return { metadata: { ...ownedBy(deployment), annotations: { "deployment.kubernetes.io/revision": revision } } }
  },
}

test("a Pod that does not serve is left out once its Deployment has a Pod of a later revision", () => {
  const pods = [
    pod("new", "web-10", "False"),
    pod("broken", "web-9", "False"),
    pod("serving", "web-8", "True"),
    pod("other", "api-1", "False"),
  ]
  const kept = withoutSuperseded(pods as never, snapshot as never)
  expect(kept.map(({ metadata }) => metadata.name)).toEqual(["new", "serving", "other"])
})

test("the last error of a log comes before its stack trace", () => {
  expect(lastErrorIn(["error: retrying", "panic: no database", "  main.go:12"])).toBe("panic: no database")
  expect(lastErrorIn(["listening"])).toBeUndefined()
})
