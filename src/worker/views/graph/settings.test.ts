// What cards say of the settings and the history of their objects.
import { expect, test } from "vitest"
import { everything, openCluster } from "../../fixtures/diagram.ts"
import { fieldsText } from "./fields-text.ts"
import { placementRule } from "./placement-rule.ts"

const cards = { ...everything, parts: ["graph", "pod"] } as const

test("a Helm release shows its latest revision, its values and what is missing @medium", async () => {
  const { page, run, look, object, diagram } = await openCluster({ nodes: 1 }, cards)
  await run("sleep 8; helm repo add demo https://charts.orrery.example; helm install shop demo/nginx", 20)
  expect(object("releases/default/shop")).toMatchObject({ detail: { say: "defaultValues" }, drift: [] })
  await run(
    "helm upgrade shop demo/nginx --set replicaCount=2,auth.password=hunter2; kubectl delete service shop-nginx",
    10,
  )
  expect(object("releases/default/shop")).toMatchObject({
    status: { about: { revision: 2, status: "deployed" } },
    detail: "replicaCount: 2 · auth.password: ***",
    drift: [{ about: { names: "Service shop-nginx" } }],
  })
  const managed = diagram.graph?.edges.filter(({ type }) => type === "manages").map(({ to }) => to)
  expect(managed).toContain("deployments/default/shop-nginx")
  page.send({ type: "direction", causes: "hidden" })
  await look()
  expect(object("releases/default/shop")).toMatchObject({ detail: undefined, drift: [] })
  await run("helm uninstall shop", 10)
  expect(object("releases/default/shop")).toBeUndefined()
})

test("a local volume names its node only while causes are shown", async () => {
  const { page, run, look, object } = await openCluster({ nodes: 1 }, cards)
  const volume = `{ apiVersion: v1, kind: PersistentVolume, metadata: { name: data }, spec: {
    capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], local: { path: /mnt/data },
    nodeAffinity: { required: { nodeSelectorTerms: [
      { matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-1] }] } ] } } } }`
  await run("sleep 8; kubectl apply -f -", 12, volume)
  expect(object("persistentvolumes/data")).toMatchObject({ detail: { say: "localOn" }, disk: { node: "node-1" } })
  page.send({ type: "direction", causes: "hidden" })
  await look()
  expect(JSON.stringify(object("persistentvolumes/data"))).not.toContain("node-1")
})

test("a CronJob names the settings that are not defaults @medium", async () => {
  const { run, object } = await openCluster({ nodes: 1 }, cards)
  await run("sleep 8; kubectl create cronjob report --image=busybox:1.37 --schedule='0 2 * * *'", 12)
  expect(object("cronjobs/default/report")?.detail).toBeUndefined()
  await run("kubectl patch cronjob report -p 'spec: {concurrencyPolicy: Forbid}'", 2)
  expect(object("cronjobs/default/report")?.detail).toBe("concurrencyPolicy: Forbid")
})

test("a Pod whose container has restarted is not one that its controller is starting @medium", async () => {
  const { run, object } = await openCluster({ nodes: 1 }, cards)
  await run("sleep 8; kubectl create deployment loop --image=busybox:1.37 -- sleep 1", 18)
  expect(object("deployments/default/loop")?.slots?.map(({ isNew }) => isNew)).toEqual([undefined])
})

test("the Pod view skips hidden names, and follows a rollout to its new Pod @medium", async () => {
  const { run, look, diagram } = await openCluster({ nodes: 1 }, cards)
  await run("sleep 8; for name in api web; do kubectl create deployment $name --image=nginx:1.27; done", 25)
  await run("kubectl set image deployment/web nginx=nginx:missing", 5)
  await look({ hiddenNames: ["default/api"] })
  expect(diagram.pod?.containers).toMatchObject([{ image: "nginx:missing" }])
})

test("lists the first fields of a mapping, without its lists", () => {
  expect(fieldsText({ a: 1, b: { c: true, d: [1] }, e: null })).toBe("a: 1 · b.c: true")
  expect(fieldsText({ a: 1, b: 2, c: 3, d: 4, e: 5 })).toBe("a: 1 · b: 2 · c: 3 · d: 4 · …")
})

const topologyKey = "topology.kubernetes.io/zone"
const required = "requiredDuringSchedulingIgnoredDuringExecution"
const inZone = { matchExpressions: [{ key: topologyKey, operator: "In", values: ["zone-b"] }] }

test.each([
  [{ topologySpreadConstraints: [{ topologyKey, whenUnsatisfiable: "DoNotSchedule" }] }, { key: "…/zone" }],
  [{ topologySpreadConstraints: [{ topologyKey, whenUnsatisfiable: "ScheduleAnyway" }] }, undefined],
  [
    { affinity: { podAffinity: { [required]: [{ topologyKey, labelSelector: { matchLabels: { app: "db" } } }] } } },
    { key: "…/zone", pods: "app=db" },
  ],
  [{ affinity: { podAntiAffinity: { [required]: [{ topologyKey, labelSelector: {} }] } } }, { key: "…/zone" }],
  [{ affinity: { podAntiAffinity: { [required]: [{ topologyKey }] } } }, undefined],
  [{ affinity: { nodeAffinity: { [required]: { nodeSelectorTerms: [inZone] } } } }, { labels: "…/zone in (zone-b)" }],
  [{ affinity: { nodeAffinity: { [required]: { nodeSelectorTerms: [inZone, inZone] } } } }, undefined],
])("the placement rule of %j", (spec, about) => {
  expect(placementRule({ spec } as never)).toEqual(about && expect.objectContaining({ about }))
})

test("a Service shows its local traffic policy and the clients that it admits @medium", async () => {
  const { run, object } = await openCluster({ nodes: 1 }, cards)
  await run("sleep 8; kubectl create service loadbalancer shop --tcp=80", 10)
  expect(object("services/default/shop")?.hasLocalPolicy).toBe(false)
  const spec = { externalTrafficPolicy: "Local", loadBalancerSourceRanges: ["10.0.8.10/32"] }
  await run(`kubectl patch service shop -p '${JSON.stringify({ spec })}'`, 2)
  const ports = expect.stringContaining("externalTrafficPolicy: Local · loadBalancerSourceRanges: 10.0.8.10/32")
  expect(object("services/default/shop")).toMatchObject({ hasLocalPolicy: true, detail: { about: { ports } } })
})

test("an object without a namespace is left out as /NAME", async () => {
  const { run, look, object } = await openCluster({ nodes: 1 }, cards)
  const volume = `{ apiVersion: v1, kind: PersistentVolume, metadata: { name: data }, spec: {
    capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], hostPath: { path: /mnt/data } } }`
  await run("sleep 8; kubectl apply -f -", 12, volume)
  expect(object("persistentvolumes/data")).toMatchObject({ detail: "1Gi · Retain" })
  await look({ hiddenNames: ["/data"] })
  expect(object("persistentvolumes/data")).toBeUndefined()
})
