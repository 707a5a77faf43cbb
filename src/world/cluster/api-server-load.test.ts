import { describe, expect, it } from "vitest"
import { Laptop } from "../../dev/testing/laptop.ts"

/** The API server has about ten seconds of lists to work through. */
function withBacklog(): Laptop {
  const laptop = new Laptop()
  const edit = '.spec.containers[0].env = [{"name": "ORRERY_LIST_WEIGHT", "value": "1000"}]'
  laptop.exec(`yq -i '${edit}' /etc/kubernetes/manifests/kube-apiserver.yaml`, 90, undefined, "control-plane")
  laptop.exec("for i in $(seq 20); do kubectl get --raw /api/v1/pods > /dev/null & done", 1)
  return laptop
}

describe("an API server that is behind", () => {
  it("times out a request whose deadline passed before it reached the queue @medium", () => {
    expect(withBacklog().exec("kubectl get --raw '/api/v1/namespaces/default?timeout=1us'")).toContain(
      "request did not complete within the allotted timeout",
    )
  })

  it("goes on with its queue after its machine was frozen @medium", () => {
    const laptop = withBacklog()
    const run = laptop.enter("for i in $(seq 30); do kubectl get --raw /livez & done; wait")
    for (let i = 0; i < 25; i++) {
      laptop.run(0.1)
      laptop.machine("control-plane", { type: "host/hang" })
      laptop.run(1)
      laptop.machine("control-plane", { type: "host/resume" })
    }
    laptop.run(10)
    expect(laptop.output(run).match(/ok/g)).toHaveLength(30)
  })
})
