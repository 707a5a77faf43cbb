import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { boot } from "../../cluster/headless-cluster.ts"
import { defaultTopology } from "../../cluster/topology.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import { missingObject, nothingSelected } from "./near-misses.ts"

const cluster = boot({ ...defaultTopology, nodes: 1 })
cluster.command("kubectl create namespace shop; kubectl -n shop create role old --verb=get --resource=pods")
cluster.run(seconds(2))
const startedAt = cluster.now
cluster.command(`kubectl -n shop create configmap far
  kubectl create secret generic settings
  kubectl create configmap bannner; kubectl create configmap web-1
  kubectl -n shop run api --image=nginx:1.27 --labels=app=api
  kubectl run web --image=nginx:1.27
  kubectl create deployment idle --image=nginx:1.27 --replicas=0`)
const ctx = { reader: cluster.reader, startedAt } as EvalContext

test.each([
  ["ConfigMap", "far", "metadata.namespace: shop"],
  ["ConfigMap", "settings", "kind: Secret"],
  ["ConfigMap", "banner", "metadata.name: bannner"],
  ["ConfigMap", "web-2", "metadata.name: `bannner` and `web-1`"],
  ["Deployment", "web", "kind: Pod"],
  ["Service", "web", undefined],
  ["Role", "old", undefined],
])("in place of %s %s, the learner may have made %s", (kind, name, expected) => {
  const { claims: [missing, closest] = [], details } = missingObject(ctx, kind, name, "default")
  expect([missing?.object, closest && `${closest.field}: ${closest.value}`]).toEqual([name, expected])
  expect(details).toHaveLength(expected ? 1 : 0)
})

test.each([
  ["app=api", "metadata.namespace", 0],
  ["app=web", "metadata.labels", 0],
  ["app=idle", undefined, 1],
  ["app=other", undefined, 0],
])("in place of Pods with %s, the closest differs in %s", (selector, field, leadCount) => {
  const { claims, leads } = nothingSelected(ctx, "Pod", selector, "default")
  expect([claims?.[1]?.field, leads?.length]).toEqual([field, leadCount])
})

test("a kind that the cluster lacks is named as such", () => {
  expect(missingObject(ctx, "Widget", "a", "default").found).toBe("The cluster has no resource type `Widget`")
})
