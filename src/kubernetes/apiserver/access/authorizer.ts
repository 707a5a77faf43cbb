// The authorizer chain of `--authorization-mode`.
import { goQuote } from "../../../core/api/go-text.ts"
import type { Status } from "../../../core/api/meta.ts"
import {
  findGrant,
  grantsOf,
  grantText,
  mastersGroup,
  missingRolesText,
  type Identity,
  type Policy,
} from "../../../core/api/rbac/policy.ts"
import { resourcePath, type Action } from "../../../core/api/rbac/rules.ts"
import { failure, forbidden } from "../../../core/api/status.ts"
import { runStep, type RequestFlow } from "../server-calls.ts"
import { authorizeNode, nodeOfUser } from "./node-authorizer.ts"

export interface Decision {
  readonly allowed: boolean
  /** The authorizer that allowed the action, or the last one consulted. */
  readonly by: typeof mastersGroup | "Node" | "RBAC" | "AlwaysAllow"
  /** As in a SubjectAccessReview; often empty. */
  readonly reason: string
}

export const anonymousName = "system:anonymous"

/** The paths that the ClusterRole system:public-info-viewer lets everyone read. */
export const publicPaths: readonly string[] = ["/healthz", "/livez", "/readyz", "/version", "/version/"]

const isPublic = ({ isResourceRequest, verb, path }: Action): boolean =>
  !isResourceRequest && verb === "get" && publicPaths.includes(path)

const privileged: Decision = Object.freeze({ allowed: true, by: mastersGroup, reason: "" })
const ownNode: Decision = Object.freeze({ allowed: true, by: "Node", reason: "" })

/** Decides without the Node authorizer. Without a policy, as with AlwaysAllow, only anonymous users are refused. */
export function decideByRoles(policy: Policy | undefined, user: Identity, action: Action): Decision {
  if (user.groups.includes(mastersGroup)) return privileged
  if (!policy) return { allowed: user.name !== anonymousName || isPublic(action), by: "AlwaysAllow", reason: "" }
  const grant = findGrant(policy, user, action)
  if (grant) return { allowed: true, by: "RBAC", reason: `RBAC: allowed by ${grantText(grant)}` }
  const missing = missingRolesText(grantsOf(policy, user, action.namespace))
  return { allowed: false, by: "RBAC", reason: missing && `RBAC: ${missing}` }
}

export function* decide(
  policy: Policy | undefined,
  user: Identity,
  action: Action,
  authorizers: readonly string[] = ["Node", "RBAC"],
): RequestFlow<Decision> {
  const node = policy && authorizers.includes("Node") && nodeOfUser(user)
  const verdict = node ? yield* runStep(authorizeNode(node, action)) : ""
  if (verdict === true) return ownNode
  if (policy && !authorizers.includes("RBAC") && !user.groups.includes(mastersGroup))
    return {
      allowed: false,
      by: "Node",
      reason: authorizers.includes("AlwaysDeny") ? "Everything is forbidden." : verdict,
    }
  const decision = decideByRoles(policy, user, action)
  return decision.allowed ? decision : { ...decision, reason: [verdict, decision.reason].filter(Boolean).join("\n") }
}

/** The 403 for an action that no authorizer allows. */
export function denial(user: Identity, action: Action, { reason }: Decision): Status {
  const who = `User ${goQuote(user.name)} cannot ${action.verb}`
  const why = reason && `: ${reason}`
  if (!action.isResourceRequest)
    return failure(403, "Forbidden", `forbidden: ${who} path ${goQuote(action.path)}${why}`, {})
  const { apiGroup: group, resource, namespace, name } = action
  const what = `resource ${goQuote(resourcePath(action))} in API group ${goQuote(group)}`
  const where = namespace === "" ? "at the cluster scope" : `in the namespace ${goQuote(namespace)}`
  return forbidden({ group, resource }, name, `${who} ${what} ${where}${why}`)
}
