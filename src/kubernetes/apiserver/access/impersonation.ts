// https://kubernetes.io/docs/reference/access-authn-authz/user-impersonation/
import type { Status } from "../../../core/api/meta.ts"
import { accountOfUser, accountUser, mastersGroup, type Policy } from "../../../core/api/rbac/policy.ts"
import { resourceAction, type Action } from "../../../core/api/rbac/rules.ts"
import { badRequest } from "../../../core/api/status.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import type { HttpRequest, User } from "../../../machine/net/http.ts"
import { anonymousName, decideByRoles, denial } from "./authorizer.ts"

const headerPrefix = "impersonate-"
const extraPrefix = `${headerPrefix}extra-`
const authenticationGroup = "authentication.k8s.io"

/** Repeated headers arrive joined by commas. */
const valuesOf = (header: string | undefined): readonly string[] => (header ? header.split(/, */) : [])

const impersonate = (resource: string, name: string, fields: Partial<Action> = {}): Action =>
  resourceAction({ verb: "impersonate", resource, name, ...fields })

/** The user that a request acts as: the authenticated one, unless it may and does impersonate another. */
export function effectiveUser(
  policy: Policy | undefined,
  user: User,
  { headers }: HttpRequest,
  request: Action,
): User | Status {
  if (!Object.keys(headers).some((header) => header.startsWith(headerPrefix))) return user
  const name = headers[`${headerPrefix}user`]
  if (!name) return badRequest("requested impersonation without impersonating a user")
  const uid = headers[`${headerPrefix}uid`]
  const groups = valuesOf(headers[`${headerPrefix}group`])
  const extra = Object.entries(headers)
    .filter(([header]) => header.startsWith(extraPrefix))
    .map(([header, value]) => [unescaped(header.slice(extraPrefix.length)), valuesOf(value)] as const)
  const account = accountOfUser(name)
  const identity = [
    account
      ? impersonate("serviceaccounts", account.name, { namespace: account.namespace })
      : impersonate("users", name),
    ...groups.map((group) => impersonate("groups", group)),
    ...extra.flatMap(([subresource, values]) =>
      values.map((value) => impersonate("userextras", value, { apiGroup: authenticationGroup, subresource })),
    ),
    ...(uid ? [impersonate("uids", uid, { apiGroup: authenticationGroup })] : []),
  ]
  const firstDenial = (actions: readonly Action[]): Status | undefined => {
    const denied = actions.find((action) => !decideByRoles(policy, user, action).allowed)
    return denied && denial(user, denied, decideByRoles(policy, user, denied))
  }
  const unconstrained = firstDenial(identity)
  const constrained = unconstrained && constrainedActions(name, identity, request)
  const refused = constrained ? firstDenial(constrained) : unconstrained
  if (refused) return refused
  const named = account && groups.length === 0 ? accountUser(account.namespace, account.name).groups : groups
  const implied = name === anonymousName ? "system:unauthenticated" : "system:authenticated"
  const isImplied = named.includes(implied) || named.includes("system:unauthenticated")
  return deepFreeze({
    name,
    groups: isImplied ? named : [...named, implied],
    ...(uid ? { uid } : {}),
    ...(extra.length > 0 ? { extra: Object.fromEntries(extra) } : {}),
  })
}

/**
 * The permissions that constrained impersonation requires instead of the verb `impersonate`: one for this request and
 * one for this identity. Undefined if it does not apply. Its modes for nodes are not simulated.
 */
function constrainedActions(name: string, identity: readonly Action[], request: Action): readonly Action[] | undefined {
  const isAccount = accountOfUser(name) !== undefined
  const isMaster = identity.some(({ resource, name: group }) => resource === "groups" && group === mastersGroup)
  if (name.startsWith("system:node:") || isMaster || (isAccount && identity.length > 1)) return undefined
  const mode = isAccount ? "serviceaccount" : "user-info"
  return [
    { ...request, verb: `impersonate-on:${mode}:${request.verb}` },
    ...identity.map((action) => ({ ...action, verb: `impersonate:${mode}`, apiGroup: authenticationGroup })),
  ]
}

const unescaped = (key: string): string =>
  key.replace(/%([\da-f]{2})/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
