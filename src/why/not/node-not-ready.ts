import { numberAt, textAt } from "../../base/json-path.ts"
import { runtimeUnits } from "../../config/runtimes.ts"
import { monitorGrace } from "../../controllers/node-lifecycle/health.ts"
import type { Reason } from "../contract.ts"
import type { ProcessSeen, Seen } from "./seen.ts"
import { clockOf, conditionOf, isDeleting, reason, sinceOf, type Situation } from "./situation.ts"

/** A Node that is not ready: what the cluster reports, together with the machine's real state. */
export const nodeNotReady: Situation = {
  kinds: ["Node"],
  reasons(subject, look) {
    const { key, name, object } = subject
    const ready = conditionOf(object, "Ready")
    if (isDeleting(subject) || textAt(ready, "status") === "True")
      return silentNode(look, name).filter(() => look.object(key) !== undefined)
    const silent = silentNode(look, name)
    if (silent.length > 0) return silent
    const about = { name, reason: textAt(ready, "reason"), message: textAt(ready, "message") }
    return [
      reason(textAt(ready, "status") === "Unknown" ? "not/node-unknown" : "not/node-not-ready", about, key, {
        since: sinceOf(look, textAt(ready, "lastTransitionTime")),
        reasons: [
          ...awayOn(look, name, "runtime"),
          ...(about.message.includes("cni plugin not initialized")
            ? [reason("not/no-cni", { name }, `hosts/${name}`)]
            : []),
        ],
      }),
    ]
  },
}

/** Why a node sends no heartbeats, from its Lease and the machine's real state. Empty if its kubelet works. */
export function silentNode(look: Seen, name: string): readonly Reason[] {
  const lease = look.object(`leases/kube-node-lease/${name}`)
  const renewed = textAt(lease, "spec", "renewTime")
  const since = sinceOf(look, renewed)
  const machine = machineOf(look, name)
  const isOver =
    since !== undefined && look.now - since > Math.max(monitorGrace, numberAt(lease, "spec", "leaseDurationSeconds"))
  if (machine.length === 0 && !isOver) return []
  const error = processOn(look, name, "kubelet")?.error
  const reasons = machine.length === 0 && error !== undefined ? told(name, "kubelet-failing", error) : machine
  return [reason("not/node-silent", { name, renewed: clockOf(renewed) }, `nodes/${name}`, { since, reasons })]
}

function machineOf(look: Seen, name: string): readonly Reason[] {
  const machine = look.machines.find((each) => each.name === name)
  if (!machine) return []
  if (machine.condition !== "up") return told(name, machine.condition)
  if (machine.joining && !machine.cut) return told(name, "joining")
  const away = awayOn(look, name, "kubelet")
  return away.length === 0 && machine.cut ? told(name, "cut") : away
}

/** Reports that the kubelet or runtime is not running. Empty if it is. */
function awayOn(look: Seen, name: string, process: "kubelet" | "runtime"): readonly Reason[] {
  const units = process === "kubelet" ? [process] : runtimeUnits
  const away = units.map((unit) => processOn(look, name, unit)).find((each) => each && each.condition !== "running")
  const { condition = "running", error } = away ?? {}
  if (condition === "ended" && error !== undefined) return told(name, `${process}-failed`, error)
  return condition === "running" ? [] : told(name, `${process}-${condition}`)
}

const processOn = (look: Seen, machine: string, name: string): ProcessSeen | undefined =>
  look.machines.find((each) => each.name === machine)?.processes.find((each) => each.name === name)

const told = (host: string, context: string, error?: string): readonly Reason[] => [
  reason("not/machine", { host, context, ...(error === undefined ? {} : { error }) }, `hosts/${host}`),
]
