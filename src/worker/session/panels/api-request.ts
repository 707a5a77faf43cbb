// Chooses the request that the diagram's part `api-request` shows.
import { seconds } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { AuditEntry } from "../../../kubernetes/apiserver/audit.ts"
import { auditedRequests, isRefused, type AuditedRequest } from "../../../teaching/diagnosis/facts/audit.ts"
import { summaryOf, type SentRequest } from "../../paths/learners-requests.ts"

const componentUser =
  /^system:(apiserver$|node:|kube-|serviceaccount:(kube-system|ingress-nginx|gateway-system):|serviceaccount:monitoring:(prometheus|kube-state-metrics)$)/

const hasFailed = ({ code, review }: AuditEntry): boolean => code >= 400 || review?.isAllowed === false

const isWrite = ({ verb }: AuditEntry): boolean => !["get", "list", "watch"].includes(verb)

/** While a cluster boots, components are refused until their namespaces and roles exist. */
const bootSpan = seconds(20)

/** A component's refused Event only repeats another refusal. */
function isNotableRefusal(entry: AuditEntry): boolean {
  const isRoutine = componentUser.test(entry.user) && (entry.resource === "events" || entry.at < bootSpan)
  return !entry.own && isRefused(entry) && !isRoutine
}

/**
 * The learner's latest request, if it has failed. Otherwise, any request that was refused since their last write
 * matters more: `kubectl scale` succeeds, the ReplicaSet controller's Pod is refused, and that stays in view while the
 * learner reads the Events. `learners` are oldest first, and `latest` is the one of them that the last command was about.
 */
export function apiRequestToShow(
  kernel: Kernel,
  learners: readonly AuditedRequest[],
  latest: SentRequest | undefined,
): SentRequest | undefined {
  if (latest && summaryOf(latest).outcome === "failed") return latest
  const since = learners.findLast(({ entry }) => isWrite(entry) || hasFailed(entry))?.entry.at ?? 0
  return auditedRequests(kernel, (entry) => entry.at > since && isNotableRefusal(entry)).at(-1) ?? latest
}

/** The requests of people and their own programs that the audit log still has, oldest first. */
export const requestsOfUsers = (kernel: Kernel): readonly AuditedRequest[] =>
  auditedRequests(
    kernel,
    ({ own, code, resource, user }) => !own && code !== 0 && !resource.startsWith("/") && !componentUser.test(user),
  )
