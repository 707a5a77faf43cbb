import { describe, expect, it } from "vitest"
import { bodyOf, ControllerHarness } from "../../../dev/testing/controllers.ts"
import { ClusterScript } from "../../../dev/testing/transcript.ts"
import { nodeLifecycle } from "./node-lifecycle.ts"

/** Shows only Pod readiness, its Events, and evictions. */
const hide =
  / namespaces|csinodes|leases|nodes|services|serviceaccounts|configmaps|events (?!NodeNotReady: Node is|TaintManager)|\/binding/

function podOn(node: string): ClusterScript {
  const script = new ClusterScript({}, { hide })
  script.execute(`
    run 20s
    POST /api/v1/namespaces/default/pods ${JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "web" }, spec: { nodeName: node, containers: [{ name: "web", image: "nginx" }] } })}
    run 20s
  `)
  return script
}

const node = (ready: string): object => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name: "node-2", uid: "n" },
  status: { conditions: [{ type: "Ready", status: ready }] },
})
const pod = (name: string, ready: string): object => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name, namespace: "default", uid: name, resourceVersion: "7" },
  spec: { nodeName: "node-2" },
  status: { conditions: ready === "" ? [] : [{ type: "Ready", status: ready, reason: "Kept" }] },
})

describe("the Pods of a node that becomes Unknown", () => {
  it("are marked as not ready, and become ready again when the kubelet resumes @medium", () => {
    expect(podOn("node-2").execute("hang node-2\nrun 60s\nresume node-2\nrun 30s")).toMatchInlineSnapshot(`
      "  83.4  node-controller    update pods/status web: Ready False
        83.4  node-controller    create events NodeNotReady: Node is not ready
       102.2  kubelet:node-2     patch pods/status web: Ready True
       113.4  node-controller    create events TaintManagerEviction: Cancelling deletion of Pod default/web"
    `)
  })

  it("become ready again after a network partition heals, and their eviction is cancelled @medium", () => {
    expect(podOn("node-2").execute("cut node-2\nrun 60s\nheal node-2\nrun 30s")).toMatchInlineSnapshot(`
      "  83.4  node-controller    update pods/status web: Ready False
        83.4  node-controller    create events NodeNotReady: Node is not ready
       112.2  kubelet:node-2     patch pods/status web: Ready True
       113.4  node-controller    create events TaintManagerEviction: Cancelling deletion of Pod default/web"
    `)
  })

  it("are updated one at a time, except those that are not ready or have no Ready condition", () => {
    const harness = new ControllerHarness(nodeLifecycle)
    for (const each of [pod("a", "True"), pod("b", "False"), pod("c", ""), pod("d", "True")]) harness.put("pods", each)
    harness.put("nodes", node("Unknown"))
    const [, key = ""] = harness.wakes({
      key: "node-2",
      object: node("Unknown") as never,
      before: node("True") as never,
    })
    expect(bodyOf(harness.reconcile(key))).toMatchObject({
      metadata: { name: "a", resourceVersion: "7" },
      status: { conditions: [{ type: "Ready", status: "False", reason: "Kept" }] },
    })
    harness.put("pods", pod("a", "False"))
    expect(bodyOf(harness.reconcile(key))).toMatchObject({ metadata: { name: "d" } })
    harness.put("pods", pod("d", "False"))
    expect(harness.reconcile(key)).toMatchObject({ type: "settled" })
  })

  it("are left to the kubelet if it reported NotReady itself", () => {
    const harness = new ControllerHarness(nodeLifecycle)
    expect(harness.wakes({ key: "node-2", object: node("False") as never, before: node("True") as never })).toEqual([
      "node-2",
    ])
    expect(harness.wakes({ key: "node-2", object: node("Unknown") as never, before: node("False") as never })).toEqual([
      "node-2",
    ])
  })

  it("are also marked as not ready by a controller that starts later", () => {
    const harness = new ControllerHarness(nodeLifecycle)
    harness.put("nodes", node("Unknown"))
    harness.put("pods", pod("a", "True"))
    const [key = ""] = harness.wakes({
      source: "pods",
      key: "default/a",
      object: pod("a", "True") as never,
      before: undefined,
    })
    expect(bodyOf(harness.reconcile(key))).toMatchObject({
      metadata: { name: "a" },
      status: { conditions: [{ type: "Ready", status: "False" }] },
    })
    harness.put("nodes", node("True"))
    expect(
      harness.wakes({ source: "pods", key: "default/a", object: pod("a", "True") as never, before: undefined }),
    ).toEqual([])
    expect(harness.reconcile(key)).toMatchObject({ type: "settled" })
  })
})
