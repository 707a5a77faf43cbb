import { expect, test } from "vitest"
import { addressesIn, announcedAddress, linksIn } from "./links.ts"
import { namesOf } from "./names.ts"

const kind = (kind: string, plural: string, shortNames: readonly string[], group = "") => ({
  kind,
  group,
  version: "v1",
  plural,
  namespaced: true,
  shortNames,
  scalable: false,
  restartable: false,
  simulated: true,
  what: "",
})
const keyed = (...keys: readonly string[]) => new Map(keys.map((key) => [key, {}]))

const names = namesOf({
  kinds: [
    kind("Pod", "pods", ["po"]),
    kind("Deployment", "deployments", ["deploy"], "apps"),
    kind("Service", "services", ["svc"]),
    kind("Node", "nodes", ["no"]),
    kind("ConfigMap", "configmaps", ["cm"]),
  ],
  pods: keyed("pods/default/web-5d7f-x2k", "pods/kube-system/etcd-control-plane", "pods/shop/etcd"),
  resources: keyed(
    "deployments/default/web",
    "services/default/web",
    "services/default/kubernetes",
    "configmaps/shop/settings",
  ),
  nodes: new Map([["node-1", { host: "node-1" }]]),
})

function linked(text: string): readonly string[] {
  const lines = text.split("\n")
  return lines.flatMap((line, row) =>
    linksIn((at) => lines[at], row, names).map(({ start, end, key }) => `${line.slice(start, end)} → ${key}`),
  )
}

test.each([
  [
    "names in the first column of a table, of the kind that was asked for",
    "$ kubectl get deploy\nNAME   READY\nweb    1/1",
    ["web → deployments/default/web"],
  ],
  [
    "the other kind of that name",
    "$ kubectl get svc\nNAME   TYPE\nweb    ClusterIP\nkubernetes  ClusterIP",
    ["web → services/default/web", "kubernetes → services/default/kubernetes"],
  ],
  ["not a name that two kinds have", "$ k\nNAME   TYPE\nweb    ClusterIP", []],
  [
    "with a column of namespaces",
    "$ kubectl get po -A\nNAMESPACE     NAME                 READY\nkube-system   etcd-control-plane   1/1",
    ["etcd-control-plane → pods/kube-system/etcd-control-plane"],
  ],
  [
    "the node beside a Pod",
    "$ kubectl get pods -o wide\nNAME            NODE\nweb-5d7f-x2k    node-1",
    ["web-5d7f-x2k → pods/default/web-5d7f-x2k", "node-1 → node-1"],
  ],
  [
    "a kind and a name anywhere in a line",
    "deployment.apps/web created\npod/web-5d7f-x2k deleted",
    ["deployment.apps/web → deployments/default/web", "pod/web-5d7f-x2k → pods/default/web-5d7f-x2k"],
  ],
  [
    "a namespace and a name",
    "assigned default/web-5d7f-x2k to node-1",
    ["web-5d7f-x2k → pods/default/web-5d7f-x2k", "node-1 → node-1"],
  ],
  ["no common words", "the web is a kubernetes of settings", []],
  ["no column of a table that has ended", "NAME   READY\nweb-x  1/1\n$ kubectl get svc web\nweb", []],
] as const)("links %s", (_, text, found) => expect(linked(text)).toEqual(found))

test("local addresses are links, without the punctuation after them", () => {
  const links = addressesIn("See http://10.0.0.11:30080/cart, localhost:8080 or https://kubernetes.io.")
  expect(links.map(({ key }) => key)).toEqual(["http://10.0.0.11:30080/cart", "http://localhost:8080/"])
})

test.each([
  ["Forwarding from 127.0.0.1:8080 -> 80\nForwarding from [::1]:8080 -> 80\n", "http://127.0.0.1:8080/"],
  ["http://10.0.0.11:30080\n", "http://10.0.0.11:30080/"],
  ["The connection to the server localhost:8080 was refused\n", undefined],
  ['<a href="http://nginx.org/">nginx.org</a>', undefined],
])("the output %j announces %s", (output, url) => expect(announcedAddress(output)).toBe(url))
