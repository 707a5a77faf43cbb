import { expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { ObjectTracker } from "../object-changes.ts"
import { describeObject } from "./graph.ts"
import { withMeantWorkloads } from "./meant-workload.ts"
import { ObjectIndex } from "./object-index.ts"

const deployment = (name: string, labels: JsonObject): [string, JsonObject] => [
  `deployments/default/${name}`,
  {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name, namespace: "default", uid: name },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers: [{ name }] } } },
    status: {},
  },
]

test.each([
  ["whose template it selects", "front", { app: "shop" }, "deployments/default/shop"],
  ["that has its name", "shop", { tier: "web" }, "deployments/default/shop"],
  ["whose labels it misspells", "front", { app: "shpo" }, "deployments/default/shop"],
  ["of its own, if it is like none", "queue", { component: "broker" }, "services/default/queue"],
])("a Service without Pods has the workload %s", (_, name, selector, expected) => {
  const service = { apiVersion: "v1", kind: "Service", metadata: { name, namespace: "default" }, spec: { selector } }
  const all = new Map([
    [`services/default/${name}`, service],
    deployment("db", { app: "postgres" }),
    deployment("shop", { app: "shop" }),
  ])
  const index = new ObjectIndex(all)
  const objects = [...all.keys()].map((key) => describeObject(key, new ObjectTracker(0), index)!.object)
  expect(withMeantWorkloads(objects, index)[0]?.workload).toBe(expected)
})
