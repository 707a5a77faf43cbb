import { describe, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import {
  endAt,
  failedRequest,
  machineAt,
  markAt,
  podAt,
  statusAt,
  storedKernel,
  webGroup,
} from "../../dev/testing/stored-history.ts"
import type { JournalEntry, MarkEntry, Wait } from "../cluster/journal/journal.ts"
import { readHistory } from "./read-history.ts"
import type { TrackFilter } from "./tracks.ts"

const pod = "pods/default/a"
const node = "nodes/node-1"

/** The lanes from 10 to 100 s. */
function lanesOf(entries: JournalEntry[], filter: TrackFilter = {}, failedAt: number[] = []) {
  const kernel = storedKernel(200, entries, { users: { failures: failedAt.map((at) => failedRequest(at)) } })
  return readHistory(kernel, { from: 10, until: 100 }, filter)?.lanes ?? []
}

const namesOf = (entries: JournalEntry[], filter?: TrackFilter) =>
  lanesOf(entries, filter)
    .map(({ name }) => name)
    .join(" ")

describe("a lane's spans", () => {
  test.each([
    ["are cut at both ends of the window", [podAt(0, "a", "Ready"), podAt(150, "a", "Error")], ["10-100 Ready"]],
    [
      "each end where the next begins",
      [podAt(20, "a", "Error"), podAt(30, "a", "CrashLoopBackOff")],
      ["20-30 Error", "30-100 CrashLoopBackOff"],
    ],
    [
      "omit states that only touch the window",
      [podAt(0, "a", "Pending"), podAt(10, "a", "Ready"), podAt(100, "a", "Error")],
      ["10-100 Ready"],
    ],
    [
      "have a gap until a Pod returns under the same name",
      [podAt(0, "a", "Ready"), endAt(40, pod), podAt(50, "a", "Ready")],
      ["10-40 Ready", "50-100 Ready"],
    ],
    [
      "continue when only the IP changes",
      [podAt(0, "a", "Pending", { ip: "" }), podAt(40, "a", "Pending")],
      ["10-100 Pending"],
    ],
  ])("%s", (_, entries, spans) => {
    expect(lanesOf(entries)[0]?.spans.map(({ from, until, state }) => `${from}-${until} ${state}`)).toEqual(spans)
  })

  test.each([
    ["detail", statusAt(40, pod, "Ready", { detail: "Cordoned" })],
    ["look", statusAt(40, pod, "Ready", { look: "unknown" })],
    ["version", podAt(40, "a", "Ready", { template: "2" })],
  ])("are split when only the %s changes", (_, entry) => {
    expect(lanesOf([podAt(0, "a", "Ready"), entry])[0]?.spans).toMatchObject([{ until: 40 }, { from: 40 }])
  })

  test("have their node, and the event that began them even if it precedes the window", () => {
    const [lane] = lanesOf([{ ...podAt(5, "a", "Ready"), event: 7, revision: 3 }, podAt(40, "a", "Ready")])
    expect(lane?.spans).toMatchObject([{ node: "node-1", cause: { at: 5, event: 7, revision: 3 } }])
  })
})

test("an object that existed only outside the window has no lane", () => {
  expect(lanesOf([podAt(0, "a", "Ready"), endAt(10, pod), podAt(100, "b", "Ready")])).toEqual([])
})

test.each([
  [node, { type: "node", name: "node-1", group: "" }],
  ["endpoints/default/web", { type: "service", name: "web", key: "services/default/web" }],
  ["leases/kube-system/kube-scheduler", { type: "leader", name: "kube-scheduler" }],
  [webGroup, { type: "workload", name: "web", group: webGroup }],
])("the key %s decides its lane's type and name", (key, lane) => {
  expect(lanesOf([statusAt(0, key, "Ready")])).toMatchObject([lane])
})

test("marks are kept with their details, up to and including the window's ends", () => {
  const details = { event: 7, container: "app", detail: "HTTP 500", failures: [2, 3] } as const
  const marks = [9, 10, 100, 101].map((at) => markAt(at, pod, "liveness", details))
  expect(lanesOf([podAt(0, "a", "Ready"), ...marks])[0]?.marks).toEqual(
    [10, 100].map((at) => ({ at, type: "liveness", ...details })),
  )
})

describe("the order of lanes", () => {
  const onNode2 = { node: "node-2" }
  const stateful = { group: "statefulsets/default/db" }

  test.each([
    [
      "puts Nodes first, and a workload before its Pods",
      [podAt(0, "a", "Ready"), statusAt(20, webGroup, "Ready"), statusAt(30, node, "Ready")],
      "node-1 web a",
    ],
    [
      "keeps a workload's Pods together",
      [podAt(0, "a", "Ready"), podAt(20, "b", "Ready", stateful), podAt(30, "c", "Ready")],
      "a c b",
    ],
    ["puts older Pods first", [podAt(30, "a", "Ready"), podAt(20, "b", "Ready", onNode2)], "b a"],
    ["puts a new Pod after those that existed", [podAt(10.1, "a", "Ready"), podAt(0, "b", "Ready")], "b a"],
    ["goes by node within one second", [podAt(20.1, "a", "Ready", onNode2), podAt(20.9, "b", "Ready")], "b a"],
    [
      "puts an unscheduled Pod last",
      [podAt(0, "a", "Pending", { node: "" }), podAt(0, "b", "Pending", { node: "" }), podAt(20, "b", "Ready")],
      "b a",
    ],
    [
      "goes by name in a StatefulSet",
      [podAt(0, "db-1", "Ready", stateful), podAt(0, "db-0", "Ready", { ...stateful, ...onNode2 })],
      "db-0 db-1",
    ],
  ])("%s", (_, entries, names) => expect(namesOf(entries)).toBe(names))
})

describe("versions", () => {
  const versionsOf = (entries: JournalEntry[]) => lanesOf(entries).map(({ spans }) => spans[0]?.version)

  test.each([
    [["web:1"], [undefined]],
    [
      ["web:1", "example.com/shop/web:2@sha256:abc"],
      ["web:1", "web:2"],
    ],
    [
      ["web:1", "web:1"],
      ["old", "new"],
    ],
    [
      ["web:1", "web:2", "web:2"],
      ["old", "old", "new"],
    ],
  ])("of templates with the images %j are %j", (images, versions) => {
    expect(versionsOf(images.map((image, i) => podAt(20 + i, `p${i}`, "Ready", { image, template: `${i}` })))).toEqual(
      versions,
    )
  })

  test.each([
    [
      ["web:1", "web:2", "web:3"],
      [1, 2],
    ],
    [
      ["web:1", "web:2", "web:1"],
      [1, 0],
    ],
    [
      ["web:1", "web:1", "web:1"],
      [0, 1],
    ],
  ])("keep their place among the images %j after the first has left the window: %j", (images, indices) => {
    const entries = images.map((image, i) => podAt([0, 5, 40][i] ?? 0, "a", "Ready", { image, template: `${i}` }))
    expect(lanesOf(entries)[0]?.spans.map(({ versionIndex }) => versionIndex)).toEqual(indices)
  })

  test("give an image that has never run the last place", () => {
    const entries = (["Ready", "Error", "Ready"] as const).map((state, i) =>
      podAt(20 + i, `p${i}`, state, { image: `web:${i}`, template: `${i}` }),
    )
    expect(lanesOf(entries).map(({ spans }) => spans[0]?.versionIndex)).toEqual([0, 2, 1])
  })

  test("ignore templates from before the window, and those of other workloads", () => {
    const other = podAt(0, "b", "Ready", { group: "jobs/default/backup", template: "3" })
    expect(versionsOf([podAt(0, "a", "Ready"), podAt(5, "a", "Ready", { template: "2" }), other])).toEqual([
      undefined,
      undefined,
    ])
  })
})

describe("a machine's failure", () => {
  const failuresOf = (entries: JournalEntry[]) =>
    lanesOf(entries).map(({ name, failures }) =>
      [name, ...failures.map(({ from, until, failure }) => `${from}-${until} ${failure}`)].join(", "),
    )
  const cluster = [statusAt(0, node, "Ready"), podAt(0, "a", "Ready"), podAt(0, "b", "Ready", { node: "node-2" })]

  test("shows on its Node and on its own Pods", () => {
    expect(
      failuresOf([
        ...cluster,
        machineAt(5, "node-1", "frozen"),
        machineAt(30, "node-1", "off"),
        endAt(40, "hosts/node-1"),
      ]),
    ).toEqual(["node-1, 10-30 frozen, 30-40 off", "a, 10-30 frozen, 30-40 off", "b"])
  })

  test("does not show on Pods if only the kubelet has stopped", () => {
    expect(failuresOf([...cluster, machineAt(20, "node-1", "kubeletStopped")])).toEqual([
      "node-1, 20-100 kubeletStopped",
      "a",
      "b",
    ])
  })

  test("continues through a Pod's states, and ends with the Pod", () => {
    expect(
      failuresOf([...cluster, machineAt(20, "node-1", "off"), podAt(50, "a", "Terminating"), endAt(60, pod)]),
    ).toContain("a, 20-60 off")
  })

  test("gets a lane without states if the machine has no Node", () => {
    expect(lanesOf([machineAt(20, "etcd-1", "off")])).toMatchObject([
      { type: "node", spans: [], failures: [{ from: 20 }] },
    ])
  })
})

describe("a delay", () => {
  const waited = (type: Wait["type"], since: number) => ({ wait: { type, since: seconds(since), setting: "x: 1" } })
  const delay = (type: string, from: number, until: number) => ({ type, from, until, setting: "x: 1" })
  const delaysOf = (entries: JournalEntry[], failedAt?: number[]) =>
    lanesOf([statusAt(0, node, "Ready"), podAt(0, "a", "Ready"), ...entries], {}, failedAt).flatMap(
      ({ delays }) => delays,
    )

  test.each([
    ["keeps its length if it began before the window", 5, 50, [delay("toleration", 5, 50)]],
    ["of half a second is shown", 49.5, 50, [delay("toleration", 49.5, 50)]],
    ["of less is not shown", 49.6, 50, []],
    ["that ends after the window is not shown", 50, 101, []],
  ])("%s", (_, since, at, delays) => {
    expect(delaysOf([markAt(at, pod, "eviction", waited("toleration", since))])).toEqual(delays)
  })

  test("of a heartbeat counts from the machine's current failure, or else from the last heartbeat", () => {
    const entries = [
      machineAt(12, "node-1", "off"),
      endAt(15, "hosts/node-1"),
      markAt(70, node, "heartbeat", waited("heartbeat", 20)),
    ]
    expect(delaysOf([...entries, machineAt(26, "node-1", "off")])).toEqual([delay("heartbeat", 26, 70)])
    expect(delaysOf(entries)).toEqual([delay("heartbeat", 20, 70)])
  })

  const probe = (at: number, count: number, more: Partial<MarkEntry> = {}) =>
    markAt(at, pod, "readiness", { failures: [count, 3], ...more })
  // The probe last succeeded at 30 s.
  const probes = [probe(40, 1), probe(50, 2), probe(60, 3, waited("probe", 30))]

  test.each([
    [[], "probeFailures", 40],
    [[29], "probeFailures", 40],
    [[30], "probe", 30],
    [[33, 36], "probe", 33],
    [[45], "probe", 40],
    [[60], "probe", 40],
    [[61], "probeFailures", 40],
  ])("of a probe, with failed requests at %j, has the type %s and starts at %d s", (failedAt, type, from) => {
    expect(delaysOf(probes, failedAt)).toEqual([delay(type, from, 60)])
  })

  test.each([
    ["an earlier series of failures", probe(20, 1)],
    ["a later series of failures", probe(80, 1)],
    ["another container", probe(45, 1, { container: "sidecar" })],
    ["another type of probe", probe(45, 1, { mark: "liveness" })],
  ])("of a probe ignores %s", (_, other) => {
    expect(delaysOf([...probes, other])).toEqual([delay("probeFailures", 40, 60)])
  })

  test("of a probe can start at a failure before the window", () => {
    expect(delaysOf([probe(5, 1), probe(15, 3, waited("probe", 0))])).toEqual([delay("probeFailures", 5, 15)])
  })
})

describe("a filter", () => {
  const keys = ["leases/kube-system/leader", node, pod, "pods/kube-system/dns", "pods/kube-system/proxy"]

  test.each([
    [{}, "leader node-1 a"],
    [{ hiddenNamespaces: ["default", "node-1"] }, "leader node-1 dns proxy"],
    [{ include: ["pods/kube-system/d", "jobs/"] }, "leader node-1 a dns"],
    [{ only: ["pods/kube-system/dns"] }, "dns"],
    [{ only: [] }, ""],
  ])("of %j leaves the lanes %j", (filter, names) => {
    expect(
      namesOf(
        keys.map((key) => statusAt(0, key, "Ready")),
        filter,
      ),
    ).toBe(names)
  })

  test("without causes leaves only the states", () => {
    const entries = [
      podAt(0, "a", "Ready"),
      statusAt(50, pod, "Error", { detail: "No such file" }),
      machineAt(20, "node-1", "off"),
      markAt(30, pod, "restart"),
    ]
    const lanes = lanesOf(entries, { withoutCauses: true }, [40])
    expect(lanes).toMatchObject([{ name: "a", failures: [], marks: [], requests: [] }])
    expect(lanes[0]?.spans.map(({ state, detail }) => detail ?? state)).toEqual(["Ready", "Error"])
  })
})
