import { describe, expect, it, test } from "vitest"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { PodTranscript } from "../../../dev/testing/pod-transcript.ts"
import { ClusterScript } from "../../../dev/testing/transcript.ts"
import { whyRefused } from "./pod-admission.ts"

const node = {
  apiVersion: "v1",
  kind: "Node",
  metadata: { name: "node-1", labels: { disk: "ssd" } },
  spec: { taints: [{ key: "gone", effect: "NoExecute" }] },
  status: { allocatable: { cpu: "2", memory: "1Gi", pods: "3" } },
} as unknown as Node
const pod = (requests: Readonly<Record<string, string>> = {}, spec: object = {}): Pod =>
  ({
    metadata: { name: "web" },
    status: {},
    spec: {
      tolerations: [{ operator: "Exists" }],
      containers: [{ name: "c", image: "nginx", resources: { requests } }],
      ...spec,
    },
  }) as unknown as Pod

describe("kubelet admission of a bound Pod", () => {
  const short = (resource: string, requested: number, used: number, capacity: number): string =>
    `OutOf${resource}: Node didn't have enough resource: ${resource}, requested: ${requested}, used: ${used}, capacity: ${capacity}`
  test.each<readonly [string, Pod, readonly Pod[], string | undefined]>([
    ["admits a Pod that fits", pod({ cpu: "1" }), [pod({ cpu: "1" })], undefined],
    [
      "rejects it for insufficient CPU",
      pod({ cpu: "1500m", memory: "9Gi" }),
      [pod({ cpu: "600m" })],
      short("cpu", 1500, 600, 2000),
    ],
    [
      "rejects it for insufficient memory",
      pod({ memory: "1Gi" }),
      [pod({ memory: "1Mi" })],
      short("memory", 2 ** 30, 2 ** 20, 2 ** 30),
    ],
    ["rejects it at the node's Pod limit", pod(), [pod(), pod(), pod()], short("pods", 1, 3, 3)],
    ["ignores cluster-level extended resources", pod({ "example.com/dongle": "1" }), [], undefined],
    ["admits a critical Pod regardless of its requests", pod({ cpu: "9" }, { priority: 2_000_000_000 }), [], undefined],
    [
      "rejects it for its nodeSelector",
      pod({}, { nodeSelector: { disk: "hdd" } }),
      [],
      "NodeAffinity: Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector",
    ],
    [
      "rejects it for an untolerated NoExecute taint",
      pod({}, { tolerations: [] }),
      [],
      "TaintToleration: Predicate TaintToleration failed: node(s) had taints that the pod didn't tolerate",
    ],
  ])("%s", (_when, candidate, others, expected) => {
    const refusal = whyRefused(candidate, others, node)
    expect(refusal && `${refusal.reason}: ${refusal.message}`).toBe(expected)
  })
})

it("a rejected Pod gets an Event and the phase Failed, and can be deleted", () => {
  const script = new ClusterScript({ nodes: 1, without: ["scheduler"] })
  script.execute("run 12s")
  const transcript = new PodTranscript(script)
  const path = "/api/v1/namespaces/default/pods"
  const body = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "big" },
    spec: {
      nodeName: "node-1",
      containers: [{ name: "c", image: "nginx:1.27", resources: { requests: { cpu: "100" } } }],
    },
  }
  expect(transcript.execute(`POST ${path} ${JSON.stringify(body)}\nrun 2s\nDELETE ${path}/big\nrun 3s`))
    .toMatchInlineSnapshot(`
    "  12.05  big is created
      12.05  big OutOfcpu: Node didn't have enough resource: cpu, requested: 100000, used: 0, capacity: 4000
      12.05  big: phase Failed
      14.05  big: grace 0
      14.05  big is gone"
  `)
  expect(script.object("pods/default/big")).toBeUndefined()
})
