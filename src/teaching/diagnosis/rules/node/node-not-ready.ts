import { conditionOf, textAt } from "../../../../core/base/json-path.ts"
import { monitorGrace } from "../../../../kubernetes/controllers/node-lifecycle/health.ts"
import { runtimeUnits } from "../../../../machine/config/runtimes.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { defineError, withMeaning, type KnownError } from "../../errors.ts"
import type { Evidence } from "../../evidence.ts"
import type { ClusterSnapshot, ProcessState } from "../../facts/snapshot.ts"
import type { GateName } from "../../gates.ts"
import { clockOf, isDeleting, sinceOf, type Rule } from "../../rule.ts"
import { balancerOutage } from "./api-balancer.ts"
import { machineEvidence } from "./machine-evidence.ts"

export const nodeSilent = defineCause("not/node-silent", {
  text: "The kubelet on {{name}} has not renewed its Lease since {{renewed}}.",
  gate: "ready",
})
export const nodeUnknown = defineCause("not/node-unknown", {
  text: "The node lifecycle controller set the Ready condition of {{name}} to Unknown: {{message}}",
  gate: "ready",
})
export const reportsNotReady = defineCause("not/node-not-ready", {
  text: "The kubelet on {{name}} reports that the node is not ready: {{reason}}. {{message}}",
  gate: "ready",
})
const noNetworkPlugin = defineCause("not/no-cni", {
  text: "No network add-on has written a CNI configuration to /etc/cni/net.d on {{name}}. The add-on must run there, and the Node needs a Pod CIDR.",
  gate: "networkPlugin",
})
export const machineFails = defineCause("not/machine", {
  text: {
    down: "The machine {{host}} is off. The control plane sees only missed heartbeats.",
    hung: "The machine {{host}} is frozen. The control plane sees only missed heartbeats.",
    cut: "The machine {{host}} is disconnected from the network. The control plane sees only missed heartbeats.",
    joining:
      "{{host}} was re-imaged and has not joined again. kubeadm join is refused until the old Node is NotReady, which takes about a minute. Each attempt is in /var/log/cloud-init-output.log on the machine.",
    "runtime-starting": "The container runtime on {{host}} is starting.",
    "runtime-stopped": "The container runtime on {{host}} is stopped.",
    "runtime-ended": "The container runtime on {{host}} has exited.",
    "runtime-hung": "The container runtime on {{host}} is frozen.",
    "kubelet-starting": "The kubelet on {{host}} is starting.",
    "kubelet-stopped": "The kubelet on {{host}} is stopped.",
    "kubelet-ended": "The kubelet on {{host}} has exited.",
    "kubelet-failed": "The kubelet on {{host}} fails to start: {{error}}",
    "kubelet-failing": "The kubelet on {{host}} is running but cannot use the API server: {{error}}",
    "kubelet-hung": "The kubelet on {{host}} is frozen.",
  },
})

const machineErrors: readonly KnownError<ClusterSnapshot>[] = [
  defineError("cause/kubelet-certificate", {
    pattern: /certificate has expired/,
    text: "The kubelet on {{host}} cannot use the API server, because a certificate has expired.",
    gate: "credentials",
  }),
  defineError("cause/cri-disabled", {
    pattern: /unknown service runtime\.v1\.RuntimeService/,
    text: "The container runtime on {{host}} does not serve the CRI, so the kubelet cannot start. That happens when containerd starts with cri under disabled_plugins in its config.toml.",
    gate: "runtime",
    evidence: (ctx, about) => machineEvidence(textAt(about, "host"), "runtime", ctx),
  }),
]

/**
 * A Node that is not ready, or that still appears Ready although its heartbeats have stopped: what the cluster reports,
 * together with the machine's real state.
 */
export const nodeNotReady: Rule = {
  kinds: ["Node"],
  reasons(subject, ctx) {
    const { key, name, object } = subject
    const ready = conditionOf(object, "Ready")
    const silent = missingHeartbeats(ctx, name)
    if (silent.length > 0) return silent
    if (isDeleting(subject) || textAt(ready, "status") === "True") return notRunningOn(ctx, name, "runtime")
    const about = { name, reason: textAt(ready, "reason"), message: textAt(ready, "message") }
    return [
      (textAt(ready, "status") === "Unknown" ? nodeUnknown : reportsNotReady)(about, key, {
        evidence: () => machineEvidence(name, "ready", ctx),
        since: sinceOf(ctx, textAt(ready, "lastTransitionTime")),
        reasons: [
          ...notRunningOn(ctx, name, "runtime"),
          ...(about.message.includes("cni plugin not initialized") ? [noNetworkPlugin({ name }, `hosts/${name}`)] : []),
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
  const failing = error === undefined ? [] : [machineReason(ctx, name, "kubelet-failing", error)]
  const reasons = machine.length > 0 ? machine : [...balancerOutage(ctx), ...failing]
  // Once the load balancer or the kubelet is at fault, its log says more than the Node.
  const evidence = (): Evidence | undefined => machineEvidence(name, reasons[0]?.gate ?? "ready", ctx)
  return [nodeSilent({ name, renewed: clockOf(renewed) }, `nodes/${name}`, { since, reasons, evidence })]
}

function machineOf(ctx: ClusterSnapshot, name: string): readonly Reason[] {
  const machine = ctx.machines.find((each) => each.name === name)
  if (!machine) return []
  if (machine.condition !== "up") return [machineReason(ctx, name, machine.condition)]
  if (machine.joining && !machine.cut) return [machineReason(ctx, name, "joining")]
  const notRunning = notRunningOn(ctx, name, "kubelet")
  return notRunning.length === 0 && machine.cut ? [machineReason(ctx, name, "cut")] : notRunning
}

/** Reports that the kubelet or runtime is not running. Empty if it is. */
export function notRunningOn(ctx: ClusterSnapshot, name: string, process: "kubelet" | "runtime"): readonly Reason[] {
  const units = process === "kubelet" ? [process] : runtimeUnits
  const notRunning = units
    .map((unit) => processOn(ctx, name, unit))
    .find((each) => each && each.condition !== "running")
  const { condition = "running", error } = notRunning ?? {}
  if (condition === "ended" && error !== undefined) return [machineReason(ctx, name, `${process}-failed`, error)]
  return condition === "running" ? [] : [machineReason(ctx, name, `${process}-${condition}`)]
}

const processOn = (ctx: ClusterSnapshot, machine: string, name: string): ProcessState | undefined =>
  ctx.machines.find((each) => each.name === machine)?.processes.find((each) => each.name === name)

const badCredentials = /Unauthorized|x509|certificate|forbidden/i

/** `state` is a variant of the cause's text. */
function gateOf(state: string, error: string): GateName {
  if (state.startsWith("runtime-")) return "runtime"
  if (state === "down" || state === "hung") return "machine"
  if (state === "joining") return "registered"
  if (state === "cut") return "apiServer"
  if (state !== "kubelet-failing") return "kubelet"
  return badCredentials.test(error) ? "credentials" : "apiServer"
}

function machineReason(ctx: ClusterSnapshot, host: string, state: string, error = ""): Reason {
  const gate = gateOf(state, error)
  const symptom = machineFails({ host, context: state, ...(error && { error }) }, `hosts/${host}`, {
    gate,
    isWaiting: /starting|joining/.test(state),
    evidence: () => machineEvidence(host, gate, ctx),
  })
  return withMeaning(symptom, machineErrors, ctx)
}
