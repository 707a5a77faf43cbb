import { describe, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import {
  objectWith,
  storedCluster,
  writeBy,
  type StoredCluster,
  type StoredMachine,
} from "../../dev/testing/stored-cluster.ts"
import { endAt, podAt, statusAt } from "../../dev/testing/stored-history.ts"
import { changesBetween, statusChangesBetween } from "./changes.ts"
import { newCommits } from "./commits.ts"
import type { ObjectChange } from "./contract.ts"

const compare = (before: StoredCluster, after: StoredCluster, from = 100) =>
  changesBetween(storedCluster(from, before), storedCluster(200, after))
const replacing = (heading: string, old: string, current: string) => [
  {
    heading,
    lines: [
      { sign: "-", text: old },
      { sign: "+", text: current },
    ],
  },
]

test("lists commits, then objects, then files, each with its difference", () => {
  const cluster = (text: string, shop: number[]) => ({
    commits: { shop },
    objects: { a: objectWith("ConfigMap", {}, { data: { text } }) },
    machines: { laptop: { files: { "/etc/a": text } } },
  })
  expect(compare(cluster("old", [1, 2]), cluster("new", [1, 2, 150]))).toEqual([
    {
      type: "commit",
      repository: "shop",
      id: expect.stringMatching(/^[\da-f]{7}$/),
      subject: "shop 150",
      author: "Ada",
      at: seconds(150),
      excerpts: replacing("a.txt", "shop 2", "shop 150"),
    },
    {
      type: "object",
      key: "a",
      kind: "ConfigMap",
      name: "shop/web",
      verb: "changed",
      excerpts: replacing("data.text", "old", "new"),
    },
    { type: "file", machine: "laptop", path: "/etc/a", verb: "changed", excerpts: replacing("", "old", "new") },
  ])
})

describe("objects", () => {
  const objects = { "example.com/widgets/a": { kind: "Widget", metadata: { name: "a" } }, b: objectWith("Event") }

  test("are listed under the page's key when they are created or deleted, except Events", () => {
    const widget = { key: "widgets.example.com/a", kind: "Widget", name: "a" }
    expect(compare({ objects: {} }, { objects })).toMatchObject([{ ...widget, verb: "created" }])
    expect(compare({ objects }, { objects: {} })).toMatchObject([{ ...widget, verb: "deleted" }])
  })

  test("are not compared if etcd is down at either moment", () => {
    expect([...compare({ objects }, {}), ...compare({}, { objects })]).toEqual([])
  })

  test.each([
    ["their first writer as their creator", 100, [writeBy("a", 170), writeBy("helm", 150), writeBy("b", 160)], true],
    ["the writer of the spec, and not of the status", 100, [writeBy("helm", 150), writeBy("a", 140, "status")], true],
    ["a writer in the second of the first moment", 150.9, [writeBy("helm", 150)], true],
    ["no earlier writer", 151, [writeBy("helm", 150)], false],
    ["no writer without a time", 100, [{ manager: "helm" }], false],
  ])("name %s", (_, from, managedFields, isNamed) => {
    const [change] = compare({ objects: {} }, { objects: { a: objectWith("Pod", { managedFields }) } }, from)
    expect((change as ObjectChange).writer).toEqual(isNamed ? { manager: "helm", at: seconds(150) } : undefined)
  })
})

describe("files", () => {
  const onNode = (node: StoredMachine) => ({ machines: { node } })

  test.each([
    ["/etc/hosts", true],
    ["/home/learner/app/.gitignore", true],
    ["/root/.kube/config", true],
    ["/opt/order_history.sql", true],
    ["/usr/local/bin/backup", true],
    ["/var/lib/kubelet/config.yaml", true],
    ["/var/lib/kubelet/kubeadm-flags.env", true],
    ["/var/lib/kubelet/pods/a", false],
    ["/var/log/syslog", false],
    ["/usr/bin/kubelet", false],
    ["/home/learner/app/.git/HEAD", false],
    ["/root/.kube/cache/a", false],
    ["/root/.cache/helm/a", false],
    ["/root/.ssh/known_hosts", false],
    ["/root/.bash_history", false],
  ])("%s is compared: %s", (path, isCompared) => {
    expect(compare(onNode({}), onNode({ files: { [path]: "a" } }))).toMatchObject(isCompared ? [{ path }] : [])
  })

  test("are listed by path, even if they are empty", () => {
    const before = onNode({ files: { "/etc/b": "", "/etc/same": "a" } })
    const after = onNode({ files: { "/etc/a": "", "/etc/same": "a", "/etc/record": {} } })
    expect(compare(before, after)).toMatchObject([
      { path: "/etc/a", verb: "created" },
      { path: "/etc/b", verb: "deleted" },
    ])
  })

  test("are compared only on machines that exist at both moments", () => {
    const present = onNode({ files: { "/etc/a": "a" } })
    for (const absent of [{}, onNode({ removed: true })])
      expect([...compare(absent, present), ...compare(present, absent)]).toEqual([])
  })

  test("are not compared on another worker's machines", () => {
    const after = Object.assign(storedCluster(200, onNode({})), { owns: () => false })
    expect(changesBetween(storedCluster(100, onNode({ files: { "/etc/a": "a" } })), after)).toEqual([])
  })
})

describe("new commits", () => {
  const many = Array.from({ length: 31 }, (_, i) => i)

  test.each<[string, StoredCluster["commits"], Record<string, number[]>, number[]]>([
    ["come oldest first", { a: [1, 2] }, { a: [1, 2, 3, 4] }, [3, 4]],
    ["include the first of a new repository", { a: [1] }, { a: [1], b: [2] }, [2]],
    ["are all but each repository's first without an earlier moment", undefined, { a: [1, 2], b: [3] }, [2]],
    ["are limited to the latest 30", {}, { a: many }, many.slice(1)],
    ["of several repositories are merged by time", {}, { a: [1, 3], b: [2, 4] }, [1, 2, 3, 4]],
    ["are not displaced by another repository's older ones", {}, { a: many, b: [50] }, [...many.slice(2), 50]],
    ["follow their parents, even with an earlier date", {}, { a: [1, 3, 2] }, [1, 3, 2]],
  ])("%s", (_, before, after, times) => {
    const commits = newCommits(before && storedCluster(0, { commits: before }), storedCluster(100, { commits: after }))
    expect(commits.map(({ at }) => at / seconds(1))).toEqual(times)
  })
})

test("lists the statuses that differ by key, with stopped services and without workloads", () => {
  const earlier = ["same", "repaired", "failed", "deleted"].map((name) => podAt(1, name, "Ready"))
  const journal = [
    ...earlier,
    podAt(110, "repaired", "Error"),
    podAt(120, "repaired", "Ready"),
    podAt(120, "failed", "Error"),
    endAt(120, "pods/default/deleted"),
    statusAt(120, "deployments/default/web", "Error"),
    statusAt(120, "statefulsets/default/db", "Error"),
  ]
  const after = storedCluster(200, { journal, machines: { node: { stopped: ["kubelet"] } } })
  expect(statusChangesBetween(storedCluster(100, { journal: earlier }), after)).toEqual([
    { key: "hosts/node/kubelet", after: "stopped", look: "failed" },
    { key: "pods/default/deleted", before: "Ready" },
    { key: "pods/default/failed", before: "Ready", after: "Error", look: "failed" },
  ])
})
