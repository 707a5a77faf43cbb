import { expect, test } from "vitest"
import { viewNode } from "./node-view.ts"

const node = {
  metadata: { name: "node-1" },
  status: { conditions: [{ type: "Ready", status: "True", lastHeartbeatTime: "1970-01-01T00:00:20Z" }] },
}
const lease = (renewTime: string) => ({ spec: { renewTime } })

test("a node's last heartbeat is the later of its status update and its Lease renewal", () => {
  const views = [undefined, lease("1970-01-01T00:00:19.500000Z"), lease("1970-01-01T00:00:25.500000Z")].map((each) =>
    viewNode(node, each, 0),
  )
  expect(views.map(({ lastHeartbeatAt, renewedAt }) => [lastHeartbeatAt, renewedAt])).toEqual([
    [20_000_000, undefined],
    [20_000_000, 19_500_000],
    [25_500_000, 25_500_000],
  ])
  expect(viewNode({ metadata: { name: "node-1" } }, undefined, 0).lastHeartbeatAt).toBeUndefined()
})

test("a node's custom labels leave out those of Kubernetes", () => {
  const labels = { "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "a", disk: "fast" }
  expect(viewNode({ metadata: { name: "node-1", labels } }, undefined, 0).customLabels).toEqual(["disk=fast"])
})
