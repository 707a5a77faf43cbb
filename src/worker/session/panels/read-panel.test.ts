import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { Panel, PanelContent } from "../../../teaching/lessons/panels/contract.ts"
import { boot, type HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import { readTopology, type Topology } from "../../../world/cluster/topology.ts"
import { outcomeOf } from "../../fixtures/paths.ts"
import { clusterSnapshot } from "../../../teaching/diagnosis/facts/snapshot.ts"
import { viewHosts } from "../../observers/host-view.ts"
import { requestsOfUsers } from "./api-request.ts"
import { readPanel } from "./read-panel.ts"

const cluster: HeadlessCluster = boot(readTopology({ profile: 6, nodes: 1 }) as Topology)

function show(panel: Omit<Panel, "title">, seeGates = true): PanelContent {
  const { kernel, topology } = cluster
  const all = requestsOfUsers(kernel)
  return readPanel(
    { title: "", ...panel },
    {
      kernel,
      topology,
      can: { seeGates, seeRequestPaths: true, askWhy: true },
      requestLog: { latest: all.at(-1), toApiServer: { all, latest: all.at(-1) } },
      snapshotOf: (each) => clusterSnapshot(each, viewHosts(each)),
    },
  )
}

function outcomeAt(path: string): string {
  const content = show({ path })
  return outcomeOf(content.type === "path" ? content.path : undefined)
}

const tries = {
  admin: "kubectl get pods",
  jane: "kubectl get pods --as=jane",
  silent: "true",
  disagrees: "kubectl get nodes | grep absent",
}

test("a tried command is a track if it sends a request that agrees with its exit code", () => {
  const content = show({ tries })
  const tracks = content.type === "tracks" ? content.tracks : []
  expect(tracks.map((track) => [track.label, outcomeOf({ tracks: [track] })])).toEqual([
    ["admin", "complete"],
    ["jane", expect.stringMatching(/^stopped at authorization/)],
  ])
  expect(content).toMatchObject({
    rows: [
      ["silent", true],
      ["disagrees", false],
    ],
  })
})

test("while causes are hidden, there are no tracks and no paths", () => {
  expect(show({ tries }, false)).toMatchObject({ type: "table", rows: { length: 4 } })
  for (const path of ["api", "latest", "nodes/node-1"]) expect(show({ path }, false)).toEqual({ type: "hidden" })
})

test("an object's path is shown once the object exists", () => {
  expect(outcomeAt("nodes/node-1")).toBe("complete")
  expect(show({ path: "deployments/default/absent" })).toMatchObject({ rows: [] })
})

test("a lesson's own gates end at the first that is not passed, with its sentence", () => {
  const gates = { Booted: "true", Labelled: "'No node has the label.'", Unknown: "1 / 0 == 1" }
  const content = show({ gates })
  expect(content.type === "path" && content.path.tracks[0]?.gates).toMatchObject([
    { name: "lesson:Booted", state: "passed" },
    { name: "lesson:Labelled", state: "stopped", sentences: ["No node has the label."] },
    { name: "lesson:Unknown", state: "unreached" },
  ])
  expect(show({ gates }, false)).toEqual({ type: "hidden" })
})

test("a controller's refused request stays while the learner reads, until they write", () => {
  cluster.command("kubectl label namespace default pod-security.kubernetes.io/enforce=restricted")
  cluster.command("kubectl create deployment web --image=nginx")
  cluster.run(seconds(1))
  cluster.command("kubectl get events")
  expect(outcomeAt("api")).toMatch(/^stopped at admission/)
  expect(outcomeAt("latest")).toBe("complete")
  cluster.command("kubectl delete deployment web")
  cluster.run(seconds(1))
  cluster.command("kubectl create configmap a")
  expect(outcomeAt("api")).toBe("complete")
})
