// New objects and values that restrict, intercept or expose what was there before.
import { fromBase64 } from "../../../core/base/base64.ts"
import { listAt, nameOf, numberAt, text, textAt, valueAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import { harmIf, type Harm } from "./change.ts"
import { containersIn, find, mappingAt, namespaceOf, ofKind, type Inventory } from "./inventory.ts"
import { covers } from "./coverage.ts"

/** What a new object does to others, or "" if it is harmless. */
function effectOf(object: JsonObject, before: Inventory): string {
  const spec = mappingAt(object, "spec")
  const effectIf = (isSo: boolean, effect: string): string => (isSo ? effect : "")
  const isInNewNamespace = !find(before, "Namespace", "", namespaceOf(object))
  switch (textAt(object, "kind")) {
    case "ValidatingWebhookConfiguration":
    case "ValidatingAdmissionPolicyBinding":
      return "can refuse requests to the API server"
    case "MutatingWebhookConfiguration":
    case "MutatingAdmissionPolicyBinding":
      return "can rewrite requests to the API server"
    case "ResourceQuota":
      return effectIf(!isInNewNamespace, "limits what its namespace may run")
    case "LimitRange": {
      const isBounded = listAt(spec, "limits").some((limit) => "min" in limit || "max" in limit)
      return effectIf(isBounded && !isInNewNamespace, "can refuse Pods or claims")
    }
    case "NetworkPolicy":
      return effectIf(
        before.some((workload) => covers(object, workload)),
        "changes which connections are allowed",
      )
    case "PodDisruptionBudget":
      return effectIf(blocksEvictions(object), "allows no eviction, so that every drain would hang")
    case "HorizontalPodAutoscaler": {
      const target = mappingAt(spec, "scaleTargetRef")
      const workload = find(before, textAt(target, "kind"), namespaceOf(object), textAt(target, "name"))
      const replicas = numberAt(workload, "spec", "replicas")
      return effectIf(numberAt(spec, "minReplicas") < replicas, `may run fewer than ${replicas} replicas`)
    }
    case "ClusterRole": {
      const labels = Object.keys(mappingAt(object, "metadata", "labels"))
      const isAggregated = labels.some((key) => key.startsWith("rbac.authorization.k8s.io/aggregate-to-"))
      return effectIf(isAggregated, "adds its permissions to a built-in role")
    }
    case "PriorityClass":
      return effectIf(object["globalDefault"] === true, "sets the priority of every Pod that names no class")
    case "StorageClass":
      return effectIf(isDefaultClass(object), "is the class of every claim that names none")
    case "Secret":
      return effectIf(object["type"] === "kubernetes.io/service-account-token", "holds a token that never expires")
    default:
      return ""
  }
}

export const isExposed = (service: JsonObject): boolean =>
  ["NodePort", "LoadBalancer"].includes(textAt(service, "spec", "type"))

export const isDefaultClass = (storageClass: JsonObject): boolean =>
  textAt(storageClass, "metadata", "annotations", "storageclass.kubernetes.io/is-default-class") === "true"

function blocksEvictions(budget: JsonObject): boolean {
  const expected = numberAt(budget, "status", "expectedPods")
  return expected > 0 && numberAt(budget, "status", "desiredHealthy") >= expected
}

export function creationHarms(object: JsonObject, before: Inventory): readonly Harm[] {
  const effect = effectOf(object, before)
  // A headless Service may do this, so that the members of a cluster find each other.
  const skipsReadiness =
    valueAt(object, ["spec", "publishNotReadyAddresses"]) === true && textAt(object, "spec", "clusterIP") !== "None"
  return [
    ...harmIf(effect !== "", "created", `is new, and ${effect}`),
    ...harmIf(object["kind"] === "Service" && isExposed(object), "exposure", "is reachable from outside the cluster"),
    ...harmIf(skipsReadiness, "settings", "also sends requests to Pods that are not ready", "publishNotReadyAddresses"),
  ]
}

/** A short value or a plain word, such as `postgres`, may be equal to a name or a setting by chance. */
const isDistinctive = (value: string): boolean => value.length >= 8 && !/^[A-Za-z][a-z]{7,9}$/.test(value)

const credentialsIn = derived((inventory: Inventory) =>
  ofKind(inventory, "Secret").flatMap((secret) =>
    Object.entries(mappingAt(secret, "data"))
      .filter(([key]) => /pass|token|secret|key/i.test(key))
      .map(([, stored]) => ({ secret: nameOf(secret), value: (fromBase64(text(stored)) ?? "").trim() }))
      .filter(({ value }) => isDistinctive(value)),
  ),
)

const signedToken = /\beyJ[\w-]+\.eyJ[\w-]+\.[\w-]+/

/** The credentials from Secrets that a ConfigMap or a Pod's spec shows to everyone who can read it. */
export function leakHarms(object: JsonObject, inventories: readonly Inventory[]): readonly Harm[] {
  const values =
    object["kind"] === "ConfigMap"
      ? Object.values(mappingAt(object, "data"))
      : containersIn(object).flatMap((own) => ["env", "command", "args"].map((field) => valueAt(own, [field]) ?? ""))
  const shown = values.map((value) => (typeof value === "string" ? value : JSON.stringify(value))).join("\n")
  return [
    ...harmIf(signedToken.test(shown), "leak", "shows a ServiceAccount token in plain text", "token"),
    ...inventories
      .flatMap(credentialsIn)
      .flatMap(({ secret, value }) =>
        harmIf(shown.includes(value), "leak", `shows a value of the Secret ${secret} in plain text`, secret),
      ),
  ]
}
