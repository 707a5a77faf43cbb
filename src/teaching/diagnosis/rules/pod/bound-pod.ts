import { conditionOf, listAt, textAt } from "../../../../core/base/json-path.ts"
import type { Reason } from "../../../why/contract.ts"
import { containerReasons } from "./containers.ts"
import { missingHeartbeats } from "../node/node-not-ready.ts"
import {
  eventsOf,
  isDeleting,
  reason,
  sinceOf,
  type DiagnosisContext,
  type Diagnosis,
  type Subject,
} from "../../rule.ts"
import { volumeWaits } from "../storage/claims.ts"

/**
 * Why a scheduled Pod is not working: for example, its Node is gone, it has failed, or its volumes, containers or
 * readiness gates are not ready. A kubelet that is not reporting is a reason even if the Pod still appears ready.
 */
export const boundPod: Diagnosis = {
  kinds: ["Pod"],
  reasons(subject, ctx) {
    const { object, key, name } = subject
    const node = textAt(object, "spec", "nodeName")
    if (node === "" || isDeleting(subject)) return []
    if (!ctx.object(`nodes/${node}`)) return [reason("not/no-node", { name, node }, key)]
    const phase = textAt(object, "status", "phase")
    if (phase === "Succeeded") return []
    if (phase === "Failed") return [failed(subject), ...containerReasons(subject, ctx)]
    const silent = missingHeartbeats(ctx, node)
    if (silent.length > 0)
      return [reason("not/kubelet-silent", { name, node }, key, { since: silent[0]?.since, reasons: silent })]
    if (textAt(conditionOf(object, "Ready"), "status") === "True") return []
    const start = starting(subject, ctx)
    const hasSandbox = textAt(conditionOf(object, "PodReadyToStartContainers"), "status") === "True"
    // An init container also waits while a volume or the sandbox fails.
    const own =
      start.say === "not/start-fails" && !hasSandbox ? [] : [...containerReasons(subject, ctx), ...gates(subject, ctx)]
    const found = [...volumeWaits(subject, ctx), ...own]
    return found.length > 0 ? found : [start]
  },
}

function failed({ object, key, name }: Subject): Reason {
  return reason(
    "not/failed",
    { name, reason: textAt(object, "status", "reason") || "Error", message: textAt(object, "status", "message") },
    key,
  )
}

/** Readiness gates whose conditions are not yet True. */
function gates({ object, key, name }: Subject, ctx: DiagnosisContext): readonly Reason[] {
  return listAt(object, "spec", "readinessGates")
    .map((gate) => textAt(gate, "conditionType"))
    .filter((type) => textAt(conditionOf(object, type), "status") !== "True")
    .map((condition) =>
      reason("not/readiness-gate", { name, condition }, key, {
        since: sinceOf(ctx, textAt(conditionOf(object, condition), "lastTransitionTime")),
      }),
    )
}

/**
 * The reason for a Pod that is not ready although no container reports a problem. The kubelet must still be mounting
 * volumes, creating the sandbox or pulling images, and the Pod's Events show any failure.
 */
function starting(subject: Subject, ctx: DiagnosisContext): Reason {
  const { object, key, name } = subject
  const node = textAt(object, "spec", "nodeName")
  const last = eventsOf(ctx, subject).findLast((event) =>
    ["FailedMount", "FailedCreatePodSandBox", "Pulling", "Pulled"].includes(event.reason),
  )
  const since = last
    ? sinceOf(ctx, last.last)
    : sinceOf(ctx, textAt(conditionOf(object, "PodScheduled"), "lastTransitionTime"))
  const failing = last?.reason.startsWith("Failed") === true
  if (failing)
    return reason("not/start-fails", { name, node, message: last.message, count: last.count }, key, { since })
  return reason(
    "not/starting",
    { name, node, ...(last?.reason === "Pulling" ? { context: "pulling", message: last.message } : {}) },
    key,
    { since },
  )
}
