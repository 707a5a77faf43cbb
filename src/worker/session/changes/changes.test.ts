import { expect, test } from "vitest"
import { micros, seconds } from "../../../core/base/time.ts"
import { stagedIncident } from "../../../dev/testing/scenario-fixtures.ts"
import { openCluster, type DrawnCluster } from "../../fixtures/diagram.ts"
import type { ChangesRequest } from "../../protocol/changes.ts"
import { culpritAnswerId } from "../../../world/scenarios/culprit.ts"
import type { WrittenScript } from "../../../world/scenarios/script/written.ts"

async function ask<Type extends "changes/listed" | "changes/suspects" | "changes/story">(
  { page }: DrawnCluster,
  request: ChangesRequest,
  type: Type,
) {
  const { length } = page.responses
  page.send(request)
  while (!page.responses.slice(length).some((each) => each.type === type || each.type === "refused"))
    await page.advance()
  return page.responses.length > length ? page.last(type) : undefined
}

const between = (cluster: DrawnCluster, from: number, to: number) =>
  ask(cluster, { type: "changes/list", id: 1, from: micros(from), to: micros(to) }, "changes/listed")

test("lists commits, objects and files with their differences, and nothing for an idle minute @slow", async () => {
  const repository = { name: "site", clone: true, files: { "a.txt": "one\n" } }
  const cluster = await openCluster({ profile: 4, nodes: 1, repositories: [repository] })
  const { now: start } = await cluster.run("kubectl create deployment web --image=nginx:1.27")
  const { now: changed } = await cluster.run(
    "kubectl set image deployment/web nginx=nginx:typo; ssh node-1 'echo A=1 >> /etc/default/kubelet'; " +
      "cd site; echo two >> a.txt; git commit -qam 'Add a line'; git push -q; echo three > draft.txt",
  )
  const listed = await between(cluster, start, changed)
  expect(listed?.changes).toMatchObject([
    {
      type: "commit",
      subject: "Add a line",
      excerpts: [{ heading: "a.txt", lines: [{ sign: " " }, { sign: "+", text: "two" }] }],
    },
    {
      key: "deployments/default/web",
      verb: "changed",
      writer: { manager: "kubectl-set" },
      excerpts: [
        {
          heading: "spec.template.spec.containers[nginx].image",
          lines: [
            { sign: "-", text: "nginx:1.27" },
            { sign: "+", text: "nginx:typo" },
          ],
        },
      ],
    },
    { type: "file", machine: "node-1", path: "/etc/default/kubelet" },
    { type: "file", machine: "laptop", path: "/home/learner/site/draft.txt" },
  ])
  expect(listed?.statuses).toMatchObject([{ key: expect.stringMatching(/^pods\/default\/web-/), look: "failed" }])

  const { now: settled } = await cluster.run("kubectl rollout undo deployment/web")
  const { now: end } = await cluster.run("kubectl get pods", 60)
  expect(await between(cluster, settled, end)).toMatchObject({ changes: [], statuses: [] })

  const { now: created } = await cluster.run(
    "kubectl create secret generic db --from-literal=a=1 --from-literal=b=2",
    1,
  )
  const { now: patched } = await cluster.run(`kubectl patch secret db -p '{"stringData": {"b": "3"}}'`, 1)
  const linesOf = async (from: number, to: number) =>
    (await between(cluster, from, to))?.changes[0]?.excerpts?.[0]?.lines.map(({ text }) => text.trim())
  expect(await linesOf(end, created)).toEqual(expect.arrayContaining(["a: '***'", "b: '***'"]))
  expect(await linesOf(created, patched)).toEqual(["'*** (before)'", "'*** (after)'"])
})

test("starts before a crash of seven minutes ago, and gives each change its author @slow", async () => {
  const cluster = await openCluster({ nodes: 2 }, { parts: [], hiddenNamespaces: [] })
  const { now: from } = await cluster.run(
    "kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80",
  )
  await cluster.after({ type: "act", action: { type: "host/crash", host: "node-2" } }, 420)
  const { now: to } = await cluster.run(
    "kubectl scale deploy web --replicas=2; kubectl set env deploy web A=1; kubectl label deploy web a=b",
  )
  const listed = await ask(cluster, { type: "changes/list", id: 1, from: undefined, to }, "changes/listed")
  expect(listed).toMatchObject({ from, actions: [{ kind: "host/crash" }, { type: "command" }] })
  expect(listed?.changes.map((each) => "writer" in each && [each.writer?.manager, each.excerpts[0]?.heading])).toEqual([
    ["kubectl-label", "metadata.labels.a"],
    ["kubectl", "spec.replicas"],
    ["kubectl-set", "spec.template.spec.containers[nginx].env"],
    ["kube-controller-manager", "spec.taints"],
    ["cloud-controller-manager", "spec.taints"],
  ])
})

const incident: WrittenScript = {
  ...stagedIncident,
  knowledge: "Commands",
  diagnosis: {
    began: "cause",
    choices: [
      { text: "Scaled to zero", correct: true },
      { text: "A crash", correct: false },
    ],
    causes: [{ evidence: [{ run: "kubectl get deployments", shows: "0/0" }] }],
    culprits: [{ type: "object", key: "deployments/default/web" }],
  },
}

test("an incident shows only what was looked at until it ends, and then tells its story @slow", async () => {
  const cluster = await openCluster({ nodes: 1 }, { parts: ["history"], hiddenNamespaces: ["kube-system"] })
  const { scenarioRun } = await cluster.after({ type: "play", input: { type: "play/start", script: incident } }, 40)
  const { startedAt = 0, openedAt = 0 } = scenarioRun ?? {}
  const listedAfter = async (line: string) => {
    await cluster.run(line, 1)
    return between(cluster, startedAt + seconds(5), openedAt)
  }
  const lanes = async () => {
    await cluster.look({ historyRange: { type: "last", seconds: 60 } })
    return cluster.diagram.history?.type === "kept"
      ? cluster.diagram.history.history.lanes.map(({ key }) => key)
      : undefined
  }
  expect(await lanes()).toEqual([])
  expect(await listedAfter("kubectl get deployments")).toMatchObject({ actions: [], changes: [], statuses: [] })
  expect(await lanes()).toEqual(["deployments/default/web"])
  expect((await listedAfter("kubectl describe deployment web"))?.changes).toMatchObject([
    { key: "deployments/default/web", excerpts: [{ heading: "spec.replicas" }] },
  ])
  expect(await ask(cluster, { type: "changes/story", id: 2 }, "changes/story")).toBeUndefined()

  const ended = await cluster.after({ type: "play", input: { type: "play/end" } }, 1)
  expect(ended.scenarioRun?.steps).toEqual([])
  expect((await between(cluster, startedAt, openedAt))?.actions).toEqual([])
  expect(await ask(cluster, { type: "changes/suspects", id: 3 }, "changes/suspects")).toMatchObject({
    objects: [{ key: "deployments/default/web" }],
    machines: ["control-plane", "node-1"],
  })
  expect(await ask(cluster, { type: "changes/story", id: 4 }, "changes/story")).toMatchObject({
    causes: [{ key: "deployments/default/web" }],
    effects: [{ key: "endpoints/default/web" }],
    firstFailureAt: expect.any(Number),
  })

  const input = { type: "play/answer", id: culpritAnswerId, answer: "machine:node-1" } as const
  const answered = await cluster.after({ type: "play", input }, 1)
  expect(answered.scenarioRun).toMatchObject({ diagnosed: false, steps: expect.arrayContaining([expect.anything()]) })
  cluster.page.send({ type: "seek", at: micros(openedAt) }, { type: "fork" }, { type: "branch/delete", branch: 1 })
  await cluster.page.advance()
  expect(cluster.page.last("refused")).toMatchObject({ why: { say: "branch/answer" } })
})

test("healthy system Pods that a command has listed are folded away @medium", async () => {
  const cluster = await openCluster({ nodes: 1 })
  await cluster.after({ type: "knowledge", level: "Commands", run: null }, 0)
  await cluster.run("kubectl run broken -n kube-system --image=nginx:typo")
  await cluster.run("kubectl get pods -A")
  expect(cluster.diagram.graph?.objects.map(({ name }) => name)).toEqual(["broken"])
  const folded = cluster.diagram.graph?.folded ?? 0
  await cluster.look({ hiddenNamespaces: [] })
  expect(cluster.diagram.graph?.objects).toHaveLength(folded + 1)
})
