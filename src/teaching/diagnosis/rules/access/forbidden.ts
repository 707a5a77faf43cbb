// Why RBAC refused a request: the bindings that come closest to allowing it.
import {
  accountOfUser,
  allGrantsOf,
  findGrant,
  grantsOf,
  roleAllows,
  roleOf,
  type Binding,
  type Grant,
  type Identity,
  type Policy,
  type Subject,
} from "../../../../core/api/rbac/policy.ts"
import { resourcePath, ruleAllows, type Action, type PolicyRule } from "../../../../core/api/rbac/rules.ts"
import { defineCause, type Cause, type Details, type Reason } from "../../cause.ts"
import type { Evidence } from "../../evidence.ts"
import type { Values } from "../../phrases.ts"
import type { Rule } from "../../rule.ts"
import { notFoundCard } from "../cards.ts"
import { bindingKey, namespaceEvidence, refusalByRoles, subjectEvidence } from "./role-evidence.ts"

const noGrant = defineCause("not/no-grant", {
  text: {
    default: "No RoleBinding in {{namespace}} and no ClusterRoleBinding lets {{user}} {{verb}} {{resource}}.",
    cluster: "No ClusterRoleBinding lets {{user}} {{verb}} {{resource}} at the cluster scope.",
  },
})
const grantedSince = defineCause("not/granted-since", {
  text: "No binding allowed it at the time. {{binding}} does now.",
})
const otherNamespace = defineCause("not/other-namespace", {
  text: "{{binding}} grants this only in the namespace {{namespace}}.",
})
const roleMissing = defineCause("not/role-missing", {
  text: "{{binding}} refers to {{role}}, which does not exist.",
})
const otherNames = defineCause("not/other-names", {
  text: "{{role}}, granted by {{binding}}, allows this only for the {{resource}} named {{names}}.",
})
const otherVerbs = defineCause("not/other-verbs", {
  text: "{{role}}, granted by {{binding}}, allows only {{verbs}} on {{resource}}.",
})
const otherGroup = defineCause("not/other-group", {
  text: '{{role}}, granted by {{binding}}, lists {{resource}} under another API group than "{{group}}".',
})
const otherSubject = defineCause("not/other-subject", {
  text: "{{binding}} grants this to {{subject}}, which is a different subject.",
})

const nearMissesMax = 4

export function whyForbidden(policy: Policy, user: Identity, action: Action): readonly Reason[] {
  const granted = findGrant(policy, user, action)
  if (granted) return [aboutBinding(grantedSince, granted.binding)]
  const applicable = grantsOf(policy, user, action.namespace)
  const elsewhere = allGrantsOf(policy, user).filter(
    (grant) => !applicable.includes(grant) && roleAllows(grant.role, action),
  )
  const nearMisses = [
    ...applicable.flatMap((grant) => shortfall(grant, action)),
    ...elsewhere.map(({ binding }) =>
      aboutBinding(otherNamespace, binding, {}, { evidence: () => namespaceEvidence(binding, user, action) }),
    ),
    ...policy.bindings.flatMap((binding) => wrongSubject(policy, binding, user, action)),
  ]
  const about = {
    user: user.name,
    verb: action.verb,
    resource: action.isResourceRequest ? resourcePath(action) : action.path,
    namespace: action.namespace,
    context: action.namespace === "" ? "cluster" : "",
  }
  const evidence = (): Evidence | undefined => refusalByRoles(policy, user, action, nearMisses[0])
  return [noGrant(about, "", { evidence }), ...nearMisses.slice(0, nearMissesMax)]
}

function aboutBinding(cause: Cause, binding: Binding, more: Values = {}, details: Details = {}): Reason {
  const { kind, metadata, roleRef } = binding
  const about = { binding: `${kind} ${metadata.name}`, role: `${roleRef.kind} ${roleRef.name}` }
  return cause({ ...about, namespace: metadata.namespace ?? "", ...more }, bindingKey(binding), details)
}

/** A binding grants nothing until its role exists. */
export const bindingWithoutRole: Rule = {
  kinds: ["RoleBinding", "ClusterRoleBinding"],
  reasons({ object, namespace }, ctx) {
    const binding = object as unknown as Binding
    const { kind, name } = binding.roleRef
    const exists = ctx.object(kind === "Role" ? `roles/${namespace}/${name}` : `clusterroles/${name}`) !== undefined
    return exists ? [] : [aboutBinding(roleMissing, binding, {}, { card: notFoundCard({ kind, name }) })]
  },
}

/** The one field by which a rule of a bound role misses the action. */
function shortfall({ binding, role }: Grant, action: Action): readonly Reason[] {
  if (!role) return [aboutBinding(roleMissing, binding)]
  const allowedWith = (change: Partial<PolicyRule>): readonly PolicyRule[] =>
    (role.rules ?? []).filter((rule) => action.isResourceRequest && ruleAllows({ ...rule, ...change }, action))
  const resource = resourcePath(action)
  const verbs = new Set(allowedWith({ verbs: ["*"] }).flatMap((rule) => rule.verbs))
  const names = allowedWith({ resourceNames: [] }).flatMap((rule) => rule.resourceNames ?? [])
  if (names.length > 0) return [aboutBinding(otherNames, binding, { resource, names: names.join(", ") })]
  if (verbs.size > 0) return [aboutBinding(otherVerbs, binding, { resource, verbs: [...verbs].join(", ") })]
  const isOtherGroup = allowedWith({ apiGroups: ["*"] }).some(({ resources }) => resources?.includes(resource))
  return isOtherGroup ? [aboutBinding(otherGroup, binding, { resource, group: action.apiGroup })] : []
}

/** A binding that would allow the action, for a subject that looks like a misspelling of this user. */
function wrongSubject(policy: Policy, binding: Binding, user: Identity, action: Action): readonly Reason[] {
  const { namespace } = binding.metadata
  if ((namespace && namespace !== action.namespace) || !roleAllows(roleOf(policy, binding), action)) return []
  const own = accountOfUser(user.name)?.name ?? user.name
  const resembles = ({ name }: Subject): boolean =>
    !name.startsWith("system:") &&
    (name.includes(own) || own.includes(name) || (name === "default" && own !== user.name))
  const subject = binding.subjects?.find(resembles)
  if (!subject) return []
  const home = subject.kind === "ServiceAccount" ? `${subject.namespace || namespace}/` : ""
  const evidence = (): Evidence => subjectEvidence(binding, user, action)
  return [aboutBinding(otherSubject, binding, { subject: `${subject.kind} ${home}${subject.name}` }, { evidence })]
}
