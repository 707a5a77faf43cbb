import { expect, test } from "vitest"
import { boot } from "../../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../../world/cluster/topology.ts"
import { panelContent } from "../panels/content.ts"
import { isInCluster } from "./highlights.ts"

const topology = { ...defaultTopology, nodes: 1 }
const cluster = boot(topology)
cluster.command("kubectl create secret generic a && kubectl label secret a owner=helm name=shop")

test.each([
  ["secrets", true],
  ["cronjobs", false],
  ["secrets/default/a", true],
  ["secrets/kube-system/a", false],
  ["releases/default/shop", true],
  ["releases/default/other", false],
  ["releases/kube-system/shop", false],
])("whether the cluster has a card for %s", (key, hasCard) => expect(isInCluster(cluster, key)).toBe(hasCard))

test.each([
  ["false", false],
  ["'It is down.'", "It is down."],
])("a panel's gates after the stop %s are not evaluated", (stop, cell) => {
  const gates = { a: "true", b: "''", c: stop, d: "1 / 0 == 0", e: "true" }
  expect(panelContent({ title: "", gates }, cluster.kernel, topology)).toMatchObject({
    rows: Object.entries({ a: true, b: "", c: cell, d: false, e: false }),
  })
})
