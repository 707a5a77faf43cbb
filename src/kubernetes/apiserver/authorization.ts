import type { Status } from "../../core/api/meta.ts"
import { bootstrapPolicy } from "../../core/api/rbac/bootstrap/index.ts"
import type { Identity, Policy } from "../../core/api/rbac/policy.ts"
import type { Action } from "../../core/api/rbac/rules.ts"
import { decide, denial, type Decision } from "./access/authorizer.ts"
import { recordStep, untilFresh, type RequestFlow } from "./server-calls.ts"
import type { Exchange, ServedArgs } from "./exchange.ts"

/** The RBAC policy that an API server enforces. Undefined with the AlwaysAllow authorizer. */
export const enforcedPolicy = ({ config, access }: Pick<ServedArgs, "config" | "access">): Policy | undefined =>
  config.authorizers.includes("AlwaysAllow") ? undefined : access.policy

/** Pod subresources that run commands or open connections. Even a GET of one of them also needs the verb `create`. */
const streams = ["exec", "attach", "portforward"]

/** The authorization stage: a 403 unless an authorizer allows the request. */
export function* authorize(served: ServedArgs): RequestFlow<Status | undefined> {
  const { request, info, config } = served
  const policy = enforcedPolicy(served)
  let verdict = yield* decideRequest(policy, request.user, info, config.authorizers)
  if (!verdict.decision.allowed && policy === bootstrapPolicy) {
    // The server has just started and knows only the default roles. Wait for the watch cache to load the roles in etcd,
    // then decide again.
    const unavailable = yield* untilFresh(0)
    if (unavailable) return unavailable
    verdict = yield* decideRequest((yield { type: "policy" }) as Policy, request.user, info, config.authorizers)
  }
  const { action, decision } = verdict
  const { allowed, by, reason } = decision
  yield* recordStep({ stage: "authorization", by, outcome: allowed ? "allowed" : "refused", detail: reason })
  return allowed ? undefined : denial(request.user, action, decision)
}

/** An update or an apply that would create its object needs the verb `create` too. */
export function* authorizeCreation(exchange: Exchange): RequestFlow<Status | undefined> {
  const { request, info, config } = exchange
  const action = { ...info, verb: "create" }
  const decision = yield* decide(enforcedPolicy(exchange), request.user, action, config.authorizers)
  return decision.allowed ? undefined : denial(request.user, action, decision)
}

function* decideRequest(
  policy: Policy | undefined,
  user: Identity,
  action: Action,
  authorizers: readonly string[],
): RequestFlow<{ readonly action: Action; readonly decision: Decision }> {
  const decision = yield* decide(policy, user, action, authorizers)
  const opensStream = action.verb === "get" && action.resource === "pods" && streams.includes(action.subresource)
  return decision.allowed && opensStream
    ? yield* decideRequest(policy, user, { ...action, verb: "create" }, authorizers)
    : { action, decision }
}
