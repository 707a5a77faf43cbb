import { goQuote } from "../../../core/api/go-text.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { TokenRequest } from "../../../core/api/kinds/subresources.ts"
import { fieldsOf, type ApiObject, type Status } from "../../../core/api/meta.ts"
import { configMapsOf, secretsOf } from "../../../core/api/rules/pod-references.ts"
import { claimsOf } from "../../../core/api/rules/volume-matching.ts"
import type { Labels } from "../../../core/api/selectors.ts"
import { isFailure, notFound } from "../../../core/api/status.ts"
import { equalJson, type Json, type JsonObject } from "../../../core/base/json.ts"
import { nodeOfUser } from "../access/node-authorizer.ts"
import { podsPrefix } from "../access/node-graph.ts"
import type { RequestFlow } from "../server-calls.ts"
import { lookUp } from "../lookup.ts"
import { refuse, type AdmissionPlugin, type Attributes } from "./plugin.ts"

/**
 * Limits a kubelet's writes to its own Node and Lease and to the Pods that are bound to it.
 * https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#noderestriction
 */
export const nodeRestriction: AdmissionPlugin = {
  name: "NodeRestriction",
  handles: ({ user }) => nodeOfUser(user) !== undefined,
  changed: () => false,
  *mutate(attributes) {
    const node = nodeOfUser(attributes.user) ?? ""
    const problem = yield* problemOf(node, attributes)
    return typeof problem === "string" ? refuse(attributes, problem) : problem
  },
}

type Problem = string | Status | undefined

function* problemOf(node: string, attributes: Attributes): RequestFlow<Problem> {
  const { resource, subresource, name, object } = attributes
  switch (resource.id) {
    case "coordination.k8s.io/v1/leases":
      return name === node ? undefined : "can only access node lease with the same name as the requesting node"
    case "storage.k8s.io/v1/csinodes":
      return name === node ? undefined : "can only access CSINode with the same name as the requesting node"
    case "/v1/nodes":
      return nodeProblem(node, attributes)
    case "/v1/pods":
      if (subresource !== "eviction") return podProblem(node, attributes)
      return yield* unlessOnNode(
        node,
        attributes,
        name,
        `node ${node} can only evict pods with spec.nodeName set to itself`,
      )
    case "/v1/serviceaccounts": {
      if (subresource !== "token") return undefined
      const bound = (object as TokenRequest).spec?.boundObjectRef
      if (bound?.kind !== "Pod" || !bound.name) return "node requested token not bound to a pod"
      if (!bound.uid) return "node requested token with a pod binding without a uid"
      return yield* unlessOnNode(
        node,
        attributes,
        bound.name,
        "node requested token bound to a pod scheduled on a different node",
      )
    }
    default:
      return undefined
  }
}

function* unlessOnNode(node: string, { namespace }: Attributes, name: string, problem: string): RequestFlow<Problem> {
  const pod = yield* lookUp(`${podsPrefix}${namespace}/${name}`)
  if (!pod) return notFound({ group: "", resource: "pod" }, name)
  if (isFailure(pod)) return pod
  return (pod as Pod).spec.nodeName === node ? undefined : problem
}

function podProblem(node: string, { operation, subresource, object, old }: Attributes): Problem {
  const who = `node ${goQuote(node)}`
  const isOwn = ((old ?? object) as Pod).spec?.nodeName === node
  if (subresource === "status") {
    if (!isOwn) return `${who} can only update pod status for pods with spec.nodeName set to itself`
    const changed = modifiedLabels(object.metadata.labels, old?.metadata.labels)
    return changed.length > 0 ? `${who} cannot update labels through pod status` : undefined
  }
  if (subresource !== "")
    return `unexpected pod subresource ${goQuote(subresource)}, only 'status' and 'eviction' are allowed`
  if (operation === "DELETE") return isOwn ? undefined : `${who} can only delete pods with spec.nodeName set to itself`
  if (operation !== "CREATE")
    return `unexpected operation "${operation}", ${who} can only create and delete mirror pods`
  return mirrorPodProblem(node, object as Pod)
}

const mirrorAnnotation = "kubernetes.io/config.mirror"

function mirrorPodProblem(node: string, pod: Pod): Problem {
  const who = `node ${goQuote(node)}`
  const { annotations, ownerReferences = [] } = pod.metadata
  const [owner] = ownerReferences
  if (annotations?.[mirrorAnnotation] === undefined)
    return `pod does not have "${mirrorAnnotation}" annotation, ${who} can only create mirror pods`
  if (pod.spec.nodeName !== node) return `${who} can only create pods with spec.nodeName set to itself`
  if (ownerReferences.length > 1) return `${who} can only create pods with a single owner reference set to itself`
  if (owner?.kind !== "Node" || owner.name !== node)
    return `${who} can only create pods with an owner reference set to itself`
  const references = {
    secrets: secretsOf(pod.spec),
    configmaps: configMapsOf(pod.spec),
    persistentvolumeclaims: claimsOf(pod),
  }
  const [used] = Object.entries(references).find(([, names]) => names.length > 0) ?? []
  return used && `${who} can not create pods that reference ${used}`
}

function nodeProblem(node: string, { name, object, old }: Attributes): Problem {
  const who = `node ${goQuote(node)}`
  if (name !== node) return `${who} is not allowed to modify node ${goQuote(name)}`
  const restricted = modifiedLabels(object.metadata.labels, old?.metadata.labels).filter(isRestrictedLabel)
  if (old) {
    if (!equalJson(taintsOf(object), taintsOf(old))) return `${who} is not allowed to modify taints`
    return restricted.length > 0 ? `is not allowed to modify labels: ${restricted.join(", ")}` : undefined
  }
  // A simulated kubelet registers with the role labels that kubeadm or an administrator would add afterwards.
  const refused = restricted.filter((label) => !label.startsWith("node-role.kubernetes.io/"))
  return refused.length > 0 ? `${who} is not allowed to set the following labels: ${refused.join(", ")}` : undefined
}

const taintsOf = (node: ApiObject): Json => (fieldsOf(node)["spec"] as JsonObject | undefined)?.["taints"] ?? []

/** The keys of the labels that differ, sorted. */
export const modifiedLabels = (a: Labels = {}, b: Labels = {}): readonly string[] =>
  Object.keys({ ...a, ...b })
    .filter((key) => a[key] !== b[key])
    .sort()

const kubeletLabels = [
  "kubernetes.io/hostname",
  "kubernetes.io/arch",
  "kubernetes.io/os",
  "topology.kubernetes.io/region",
  "topology.kubernetes.io/zone",
  "beta.kubernetes.io/arch",
  "beta.kubernetes.io/instance-type",
  "beta.kubernetes.io/os",
  "failure-domain.beta.kubernetes.io/region",
  "failure-domain.beta.kubernetes.io/zone",
]

const isRestrictedLabel = (key: string): boolean =>
  /(^|\.)(kubernetes|k8s)\.io\//.test(key) &&
  !/(^|\.)(kubelet|node)\.kubernetes\.io\//.test(key) &&
  !kubeletLabels.includes(key)
