import { conditionOf, textAt } from "../../../../core/base/json-path.ts"
import { runtimeUnits } from "../../../../machine/config/runtimes.ts"
import { monitorGrace } from "../../../../kubernetes/controllers/node-lifecycle/health.ts"
import type { Reason } from "../../../why/contract.ts"
import type { ProcessState, ClusterSnapshot } from "../../facts/snapshot.ts"
import { balancerOutage } from "./api-balancer.ts"
import { clockOf, isDeleting, reason, sinceOf, type Diagnosis } from "../../rule.ts"

/**
 * A Node that is not ready, or that still appears Ready although its heartbeats have stopped: what the cluster reports,
 * together with the machine's real state.
 */
export const nodeNotReady: Diagnosis = {
  kinds: ["Node"],
  reasons(subject, ctx) {
    const { key, name, object } = subject
    const ready = conditionOf(object, "Ready")
    const silent = missingHeartbeats(ctx, name)
    if (silent.length > 0) return silent
    if (isDeleting(subject) || textAt(ready, "status") === "True") return notRunningOn(ctx, name, "runtime")
    const about = { name, reason: textAt(ready, "reason"), message: textAt(ready, "message") }
    return [
      reason(textAt(ready, "status") === "Unknown" ? "not/node-unknown" : "not/node-not-ready", about, key, {
        since: sinceOf(ctx, textAt(ready, "lastTransitionTime")),
        reasons: [
          ...notRunningOn(ctx, name, "runtime"),
          ...(about.message.includes("cni plugin not initialized")
            ? [reason("not/no-cni", { name }, `hosts/${name}`)]
            : []),
        ],
      }),
    ]
  },
}

/** Why a node sends no heartbeats, from its Lease and the machine's real state. Empty if its kubelet works. */
export function missingHeartbeats(ctx: ClusterSnapshot, name: string): readonly Reason[] {
  const lease = ctx.object(`leases/kube-node-lease/${name}`)
  const renewed = textAt(lease, "spec", "renewTime")
  const since = sinceOf(ctx, renewed)
  const machine = machineOf(ctx, name)
  const isExpired = since !== undefined && ctx.now - since > monitorGrace
  if (machine.length === 0 && !isExpired) return []
  const error = processOn(ctx, name, "kubelet")?.error
  const failing = error === undefined ? [] : machineReason(name, "kubelet-failing", error)
  const reasons = machine.length > 0 ? machine : [...balancerOutage(ctx), ...failing]
  return [reason("not/node-silent", { name, renewed: clockOf(renewed) }, `nodes/${name}`, { since, reasons })]
}

function machineOf(ctx: ClusterSnapshot, name: string): readonly Reason[] {
  const machine = ctx.machines.find((each) => each.name === name)
  if (!machine) return []
  if (machine.condition !== "up") return machineReason(name, machine.condition)
  if (machine.joining && !machine.cut) return machineReason(name, "joining")
  const notRunning = notRunningOn(ctx, name, "kubelet")
  return notRunning.length === 0 && machine.cut ? machineReason(name, "cut") : notRunning
}

/** Reports that the kubelet or runtime is not running. Empty if it is. */
export function notRunningOn(ctx: ClusterSnapshot, name: string, process: "kubelet" | "runtime"): readonly Reason[] {
  const units = process === "kubelet" ? [process] : runtimeUnits
  const notRunning = units
    .map((unit) => processOn(ctx, name, unit))
    .find((each) => each && each.condition !== "running")
  const { condition = "running", error } = notRunning ?? {}
  if (condition === "ended" && error !== undefined) return machineReason(name, `${process}-failed`, error)
  return condition === "running" ? [] : machineReason(name, `${process}-${condition}`)
}

const processOn = (ctx: ClusterSnapshot, machine: string, name: string): ProcessState | undefined =>
  ctx.machines.find((each) => each.name === machine)?.processes.find((each) => each.name === name)

const machineReason = (host: string, context: string, error?: string): readonly Reason[] => [
  reason("not/machine", { host, context, ...(error === undefined ? {} : { error }) }, `hosts/${host}`),
]
