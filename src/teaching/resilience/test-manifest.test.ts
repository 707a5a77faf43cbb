import { expect, it } from "vitest"
import { replay } from "../../world/cluster/cluster.ts"
import type { TrafficState } from "../../world/traffic/types.ts"
import { hasRequestResult, type DisruptionResult } from "./report.ts"
import { testManifest } from "./test-manifest.ts"

const service =
  "apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {selector: {app: web}, ports: [{port: 80}]}"
const budget =
  "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: web}\nspec: {minAvailable: 1, selector: {matchLabels: {app: web}}}"
const careful = "readinessProbe: {httpGet: {path: /, port: 80}}, lifecycle: {preStop: {sleep: {seconds: 5}}}"

const deployment = (replicas: number, container = "", image = "nginx:1.27") => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "${image}", ${container}}]}`

const run = (only: string[], ...documents: string[]) => testManifest(documents.join("\n---\n"), { seeds: 1, only })

function results(only: string[], ...documents: string[]): readonly DisruptionResult[] {
  const report = run(only, ...documents)
  if (!report.ok) throw new Error(report.error)
  return report.value.disruptions
}

it("explains why a single replica is lost with its node, and links to the first failure @slow", () => {
  const [loss] = results(["node-loss"], deployment(1), service)
  expect(loss?.availability).toBeLessThan(35)
  expect(loss?.losses.map(({ advice }) => advice)).toEqual([
    "Run at least 2 replicas.",
    expect.stringContaining("No manifest prevents this"),
  ])
  expect(loss?.losses.reduce((sum, { failed }) => sum + failed, 0)).toBe(loss?.failed)
  expect(loss?.history?.traffic).toMatchObject([{ name: "web", failed: loss?.failed }])

  const { branches, branch: _, now, ...recording } = loss!.losses[1]!.moment
  const world = replay({ ...recording, inputs: branches[0]!.inputs }, now)
  if ("error" in world) throw new Error(world.error)
  const [traffic] = world.kernels[0]!.inspect("traffic") as TrafficState[]
  // The run ends with the first second that has a failure, and a second has 10 requests.
  expect(now % 1_000_000).toBe(0)
  expect(traffic?.flows["service-1"]?.failed).toBeGreaterThan(0)
  expect(traffic?.flows["service-1"]?.failed).toBeLessThanOrEqual(10)
})

it("loses nothing in a rollout or drain once its advice is followed @slow", () => {
  const [rollout] = results(["rollout"], deployment(3), service)
  expect(rollout?.losses.map(({ advice }) => advice).join()).toMatch(/preStop|readinessProbe/)
  const fixed = results(["rollout", "drain"], deployment(3, careful), service, budget)
  expect(fixed).toMatchObject([
    { availability: 100, problems: [] },
    { availability: 100, problems: [] },
  ])
})

const renamed = (name: string, document: string): string => document.replaceAll("web", name)

it("reports a budget that blocks the drain, also of a workload without a Service @slow", () => {
  const worker = [deployment(1), budget].map((document) => renamed("worker", document))
  const [drain] = results(["drain"], deployment(2, careful), service, ...worker)
  expect(drain).toMatchObject({
    stuck: true,
    problems: [expect.stringContaining("allows no eviction of a Pod of Deployment worker")],
  })
})

it("judges an application by its weakest Service, also one that does not speak HTTP @slow", () => {
  const cache = [deployment(1, "", "redis:7"), service.replace("80", "6379")].map((each) => renamed("cache", each))
  const [loss] = results(["node-loss"], deployment(3, careful), service, ...cache)
  expect(loss?.availability).toBeGreaterThan(90)
  expect(loss?.worstAvailability).toBeLessThan(35)
  expect(loss).toMatchObject({
    worstService: "cache",
    lostData: true,
    problems: [expect.stringContaining("unless it is only a cache"), expect.stringContaining("cache had no ready Pod")],
  })
})

const claim = "{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
const mount = "volumeMounts: [{name: data, mountPath: /data}]"

it("reports that a StatefulSet's Pod and disk stay on a lost node @slow", () => {
  const set = `${deployment(1, mount).replace("Deployment", "StatefulSet")}\n  volumeClaimTemplates: [${claim}]`
  const [loss] = results(["node-loss"], set, service)
  expect(loss?.availability).toBe(0)
  expect(loss?.losses[0]?.advice).toContain("stays attached to the lost node")
  expect(loss?.problems).toEqual([expect.stringContaining("A StatefulSet does not replace")])
})

it("blames a disk, not the preStop hook, when it stalls a rollout and outlasts a drain @long", () => {
  const volumes = "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]"
  const [rollout, drain] = results(
    ["rollout", "drain"],
    deployment(1, mount).replace("{containers", `{${volumes}, containers`),
    `apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data}\n${claim.slice(claim.indexOf("spec"), -1)}`,
    service,
  )
  expect(rollout?.problems.join()).toMatch(/Multi-Attach error.*Recreate/)
  expect(drain?.losses.map(({ advice }) => advice)).toEqual([expect.stringContaining("must be detached")])
})

it("supplies what the manifest refers to, says so, and tests its entrances first @medium", () => {
  const secret = "env: [{name: A, valueFrom: {secretKeyRef: {name: keys, key: a}}}]"
  const entrance = [deployment(1, secret), service.replace("ports:", "type: NodePort, ports:")].map((document) =>
    renamed("zoo", document).replace("{name: zoo}", "{name: zoo, namespace: shop}"),
  )
  const monitor = "apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: {name: web}"
  expect(run([], deployment(1), service, monitor, ...entrance)).toMatchObject({
    value: {
      services: ["zoo.shop", "web"],
      assumptions: expect.arrayContaining([
        "Namespace shop exists.",
        "Secret keys.shop exists, with the key a. Here, it has placeholder values.",
        expect.stringContaining("ServiceMonitor web was left out"),
      ]),
    },
  })
})

it.each([
  ["needs a Service", [deployment(1)]],
  ["ImagePullBackOff", [deployment(1, "", "ngnix:1.27"), service]],
  ["check its selector", [deployment(1), service.replace("app: web", "app: shop")]],
  ["which users reach", [deployment(1), service.replace("{port: 80}]", "{port: 81}], type: NodePort")]],
  ["not a valid manifest", ["apiVersion: v1\nkind: ["]],
  ["no matches for kind", [deployment(1).replace("apps/v1", "extensions/v1beta1"), service]],
])("refuses with: %s @slow", (message, documents) => {
  expect(run([], ...documents)).toMatchObject({ ok: false, error: expect.stringContaining(message) })
})

it("does not count a rollout that had no workload to restart @medium", () => {
  const pod =
    "apiVersion: v1\nkind: Pod\nmetadata: {name: web, labels: {app: web}}\nspec: {containers: [{name: web, image: nginx}]}"
  const rollouts = results(["rollout"], pod, service)
  expect(rollouts).toMatchObject([{ untested: true, failed: 0 }])
  expect(rollouts.map(hasRequestResult)).toEqual([false])
})

it("keeps a Secret's values in the recording of a failure, which opens in the user's own browser @slow", () => {
  const secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: keys}\nstringData: {token: hunter2-xyz}"
  const [drain] = results(["drain"], secret, deployment(1), service)
  expect(JSON.stringify(drain?.losses[0]?.moment)).toContain("hunter2-xyz")
})
