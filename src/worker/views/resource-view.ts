import { templateGeneration } from "../../core/api/kinds/apps/daemon-set.ts"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import type { Kind } from "../../core/api/kind.ts"
import { controllerOf, type ApiObject } from "../../core/api/meta.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { revisionAnnotation } from "../../kubernetes/controllers/deployment/revisions.ts"
import { cellOf } from "../../core/api/table-cells.ts"
import { conditionOf, listAt, numberAt, text, textAt } from "../../core/base/json-path.ts"
import { modelTime } from "./pod-view.ts"
import { webAddressOf } from "./web-address.ts"
import type { EndpointView, Look, ResourceView } from "../protocol/protocol.ts"

/** The page's summary of an object that is neither a Pod nor a Node. For a Service, `slices` are its EndpointSlices. */
export function viewResource(
  key: string,
  object: ApiObject,
  epochMicros: number,
  slices: readonly JsonObject[],
): ResourceView {
  const { metadata, apiVersion, kind } = object
  const known = builtinRegistry.byKind(apiVersion, kind)
  const endpoints = known?.kind === "Service" ? endpointsOf(slices) : undefined
  const revision = revisionOf(object)
  const webAddress = known && webAddressOf(object)
  const nonPodAddresses = known?.kind === "Service" ? nonPodAddressesOf(slices) : []
  return {
    key,
    kind,
    apiVersion,
    namespace: metadata.namespace ?? "",
    name: metadata.name,
    uid: metadata.uid ?? "",
    owner: controllerOf(object)?.uid ?? "",
    look: metadata.deletionTimestamp ? "terminating" : !known ? "none" : lookOf(object, endpoints, nonPodAddresses),
    summary: known ? summaryOf(known, object) : "",
    createdAt: modelTime(metadata.creationTimestamp, epochMicros),
    deleting: metadata.deletionTimestamp !== undefined,
    // A custom resource is never flagged as not simulated. No built-in component acts on it in a real cluster either,
    // so nothing is missing.
    simulated: known?.simulated ?? true,
    ...(known?.subresources.includes("scale") ? { replicas: numberAt(object, "spec", "replicas") } : {}),
    ...(webAddress ? { webAddress } : {}),
    ...(revision > 0 ? { revision } : {}),
    ...(endpoints ? { endpoints, nonPodAddresses } : {}),
  }
}

const revisionOf = ({ metadata: { annotations = {} } }: ApiObject): number =>
  Number(annotations[revisionAnnotation] ?? annotations[templateGeneration] ?? 0)

/**
 * How each kind is summarized: the `kubectl get` columns to show, the separator between them (`join`), and a suffix
 * (`unit`, or `unitOfOne` after "1"). Other kinds have no summary.
 */
const summaries: Readonly<
  Record<
    string,
    { readonly columns: readonly string[]; readonly join: string; readonly unit: string; readonly unitOfOne?: string }
  >
> = {
  Deployment: { columns: ["Ready"], join: "", unit: " ready" },
  ReplicaSet: { columns: ["Ready", "Desired"], join: "/", unit: " ready" },
  DaemonSet: { columns: ["Ready", "Desired"], join: "/", unit: " ready" },
  StatefulSet: { columns: ["Ready"], join: "", unit: " ready" },
  Job: { columns: ["Completions"], join: "", unit: " done" },
  CronJob: { columns: ["Schedule"], join: "", unit: "" },
  PersistentVolumeClaim: { columns: ["Status"], join: "", unit: "" },
  Service: { columns: ["Cluster-IP", "Port(s)"], join: ":", unit: "" },
  EndpointSlice: { columns: ["Endpoints", "Ports"], join: " : ", unit: "" },
  Endpoints: { columns: ["Endpoints"], join: "", unit: "" },
  ConfigMap: { columns: ["Data"], join: "", unit: " keys", unitOfOne: " key" },
  Secret: { columns: ["Type", "Data"], join: ", ", unit: " keys", unitOfOne: " key" },
  Namespace: { columns: ["Status"], join: "", unit: "" },
  PriorityClass: { columns: ["Value"], join: "", unit: "" },
  ControllerRevision: { columns: ["Revision"], join: "", unit: "" },
  IPAddress: { columns: ["ParentRef"], join: "", unit: "" },
  ServiceCIDR: { columns: ["CIDRs"], join: "", unit: "" },
}

function summaryOf(kind: Kind, object: ApiObject): string {
  const summary = summaries[kind.kind]
  if (!summary) return ""
  const cells = summary.columns.map((heading) => cellOf(kind, heading, object)).filter((cell) => cell !== "<none>")
  const unit = cells.at(-1) === "1" ? (summary.unitOfOne ?? summary.unit) : summary.unit
  const [ingress] = kind.kind === "Service" ? listAt(object, "status", "loadBalancer", "ingress") : []
  const external = textAt(ingress, "ip")
  return cells.join(summary.join) + unit + (external === "" ? "" : `, external ${external}`)
}

function lookOf(
  object: JsonObject,
  endpoints: readonly EndpointView[] | undefined,
  nonPodAddresses: readonly string[],
): Look | "none" {
  switch (object["kind"]) {
    case "Deployment":
      return lookOfDeployment(object)
    case "ReplicaSet":
      return isTrue(object, "ReplicaFailure")
        ? "failed"
        : lookOfCounts(
            numberAt(object, "spec", "replicas"),
            numberAt(object, "status", "readyReplicas"),
            numberAt(object, "status", "replicas"),
          )
    case "DaemonSet":
      return lookOfCounts(
        numberAt(object, "status", "desiredNumberScheduled"),
        numberAt(object, "status", "numberReady"),
        numberAt(object, "status", "currentNumberScheduled"),
      )
    case "StatefulSet":
      return lookOfCounts(
        numberAt(object, "spec", "replicas"),
        numberAt(object, "status", "readyReplicas"),
        numberAt(object, "status", "replicas"),
      )
    case "Job":
      return isTrue(object, "Complete")
        ? "completed"
        : isTrue(object, "Failed")
          ? "failed"
          : isTrue(object, "Suspended")
            ? "none"
            : "starting"
    case "Service":
      if (nonPodAddresses.length > 0) return "ready"
      return !endpoints || endpoints.length === 0 ? "none" : endpoints.some(({ ready }) => ready) ? "ready" : "notReady"
    case "Namespace":
      return textAt(object, "status", "phase") === "Active" ? "ready" : "none"
    default:
      return "none"
  }
}

/**
 * The status shown for a Deployment. It is "failed" if the Deployment cannot create Pods or has exceeded its progress
 * deadline, and "ready" if exactly the desired Pods exist and all are updated and ready ("none" if no Pods are
 * desired). Otherwise it is "notReady" if its rollout had completed, and "starting" if not.
 */
function lookOfDeployment(object: JsonObject): Look | "none" {
  const desired = numberAt(object, "spec", "replicas")
  const at = (key: string): number => numberAt(object, "status", key)
  const progressing = conditionOf(object, "Progressing")
  if (isTrue(object, "ReplicaFailure") || textAt(progressing, "status") === "False") return "failed"
  const seen = at("observedGeneration") >= numberAt(object, "metadata", "generation")
  if (seen && at("updatedReplicas") === desired && at("readyReplicas") === desired && at("replicas") === desired)
    return desired === 0 ? "none" : "ready"
  return seen && textAt(progressing, "reason") === "NewReplicaSetAvailable" ? "notReady" : "starting"
}

function lookOfCounts(desired: number, ready: number, present: number): Look | "none" {
  if (desired === 0 && present === 0) return "none"
  if (ready >= desired) return "ready"
  return present >= desired ? "notReady" : "starting"
}

const isTrue = (object: JsonObject, type: string): boolean => textAt(conditionOf(object, type), "status") === "True"

/**
 * The distinct Pods behind a Service, sorted by key. An unset `ready` condition counts as ready, as the API's
 * `EndpointConditions` specifies.
 */
function endpointsOf(slices: readonly JsonObject[]): readonly EndpointView[] {
  const found = new Map<string, EndpointView>()
  for (const slice of slices)
    for (const endpoint of listAt(slice, "endpoints")) {
      if (textAt(endpoint, "targetRef", "kind") !== "Pod") continue
      const pod = `pods/${textAt(endpoint, "targetRef", "namespace")}/${textAt(endpoint, "targetRef", "name")}`
      const conditions = (endpoint["conditions"] ?? {}) as JsonObject
      found.set(pod, { pod, ready: conditions["ready"] !== false, terminating: conditions["terminating"] === true })
    }
  return [...found.values()].sort((a, b) => (a.pod < b.pod ? -1 : 1))
}

/** The addresses of endpoints that are not Pods. */
function nonPodAddressesOf(slices: readonly JsonObject[]): readonly string[] {
  const found = slices.flatMap((slice) =>
    listAt(slice, "endpoints").filter((endpoint) => textAt(endpoint, "targetRef", "kind") !== "Pod"),
  )
  return found.flatMap(({ addresses }) => (Array.isArray(addresses) ? addresses.map(text) : []))
}
