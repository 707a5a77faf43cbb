// The Node authorizer: a kubelet may read the objects that its Pods need, and write its own Node, Lease and Pods.
// https://kubernetes.io/docs/reference/access-authn-authz/node/
import { exactField, parseFieldSelector } from "../../../core/api/field-selectors.ts"
import { goQuote } from "../../../core/api/go-text.ts"
import { clusterRoleRules } from "../../../core/api/rbac/bootstrap/cluster-roles.ts"
import type { Identity } from "../../../core/api/rbac/policy.ts"
import { ruleAllows, type Action } from "../../../core/api/rbac/rules.ts"
import type { RequestFlow, MaybeFlow } from "../server-calls.ts"

const nodePrefix = "system:node:"

/** The node name of a kubelet user, or undefined for other users. */
export const nodeOfUser = ({ name, groups }: Identity): string | undefined =>
  name.startsWith(nodePrefix) && groups.includes("system:nodes") ? name.slice(nodePrefix.length) : undefined

/** True if the action is allowed; otherwise the reason, which may be empty. RBAC may still allow it. */
type Verdict = true | string

const readVerbs = ["get", "list", "watch"]
const singleVerbs = ["get", "create", "update", "patch", "delete"]
const updateVerbs = ["update", "patch"]

export function authorizeNode(node: string, action: Action): MaybeFlow<Verdict> {
  const { verb, apiGroup, resource, subresource, namespace, name } = action
  switch (apiGroup === "" ? resource : `${resource}.${apiGroup}`) {
    case "leases.coordination.k8s.io":
      if (!singleVerbs.includes(verb)) return "can only get, create, update, patch, or delete a node lease"
      if (namespace !== "kube-node-lease")
        return `can only access leases in the ${goQuote("kube-node-lease")} system namespace`
      return (
        verb === "create" || name === node || "can only access node lease with the same name as the requesting node"
      )
    case "csinodes.storage.k8s.io":
      if (!singleVerbs.includes(verb)) return "can only get, create, update, patch, or delete a CSINode"
      if (subresource !== "") return "cannot authorize CSINode subresources"
      return verb === "create" || name === node || "can only access CSINode with the same name as the requesting node"
    case "nodes":
      return onNodes(node, action)
    case "pods":
      return onPods(node, action)
    case "secrets":
    case "configmaps":
      return readUsed(node, action)
    case "serviceaccounts":
      if (verb === "get" && subresource === "") return readUsed(node, action)
      if (verb !== "create" || name === "") return "can only create tokens for individual service accounts"
      return subresource === "token" ? ifUsed(node, action) : "can only create token subresource of serviceaccount"
    case "persistentvolumeclaims":
      if (subresource !== "status") return pollUsed(node, action)
      return updateVerbs.includes(verb) ? ifUsed(node, action) : "can only get/update/patch this type"
    case "persistentvolumes":
      return pollUsed(node, action)
    case "resourceclaims.resource.k8s.io":
    case "volumeattachments.storage.k8s.io":
      return getUsed(node, action)
    default:
      return clusterRoleRules["system:node"]?.some((rule) => ruleAllows(rule, action)) || ""
  }
}

function onNodes(node: string, { verb, subresource, name }: Action): Verdict {
  if (subresource !== "") return (subresource === "status" && updateVerbs.includes(verb)) || ""
  if (!readVerbs.includes(verb)) return verb === "create" || updateVerbs.includes(verb) || ""
  const other = name === "" ? "all nodes" : `'${name}'`
  return name === node || `node '${node}' cannot read ${other}, only its own Node object`
}

function onPods(node: string, action: Action): MaybeFlow<Verdict> {
  const { verb, subresource, name, fieldSelector = "" } = action
  if (subresource === "status") return updateVerbs.includes(verb) || ""
  if (subresource !== "") return (subresource === "eviction" && verb === "create") || ""
  if (verb === "get") return getUsed(node, action)
  if (!readVerbs.includes(verb)) return verb === "create" || verb === "delete" || ""
  const selector = parseFieldSelector(fieldSelector)
  if (selector.ok && exactField(selector.value, "spec.nodeName") === node) return true
  return name === "" ? "can only list/watch pods with spec.nodeName field selector" : ifUsed(node, action)
}

function getUsed(node: string, action: Action): MaybeFlow<Verdict> {
  if (action.verb !== "get") return "can only get individual resources of this type"
  return action.subresource === "" ? ifUsed(node, action) : "cannot get subresource"
}

/** A real kubelet polls its claims and volumes. The simulated one watches each by name instead, which creates no events. */
const pollUsed = (node: string, action: Action): MaybeFlow<Verdict> =>
  getUsed(node, action.name !== "" && readVerbs.includes(action.verb) ? { ...action, verb: "get" } : action)

function readUsed(node: string, action: Action): MaybeFlow<Verdict> {
  if (!readVerbs.includes(action.verb)) return "can only read resources of this type"
  if (action.subresource !== "") return "cannot read subresource"
  return action.namespace === "" ? "can only read namespaced object of this type" : ifUsed(node, action)
}

function* ifUsed(node: string, { resource, namespace, name }: Action): RequestFlow<Verdict> {
  if (name === "") return "No Object name found"
  const isUsed = (yield { type: "used on node", reference: { node, resource, namespace, name } }) as boolean
  return isUsed || `no relationship found between node '${node}' and this object`
}
