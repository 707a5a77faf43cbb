// What the journal notes about an object or a machine.
import { pod as podKind } from "../../../core/api/kinds/index.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { controllerOf, type ApiObject } from "../../../core/api/meta.ts"
import { cellOf } from "../../../core/api/table-cells.ts"
import { conditionOf, numberAt, textAt, valueAt, listAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Host } from "../../../core/sim/host.ts"
import type { KernelApi } from "../../../core/sim/kernel-api.ts"
import { isCutOff } from "../cut-off.ts"
import { objectAt } from "../observe.ts"
import { podLook } from "../pod-look.ts"
import type { Status } from "./journal.ts"

/** The keys in etcd that have a status. */
export const journalledKeys = /^(pods|nodes|deployments|statefulsets|endpoints)\/|^leases\/kube-system\/kube-/

export function objectStatus(kernel: KernelApi, object: JsonObject, before: Status | undefined): Status {
  switch (textAt(object, "kind")) {
    case "Pod":
      return podStatus(kernel, object as Pod, before)
    case "Node":
      return nodeStatus(object)
    case "Endpoints":
      return listAt(object, "subsets").some((subset) => listAt(subset, "addresses").length > 0)
        ? { state: "Has ready endpoints", look: "ready" }
        : { state: "No ready endpoints", look: "failed" }
    case "Lease": {
      const [holder] = textAt(object, "spec", "holderIdentity").split("_")
      return holder ? { state: `Leader: ${holder}`, look: "completed" } : { state: "No leader", look: "notReady" }
    }
    default:
      return workloadStatus(object)
  }
}

function workloadStatus(workload: JsonObject): Status {
  const state = `replicas: ${numberAt(workload, "spec", "replicas")}`
  const isStuck = textAt(conditionOf(workload, "Progressing"), "reason") === "ProgressDeadlineExceeded"
  // Each attempt names another Pod.
  const refusal = textAt(conditionOf(workload, "ReplicaFailure"), "message").replace(/^pods "[^"]*" is /, "")
  const detail = [
    ...(isStuck ? ["Rollout stuck: ProgressDeadlineExceeded"] : []),
    ...(refusal === "" ? [] : [`FailedCreate: ${refusal}`]),
  ].join("; ")
  return detail === ""
    ? { state, look: "completed" }
    : { state, look: "failed", detail: detail.slice(0, detailLengthMax) }
}

function podStatus(kernel: KernelApi, pod: Pod, before: Status | undefined): Status {
  const { labels = {}, annotations = {} } = pod.metadata
  const uid = annotations["kubernetes.io/config.mirror"] ?? pod.metadata.uid ?? ""
  const look = podLook(pod, false)
  const column = cellOf(podKind, "Status", pod)
  const detail = look === "terminating" ? "" : podProblem(pod)
  return {
    state: column !== "Running" ? column : look === "ready" ? "Ready" : "Not ready",
    look: column === "Completed" && look === "notReady" ? "completed" : look,
    ...(detail !== "" && { detail }),
    pod: {
      uid,
      // The owners may be deleted before the Pod is.
      group: before?.pod?.uid === uid ? before.pod.group : workloadKey(kernel, pod),
      node: pod.spec.nodeName ?? "",
      ip: pod.spec.hostNetwork ? "" : (pod.status.podIP ?? ""),
      image: pod.spec.containers[0]?.image ?? "",
      template: labels["pod-template-hash"] ?? labels["controller-revision-hash"] ?? "",
    },
  }
}

const detailLengthMax = 200

function podProblem(pod: Pod): string {
  const scheduled = conditionOf(pod, "PodScheduled")
  const configError = pod.status.containerStatuses?.find(({ state }) => state?.waiting?.reason?.startsWith("Create"))
  const message = textAt(scheduled, "message") || (configError?.state?.waiting?.message ?? pod.status.message ?? "")
  return message.replace(/ (no new claims|preemption:).*/s, "").slice(0, detailLengthMax)
}

function workloadKey(kernel: KernelApi, pod: Pod): string {
  const { namespace } = pod.metadata
  const ownerKey = (object: ApiObject | undefined): string | undefined => {
    const owner = object && controllerOf(object)
    return owner && `${owner.kind.toLowerCase()}s/${namespace}/${owner.name}`
  }
  const key = ownerKey(pod)
  if (key === undefined) return `namespaces/${namespace}`
  const isIntermediate = /^(replicasets|jobs)\//.test(key)
  return (isIntermediate ? ownerKey(objectAt(kernel, key) as ApiObject | undefined) : undefined) ?? key
}

function nodeStatus(node: JsonObject): Status {
  const statusOf = (type: string): string => textAt(conditionOf(node, type), "status")
  if (statusOf("Ready") === "Unknown") return { state: "Unknown", look: "unknown" }
  if (statusOf("Ready") !== "True") return { state: "NotReady", look: "failed" }
  const restrictions = [
    ...(valueAt(node, ["spec", "unschedulable"]) === true ? ["SchedulingDisabled"] : []),
    ...["MemoryPressure", "DiskPressure"].filter((type) => statusOf(type) === "True"),
  ]
  return { state: ["Ready", ...restrictions].join(", "), look: restrictions.length > 0 ? "notReady" : "ready" }
}

/** What is really wrong with a machine, whatever its Node reports. */
export type MachineFailure = "off" | "frozen" | "disconnected" | "kubeletStopped"

export function machineFailure(kernel: KernelApi, host: Host): MachineFailure | undefined {
  if (host.removed) return objectAt(kernel, `nodes/${host.spec.name}`) && "off"
  if (host.condition !== "up") return host.condition === "down" ? "off" : "frozen"
  if (isCutOff(kernel, host.id)) return "disconnected"
  return host.stopped.includes("kubelet") ? "kubeletStopped" : undefined
}
