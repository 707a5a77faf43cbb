import { beforeEach, expect, test } from "vitest"
import type { Micros } from "../../../core/base/time.ts"
import type { PodView, ResourceView } from "../../../worker/protocol/protocol.ts"
import { mergeChanged, noObjects, type ObjectTables } from "../../cluster/engine/objects.ts"
import { groupsOf, hasWorkloads } from "./tree.ts"

const pod = (name: string, owner = "", namespace = "default"): PodView => ({
  key: `pods/${namespace}/${name}`,
  uid: name,
  namespace,
  name,
  node: "",
  look: "ready",
  status: "Running",
  ready: "1/1",
  restarts: 0,
  ip: "",
  createdAt: 0 as Micros,
  owner,
  mirror: false,
  standIn: false,
  image: "nginx",
  labels: {},
})
const resource = (kind: string, plural: string, name: string, owner = "", namespace = "default"): ResourceView => ({
  key: `${plural}/${namespace}/${name}`,
  kind,
  apiVersion: "",
  namespace,
  name,
  uid: `${kind}-${name}`,
  owner,
  look: "none",
  summary: "",
  createdAt: 0 as Micros,
  deleting: false,
  simulated: true,
})

let tables: ObjectTables
beforeEach(() => {
  tables = mergeChanged(noObjects, {
    pods: [pod("web-1-a", "ReplicaSet-web-1"), pod("bare"), pod("orphan", "gone"), pod("dns", "", "kube-system")],
    resources: [
      resource("Secret", "secrets", "mail"),
      resource("Deployment", "deployments", "web"),
      resource("ReplicaSet", "replicasets", "web-1", "Deployment-web"),
      resource("Lease", "leases", "a"),
      resource("Endpoints", "endpoints", "web"),
    ],
    gone: [],
  })
})
const formatGroups = (search = "", hiddenNamespaces: readonly string[] = ["kube-system"]): string[] =>
  groupsOf(tables, { search, hiddenNamespaces }).map(
    ({ kind, roots }) => `${kind}: ${roots.map(({ name }) => name).join(", ")}`,
  )

test("lists workloads first, and owned objects at the top level only if their owner is gone", () => {
  expect(formatGroups()).toEqual(["Deployment: web", "Pod: bare, orphan", "Secret: mail", "Endpoints: web", "Lease: a"])
})

test("hidden namespaces are left out until they are shown", () => {
  expect(formatGroups("", [])).toContain("Pod: bare, orphan, dns")
})

test("a search matches names, including those of owned objects", () => {
  expect(formatGroups("web-1")).toEqual(["ReplicaSet: web-1", "Pod: web-1-a"])
  expect(formatGroups("dns")).toEqual([])
})

test("has workloads as soon as a Pod or workload is visible", () => {
  expect(hasWorkloads(tables, [])).toBe(true)
  const fresh = mergeChanged(noObjects, {
    pods: [pod("dns", "", "kube-system")],
    resources: [resource("Service", "services", "kubernetes")],
    gone: [],
  })
  expect([hasWorkloads(fresh, ["kube-system"]), hasWorkloads(fresh, [])]).toEqual([false, true])
})
