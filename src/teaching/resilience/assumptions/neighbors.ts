// What a Pod expects to run beside it: an autoscaler, a scheduler, other Pods and controllers, and profiles on its node.
import { fromObject, matches, type SelectorObject } from "../../../core/api/selectors.ts"
import { listAt, nameOf, numberAt, textAt } from "../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { kubectl } from "../../diagnosis/evidence.ts"
import { kindOf, namespaceOf } from "../manifest.ts"
import { containerPath, containersOf, podLabelsOf, type Draft } from "../pod-specs.ts"
import type { Assumption } from "./contract.ts"
import { fieldIn, type Preparation, type Workload } from "./preparation.ts"

export function adaptToNeighbors(it: Preparation): void {
  for (const workload of it.workloads) {
    startAtMinReplicas(it, workload.object)
    dropSurroundings(it, workload)
  }
}

/** An autoscaled workload is tested at its smallest, which is how it runs when there is little load. */
function startAtMinReplicas(it: Preparation, object: Draft): void {
  const { spec } = object
  const autoscaler = it.all("HorizontalPodAutoscaler").find((each) => scales(each, object))
  const replicas = numberAt(autoscaler, "spec", "minReplicas") || 1
  if (!autoscaler || !isObject(spec) || (spec["replicas"] ?? 1) === replicas) return
  const holds = it.assume({
    id: `min-replicas/${namespaceOf(object)}/${nameOf(object)}`,
    text: `There is little load, so ${kindOf(object)} ${nameOf(object)} has its HorizontalPodAutoscaler's minReplicas, ${replicas}.`,
    symptoms: [],
    fields: [fieldIn(autoscaler, "spec.minReplicas")],
    control: "withdraw",
  })
  if (holds) object["spec"] = { ...spec, replicas }
}

const scales = (autoscaler: JsonObject, object: JsonObject): boolean =>
  namespaceOf(autoscaler) === namespaceOf(object) &&
  textAt(autoscaler, "spec", "scaleTargetRef", "kind") === kindOf(object) &&
  textAt(autoscaler, "spec", "scaleTargetRef", "name") === nameOf(object)

/** Fields that need something on a node or beside the Pod, and without which the Pod behaves the same. */
function dropSurroundings(it: Preparation, { object, spec, field }: Workload): void {
  const drop = (parent: Draft, key: string, path: string, assumption: Omit<Assumption, "fields">): void => {
    if (it.assume({ ...assumption, fields: [field(path)], control: "withdraw" })) delete parent[key]
  }
  const scheduler = textAt(spec, "schedulerName")
  if (scheduler !== "" && scheduler !== "default-scheduler")
    drop(spec, "schedulerName", "schedulerName", {
      id: `scheduler/${scheduler}`,
      text: `The scheduler ${scheduler} runs.`,
      command: "kubectl get pods -A",
      symptoms: ["pending"],
      gate: { name: "scheduled", word: scheduler },
    })
  if (listAt(spec, "readinessGates").length > 0)
    drop(spec, "readinessGates", "readinessGates", {
      id: "readiness-gates",
      text: "A controller sets the conditions of the Pod's readinessGates.",
      command: kubectl("get pods -o wide", namespaceOf(object)),
      symptoms: ["unready", "unreachable"],
      gate: { name: "ready", word: "assumed" },
    })
  const terms = listAt(spec, "affinity", "podAffinity", "requiredDuringSchedulingIgnoredDuringExecution")
  const isInText = (term: JsonObject): boolean => {
    const selector = fromObject((term["labelSelector"] ?? {}) as SelectorObject)
    return selector.ok && it.workloads.some((each) => matches(selector.value, podLabelsOf(each.object)))
  }
  if (!terms.every(isInText))
    drop(spec["affinity"] as Draft, "podAffinity", "affinity.podAffinity", {
      id: `affinity/${namespaceOf(object)}/${nameOf(object)}`,
      text: `The Pods that ${nameOf(object)} must run beside exist. The text does not have them.`,
      command: kubectl("get pods -o wide --show-labels", namespaceOf(object)),
      symptoms: ["pending"],
      gate: { name: "scheduled", word: "affinity" },
    })
  for (const owner of [spec, ...containersOf(spec)])
    for (const key of ["seccompProfile", "appArmorProfile"]) {
      const profile = textAt(owner, "securityContext", key, "localhostProfile")
      const path = `${owner === spec ? "" : `${containerPath(spec, owner)}.`}securityContext.${key}`
      if (profile === "") continue
      drop(owner["securityContext"] as Draft, key, path, {
        id: `profile/${profile}`,
        text: `The profile ${profile} is installed on the node, and allows what the program does.`,
        symptoms: ["config", "crash"],
      })
    }
}
