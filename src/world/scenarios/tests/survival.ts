// The test step `survives`: disrupts the whole copy, and then requires that what was working still works.
import { numberAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { minutes, seconds, type Micros } from "../../../core/base/time.ts"
import { singleQuoted } from "../../../machine/shell/quote.ts"
import type { ClusterReader } from "../conditions/cluster-reader.ts"
import { kinds, leaseFacts, nodeFacts } from "../conditions/objects.ts"
import { workloadFacts } from "../conditions/workloads.ts"
import { isInScope, type Preserve } from "../preserve/rules.ts"
import { startCommand, type RunContext } from "../run-context.ts"
import type { Disruption } from "../script/test.ts"
import { machinesOf } from "../targets.ts"
import type { Working } from "./test-state.ts"

interface Timing {
  /** Nothing is judged before this time, because the API still shows the state from before. */
  readonly earliest: Micros
  /** By this time, everything must work again. */
  readonly deadline: Micros
}

const timings: Readonly<Record<Disruption, Timing>> = {
  NewPods: { earliest: seconds(3), deadline: minutes(3) },
  Reboot: { earliest: seconds(60), deadline: minutes(4) },
  Time: { earliest: minutes(4), deadline: minutes(5) },
}

/** A Node stays Ready for a while after its kubelet has stopped, so its Lease is read too. */
const heartbeatAgeMax = seconds(30)

const workloadKinds = [kinds.deployments, kinds.statefulSets, kinds.daemonSets]

/** The Ready nodes and the workloads that have all their Pods, within the scope that the goal answers for. */
export function workingIn({ store, now, epochMicros }: ClusterReader, preserve: Preserve = {}): readonly Working[] {
  if (!store) return []
  const hasHeartbeat = (node: string): boolean => {
    const lease = store.object(kinds.leases, node, "kube-node-lease") as JsonObject | undefined
    return lease !== undefined && numberAt(leaseFacts.of(lease, epochMicros + now), "age") < heartbeatAgeMax
  }
  const nodes = store
    .objects(kinds.nodes)
    .map((node) => nodeFacts.of(node, 0))
    .flatMap((node) => (node["ready"] === "True" ? [textAt(node, "name")] : []))
    .filter((name) => hasHeartbeat(name) && isInScope(preserve, [name]))
    .map((name): Working => ({ title: `Node ${name}`, namespace: "", pods: [], restarts: 0 }))
  const workloads = workloadKinds
    .flatMap((kind) => store.objects(kind))
    .flatMap((workload): Working[] => {
      const { name, namespace = "" } = workload.metadata
      const { replicas, ready, pods } = workloadFacts(store, workload)
      if (ready < replicas || !isInScope(preserve, [namespace])) return []
      const restarts = pods.reduce((sum, pod) => sum + numberAt(pod, "restarts"), 0)
      const title = `${workload.kind} ${namespace}/${name}`
      return [{ title, namespace, pods: pods.map((pod) => textAt(pod, "name")), restarts }]
    })
  return [...nodes, ...workloads]
}

/** Begins the disruption. Nothing waits for its commands. The first reboot is called `name`, so that its failure is seen. */
export function disrupt(ctx: RunContext, name: string, disruption: Disruption, working: readonly Working[]): void {
  if (disruption === "Reboot")
    for (const [i, { id }] of machinesOf(ctx, name, { roles: ["worker", "control-plane", "etcd"] }, {}).entries())
      startCommand(ctx, i === 0 ? name : `${name}/${i}`, "reboot", { host: id })
  if (disruption !== "NewPods") return
  for (const [i, { namespace, pods }] of working.entries()) {
    const line = `kubectl delete pods --now --wait=false -n ${[namespace, ...pods].map(singleQuoted).join(" ")}`
    if (pods.length > 0) startCommand(ctx, `${name}/${i}`, line)
  }
}

const consequences: Readonly<Record<Disruption, string>> = {
  NewPods: "is not ready again after its Pods are replaced",
  Reboot: "is not ready again after the machines reboot",
  Time: "does not keep running for the next few minutes",
}

/** Whether the cluster has come through, or else the feedback on what has not. */
export function judgeSurvival(
  disruption: Disruption,
  before: readonly Working[],
  now: () => readonly Working[],
  elapsed: number,
): "done" | "running" | { readonly evidence: string; readonly feedback: string } {
  const { earliest, deadline } = timings[disruption]
  if (elapsed < earliest) return "running"
  const current = new Map(now().map((each) => [each.title, each]))
  const lost = before.find(({ title, restarts }) => {
    const after = current.get(title)
    return !after || (disruption === "Time" && after.restarts > restarts)
  })
  if (!lost) return "done"
  if (elapsed < deadline) return "running"
  return { evidence: `survives: ${disruption}`, feedback: `${lost.title} ${consequences[disruption]}.` }
}
