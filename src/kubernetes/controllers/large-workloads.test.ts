import { expect, it } from "vitest"
import { ControllerHarness } from "../../dev/testing/controllers.ts"
import { endpoints } from "./endpoints/endpoints.ts"
import { endpointSlice } from "./endpointslice/endpointslice.ts"
import { replicaSet } from "./replicaset/replicaset.ts"

const labels = { app: "web" }
const metadata = { name: "web", namespace: "default", uid: "web" }
const service = {
  kind: "Service",
  metadata,
  spec: { clusterIP: "10.96.0.9", selector: labels, ports: [{ port: 80, targetPort: 80 }] },
}
const set = {
  kind: "ReplicaSet",
  metadata,
  spec: { replicas: 200, selector: { matchLabels: labels }, template: { metadata: { labels } } },
}

/** A Pod that adds its name to `visited` when its status is read. */
function podOf(index: number, ready: string, visited: Set<string>) {
  const name = `web-${index}`
  const status = { podIPs: [{ ip: `10.244.1.${index}` }], conditions: [{ type: "Ready", status: ready }] }
  return {
    kind: "Pod",
    metadata: { name, namespace: "default", uid: name, labels, ownerReferences: [{ uid: "web", controller: true }] },
    spec: { nodeName: "node-1" },
    get status() {
      visited.add(name)
      return status
    },
  }
}

it.each([replicaSet, endpoints, endpointSlice])("$name reads only the Pod that changed among 200", (controller) => {
  const visited = new Set<string>()
  const harness = new ControllerHarness(controller)
  harness.put("nodes", { metadata: { name: "node-1" } })
  harness.put("services", service)
  harness.put("replicaSets", set)
  for (let index = 1; index <= 200; index++) harness.put("pods", podOf(index, "False", visited))
  const first = harness.reconcile("default/web")
  expect(visited.size).toBe(200)

  visited.clear()
  harness.put("pods", podOf(150, "True", visited))
  const second = harness.reconcile("default/web")
  expect(second.type).toBe("write")
  expect(second).not.toEqual(first)
  // The explanation of a change names up to five Pods.
  expect(visited).toContain("web-150")
  expect(visited.size).toBeLessThanOrEqual(6)
})
