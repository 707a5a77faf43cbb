import { goQuote } from "../../../core/api/go-text.ts"
import type { Status } from "../../../core/api/meta.ts"
import { grantsOf, missingRolesText, rbacGroup, type Binding, type Role } from "../../../core/api/rbac/policy.ts"
import {
  compact,
  quotedList,
  resourceAction,
  ruleText,
  uncovered,
  type PolicyRule,
} from "../../../core/api/rbac/rules.ts"
import { isFailure, notFound } from "../../../core/api/status.ts"
import { equalJson, type Json } from "../../../core/base/json.ts"
import { decideByRoles } from "../access/authorizer.ts"
import type { RequestFlow } from "../server-calls.ts"
import { readStored } from "../lookup.ts"
import { registryRoot } from "../resources.ts"
import { refuse, type AdmissionPlugin, type Attributes } from "./plugin.ts"

/**
 * Users can grant only the permissions that they hold, unless they may `escalate` the role or `bind` it. Upstream
 * checks this in the storage of the RBAC kinds, between mutating admission and validation.
 * https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping
 */
export const rbacEscalation: AdmissionPlugin = {
  name: "RBAC escalation prevention",
  handles: ({ resource, operation }) => resource.kind.group === rbacGroup && operation !== "DELETE",
  changed: () => false,
  mutate(attributes) {
    if (onlyOwnershipChanged(attributes)) return undefined
    return attributes.resource.kind.kind.endsWith("Binding") ? checkBinding(attributes) : checkRole(attributes)
  },
}

/** The garbage collector must be able to remove owner references and finalizers from any role. */
function onlyOwnershipChanged({ object, old }: Attributes): boolean {
  if (!old) return false
  const [after, before] = [object, old].map(
    ({ metadata: { labels, annotations }, ...fields }) =>
      JSON.parse(JSON.stringify({ ...fields, labels, annotations })) as Json,
  )
  return equalJson(after, before)
}

function may({ access, user, namespace }: Attributes, verb: string, resource: string, name: string): boolean {
  const action = resourceAction({ verb, apiGroup: rbacGroup, resource, namespace, name })
  return decideByRoles(access.policy, user, action).allowed
}

const everything: readonly PolicyRule[] = [
  { verbs: ["*"], apiGroups: ["*"], resources: ["*"] },
  { verbs: ["*"], nonResourceURLs: ["*"] },
]

function checkRole(attributes: Attributes): Status | undefined {
  const { resource, name, object, old } = attributes
  // The name of a role that is being created is not in the URL, so a rule's resourceNames cannot match it.
  if (may(attributes, "escalate", resource.kind.plural, old ? name : "")) return undefined
  const aggregates = [object, old].some((role) => (role as Role | undefined)?.aggregationRule)
  return (
    checkHeld(attributes, (object as Role).rules ?? []) ??
    (aggregates && checkHeld(attributes, everything)
      ? refuse(attributes, "must have cluster-admin privileges to use the aggregationRule")
      : undefined)
  )
}

function* checkBinding(attributes: Attributes): RequestFlow<Status | undefined> {
  const { kind = "", name = "" } = (attributes.object as Partial<Binding>).roleRef ?? {}
  // Validation reports other kinds.
  if (kind !== "Role" && kind !== "ClusterRole") return undefined
  const resource = kind === "Role" ? "roles" : "clusterroles"
  if (may(attributes, "bind", resource, name)) return undefined
  const role = yield* readStored(
    `${registryRoot}${resource}/${kind === "Role" ? `${attributes.namespace}/` : ""}${name}`,
  )
  if (!role) return notFound(attributes.resource.name, name)
  return isFailure(role) ? role : checkHeld(attributes, (role as Role).rules ?? [])
}

function checkHeld(attributes: Attributes, requested: readonly PolicyRule[]): Status | undefined {
  const { access, user, namespace } = attributes
  const grants = grantsOf(access.policy, user, namespace)
  const missing = uncovered(
    grants.flatMap(({ role }) => role?.rules ?? []),
    requested,
  )
  if (missing.length === 0) return undefined
  const who = `user ${goQuote(user.name)} (groups=${quotedList(user.groups)})`
  const rules = [...new Set(compact(missing).map(ruleText))].sort().join("\n")
  const errors = missingRolesText(grants)
  return refuse(
    attributes,
    `${who} is attempting to grant RBAC permissions not currently held:\n${rules}${errors && `; resolution errors: [${errors}]`}`,
  )
}
