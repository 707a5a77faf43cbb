import { expect, test } from "vitest"
import type { GraphObject } from "../../protocol/diagram.ts"
import { everything, openCluster } from "../../fixtures/diagram.ts"
import { withMovedTags } from "./desired-state.ts"

const cards = { ...everything, parts: ["graph", "pod"] } as const

test("an endpoint says that it has no open port, and the Pod view lists the ports that are open @medium", async () => {
  const { run, look, object, diagram } = await openCluster({ nodes: 1 }, cards)
  const pods = ["web --image=nginx:1.27", "idle --image=busybox:1.37 --command -- sleep 9999"]
  const line = pods.map((pod) => `kubectl run --expose --port=8080 ${pod}`).join("; ")
  await run(`sleep 8; ${line}`, 40)
  expect(["web", "idle"].map((name) => object(`pods/default/${name}`)?.detail)).toEqual([
    { say: "noOwner" },
    { say: "noOpenPort" },
  ])
  await look({ selection: "pods/default/web" })
  expect(diagram.pod?.containers).toMatchObject([{ ports: ["8080/TCP"], listening: [{ port: 80, isLoopback: false }] }])
  await look({ selection: "pods/default/idle" })
  expect(diagram.pod?.containers).toMatchObject([{ command: "sleep 9999", listening: [] }])
})

test("a hidden name takes its workload, Pods and Service out of the graph, and leaves a longer name @medium", async () => {
  const { run, look, diagram } = await openCluster({ nodes: 1 }, cards)
  const create = (name: string) =>
    `kubectl create deployment ${name} --image=nginx:1.27; kubectl expose deployment ${name} --port=80`
  await run(`sleep 8; ${create("web")}; ${create("web-green")}`, 30)
  await look({ hiddenNames: ["default/web"] })
  const own = diagram.graph?.objects.filter(({ name }) => name.startsWith("web")) ?? []
  expect(own.map(({ kind, selector = "" }) => `${kind} ${selector}`.trim()).toSorted()).toEqual([
    "Deployment app=web-green",
    "Pod",
    "ReplicaSet app=web-green",
    "Service",
  ])
  expect(new Set(own.map(({ workload }) => workload))).toEqual(new Set(["deployments/default/web-green"]))
})

test.each([
  ["another digest", "registry.internal/shop:1.0", "bbbb", { say: "tagMoved" }],
  ["the same digest", "registry.internal/shop:1.0", "aaaa", undefined],
  ["another tag", "registry.internal/shop:2.0", "bbbb", undefined],
  ["another repository", "registry.internal/team/shop:1.0", "bbbb", undefined],
])("a Pod's note when the registry has %s", (_, fullName, digest, detail) => {
  const pod = { key: "shop", facts: { digests: "aaaa" } } as GraphObject
  const all = new Map([["shop", { spec: { containers: [{ image: "registry.internal/shop:1.0" }] } } as never]])
  expect(withMovedTags([pod], { all }, [{ name: "shop:1.0", fullName, digest }])[0]?.detail).toEqual(detail)
})

test("only the Pods of the latest change are the latest @medium", async () => {
  const { run, object } = await openCluster({ nodes: 1 }, cards)
  await run("sleep 8; kubectl create deployment web --image=nginx:1.27", 20)
  await run("kubectl scale deployment web --replicas=2", 14)
  await run("kubectl scale deployment web --replicas=4", 3)
  const slots = object("deployments/default/web")?.slots ?? []
  expect(slots.map(({ isNew = false }) => isNew)).toEqual([false, true, true, true])
  expect(slots.map(({ isLatest = false }) => isLatest)).toEqual([false, false, true, true])
})
