// Removes from an object what its cluster has added.
import { equalJson, isObject, type Json, type JsonObject } from "./json.ts"
import { text } from "./json-path.ts"

/** Fields that the API server or a controller fills in, by their name anywhere in an object. */
const assigned = new Set([
  "uid",
  "resourceVersion",
  "generation",
  "creationTimestamp",
  "managedFields",
  "finalizers",
  "clusterIPs",
  "ipFamilies",
  "healthCheckNodePort",
  "volumeName",
  "claimRef",
  "serviceAccount",
])
const assignedKey =
  /^(kubectl\.kubernetes\.io\/(last-applied-configuration|restartedAt)|deployment\.kubernetes\.io\/revision|deprecated\.daemonset\..*|(pv|volume(\.beta)?)\.kubernetes\.io\/.*|(batch\.kubernetes\.io\/)?controller-uid|kubernetes\.io\/metadata\.name)$/

/** Defaults that would only make the manifest longer. */
const defaults: JsonObject = {
  terminationMessagePath: "/dev/termination-log",
  terminationMessagePolicy: "File",
  dnsPolicy: "ClusterFirst",
  schedulerName: "default-scheduler",
  terminationGracePeriodSeconds: 30,
  progressDeadlineSeconds: 600,
  revisionHistoryLimit: 10,
  securityContext: {},
  resources: {},
  strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: "25%", maxUnavailable: "25%" } },
  internalTrafficPolicy: "Cluster",
  ipFamilyPolicy: "SingleStack",
  sessionAffinity: "None",
  successThreshold: 1,
  scheme: "HTTP",
}

const isTokenVolume = (item: Json): boolean => isObject(item) && text(item["name"]).startsWith("kube-api-access-")

function cleaned(value: Json, hidden: JsonObject, field = ""): Json {
  if (Array.isArray(value))
    return (value as readonly Json[]).filter((item) => !isTokenVolume(item)).map((item) => cleaned(item, hidden))
  if (!isObject(value) || field === "data" || field === "binaryData") return value
  const isFreeForm = /^(labels|annotations|matchLabels|selector|nodeSelector)$/.test(field)
  const isAssigned = (key: string, item: Json): boolean =>
    isFreeForm
      ? (field === "labels" && key.startsWith("topology.kubernetes.io/")) ||
        (field !== "matchLabels" && assignedKey.test(key))
      : assigned.has(key) || (key === "clusterIP" && item !== "None") || equalJson(hidden[key], item)
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key, item]) => !isAssigned(key, item))
      .map(([key, item]) => [key, cleaned(item, hidden, key)] as const)
      .filter(([key, item]) => !(/^(annotations|labels)$/.test(key) && equalJson(item, {}))),
  )
}

/** The fields of `spec` that tie an object of this kind to its cluster. */
const boundFields: Readonly<Record<string, readonly string[]>> = {
  Pod: ["nodeName", "priority", "preemptionPolicy"],
  Job: ["selector"],
}

/** `moreDefaults` has further values to leave out, by the name of their field. */
export function portable(
  { apiVersion = "", kind = "", metadata = {}, status: _status, spec, ...rest }: JsonObject,
  moreDefaults: JsonObject = {},
): JsonObject {
  const hidden = { ...defaults, ...moreDefaults }
  // The fields of a custom resource may share their names with those above.
  const isBuiltIn = kind !== "CustomResourceDefinition" && /^([a-z]+\/|.*\.k8s\.io\/)?v\w+$/.test(text(apiVersion))
  const bound = boundFields[text(kind)] ?? []
  const unbound = isObject(spec)
    ? Object.fromEntries(Object.entries(spec).filter(([key]) => !bound.includes(key)))
    : spec
  const body = { ...(unbound !== undefined && { spec: unbound }), ...rest }
  return {
    apiVersion,
    kind,
    metadata: cleaned(metadata, hidden),
    ...(isBuiltIn ? (cleaned(body, hidden) as JsonObject) : body),
  }
}

/** The options with which the `yaml` package writes a manifest in kubectl's layout. */
export const manifestStyle = {
  indentSeq: false,
  lineWidth: 0,
  compat: "yaml-1.1",
  aliasDuplicateObjects: false,
} as const
