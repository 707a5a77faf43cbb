import type { JsonObject } from "../../core/base/json.ts"
import { minutes, seconds } from "../../core/base/time.ts"
import { boot, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology, type Topology } from "../../world/cluster/topology.ts"
import { validScript } from "./valid-script.ts"

const probes = "readinessProbe: {httpGet: {port: 80}}, livenessProbe: {httpGet: {port: 80}}"

const workload = (kind: string, name: string, container: string): string => `apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: main, ${container}}]}
`

/** Servers of several sorts on node-1, and clients on the same node (`near`) and on another (`far`). */
const workloads = [
  workload("Deployment", "web", `image: nginx, ${probes}`),
  workload("StatefulSet", "api", `image: orrery.dev/server, env: [{name: PORT, value: "80"}], ${probes}`),
  workload("DaemonSet", "idle", `image: busybox, command: [sleep, "9999"]`),
  "apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {selector: {app: web}, ports: [{port: 80}]}\n",
  ...["near", "far"].map(
    (name, i) => `apiVersion: v1
kind: Pod
metadata: {name: ${name}, labels: {app: ${name}}}
spec: {nodeName: node-${i + 1}, containers: [{name: a, image: nginx}, {name: b, image: busybox, command: [sleep, "9999"]}]}
`,
  ),
].join("---\n")

/** A cluster with running workloads to inject faults into. */
export function faultLab(topology: Partial<Topology> = {}): HeadlessCluster {
  const cluster = boot({ ...defaultTopology, ...topology })
  const problem = cluster.enter("kubectl apply -f -", workloads)
  if (problem !== "") throw new Error(problem)
  cluster.run(seconds(30))
  return cluster
}

/** Runs steps and goals to their end in a fork of a cluster. They are named step-0, goal-0 and so on. */
export function runScript(
  cluster: HeadlessCluster,
  steps: readonly JsonObject[],
  ...goals: readonly JsonObject[]
): HeadlessCluster {
  const named = (prefix: string, parts: readonly JsonObject[]): readonly JsonObject[] =>
    parts.map((part, i) => ({ name: `${prefix}-${i}`, ...part }))
  const headless = cluster.fork()
  headless.sendToRunner({
    type: "play/start",
    script: validScript({ timeline: named("step", steps), goals: named("goal", goals) }),
  })
  headless.runUntil(() => headless.hasEnded, minutes(15))
  return headless
}

/** Injects a fault. Returns "acts" if a symptom is absent before it and present during it, and `healed` follows; otherwise what went wrong. */
export function outcomeOf(
  cluster: HeadlessCluster,
  fault: JsonObject,
  symptom: string,
  healed = `!(${symptom})`,
): string {
  const end = typeof fault["duration"] === "string" ? fault["duration"] : "10s"
  const headless = runScript(
    cluster,
    [{ at: "3s", fault }],
    { name: "before", mode: "Never", within: "2s", expect: symptom },
    { name: "during", since: "step-0", within: end, expect: `since('step-0') > duration('0s') && (${symptom})` },
    {
      name: "after",
      since: "step-0",
      within: "8m",
      stable: "3s",
      expect: `since('step-0') > duration('${end}') && (${healed})`,
    },
  )
  const report = headless.warnings.find(({ path }) => path === "timeline[0]")?.message
  return report ?? (headless.scenarioRun?.status === "passed" ? "acts" : `failed: ${headless.scenarioRun?.why}`)
}
