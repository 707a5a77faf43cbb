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
import type { Reason } from "../../../why/contract.ts"
import { reason } from "../../rule.ts"

const nearMissesMax = 4

export function whyForbidden(policy: Policy, user: Identity, action: Action): readonly Reason[] {
  const granted = findGrant(policy, user, action)
  if (granted) return [aboutBinding("not/granted-since", granted.binding)]
  const applicable = grantsOf(policy, user, action.namespace)
  const elsewhere = allGrantsOf(policy, user).filter(
    (grant) => !applicable.includes(grant) && roleAllows(grant.role, action),
  )
  const nearMisses = [
    ...applicable.flatMap((grant) => shortfall(grant, action)),
    ...elsewhere.map(({ binding }) => aboutBinding("not/other-namespace", binding)),
    ...policy.bindings.flatMap((binding) => wrongSubject(policy, binding, user, action)),
  ]
  const about = {
    user: user.name,
    verb: action.verb,
    resource: action.isResourceRequest ? resourcePath(action) : action.path,
    namespace: action.namespace,
    context: action.namespace === "" ? "cluster" : "",
  }
  return [reason("not/no-grant", about, ""), ...nearMisses.slice(0, nearMissesMax)]
}

function aboutBinding(say: string, { kind, metadata, roleRef }: Binding, more: Reason["about"] = {}): Reason {
  const { name, namespace = "" } = metadata
  const key = namespace === "" ? `clusterrolebindings/${name}` : `rolebindings/${namespace}/${name}`
  return reason(say, { binding: `${kind} ${name}`, role: `${roleRef.kind} ${roleRef.name}`, namespace, ...more }, key)
}

/** The one field by which a rule of a bound role misses the action. */
function shortfall({ binding, role }: Grant, action: Action): readonly Reason[] {
  if (!role) return [aboutBinding("not/role-missing", binding)]
  const allowedWith = (change: Partial<PolicyRule>): readonly PolicyRule[] =>
    (role.rules ?? []).filter((rule) => action.isResourceRequest && ruleAllows({ ...rule, ...change }, action))
  const resource = resourcePath(action)
  const verbs = new Set(allowedWith({ verbs: ["*"] }).flatMap((rule) => rule.verbs))
  const names = allowedWith({ resourceNames: [] }).flatMap((rule) => rule.resourceNames ?? [])
  if (names.length > 0) return [aboutBinding("not/other-names", binding, { resource, names: names.join(", ") })]
  if (verbs.size > 0) return [aboutBinding("not/other-verbs", binding, { resource, verbs: [...verbs].join(", ") })]
  const isOtherGroup = allowedWith({ apiGroups: ["*"] }).some(({ resources }) => resources?.includes(resource))
  return isOtherGroup ? [aboutBinding("not/other-group", binding, { resource, group: action.apiGroup })] : []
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
  return [aboutBinding("not/other-subject", binding, { subject: `${subject.kind} ${home}${subject.name}` })]
}
