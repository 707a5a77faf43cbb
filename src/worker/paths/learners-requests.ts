// The learner's requests to applications and to the API server, and the one of them that matters now.
import { seconds, type Micros } from "../../core/base/time.ts"
import type { AuditedRequest } from "../../teaching/diagnosis/facts/audit.ts"
import type { UnsentRequest } from "../observers/packets/api-capture.ts"
import { CapturedRequest } from "../observers/packets/captured-request.ts"
import type { RequestSummary } from "../protocol/request-path.ts"

export type SentRequest = CapturedRequest | AuditedRequest | UnsentRequest

const timeOf = (request: SentRequest): Micros =>
  request instanceof CapturedRequest ? request.first.at : "entry" in request ? request.entry.at : request.at

export const inOrderOfTime = (...lists: readonly (readonly SentRequest[])[]): readonly SentRequest[] =>
  lists.flat().toSorted((a, b) => timeOf(a) - timeOf(b))

export function summaryOf(request: SentRequest): RequestSummary {
  if (request instanceof CapturedRequest) return request.summary
  if (!("entry" in request)) {
    const { id, at, server, error } = request
    return {
      id,
      at,
      origin: "command",
      client: "kubectl",
      server,
      title: server,
      outcome: "failed",
      result: error.code,
      isToApiServer: true,
    }
  }
  const { event, at, user, verb, resource, subresource, name, code, review } = request.entry
  const target = review
    ? [review.action.resource, review.action.name]
    : [[resource, subresource].filter(Boolean).join("/"), name]
  return {
    id: `api ${event}`,
    at,
    origin: "command",
    client: user,
    server: "kube-apiserver",
    title: [review?.action.verb ?? verb, ...target].filter(Boolean).join(" "),
    outcome: code >= 400 || review?.isAllowed === false ? "failed" : "succeeded",
    result: review ? (review.isAllowed ? "yes" : "no") : String(code),
    isToApiServer: true,
  }
}

const isEmptyRead = ({ isToApiServer, result, title }: RequestSummary): boolean =>
  isToApiServer === true && result === "404" && title.startsWith("get ")

/** `kubectl run -i` reads the log instead, if its container has ended before it could attach. */
const isLateAttach = ({ result, title }: RequestSummary): boolean => title.includes(" pods/attach ") && result !== "403"

/** A style sheet, script or image that a browser has loaded for a page. */
const isPageResource = ({ outcome, title }: RequestSummary): boolean =>
  outcome !== "failed" && /\.(css|js|png|jpe?g|svg|ico)$/.test(title)

/**
 * One command can send many requests: `kubectl apply` reads each object before it writes, and `kubectl exec` opens the
 * way for another request. Of those since the command was typed, the last that was refused or went to an
 * application matters most, and then the last write. `requests` are oldest first, and `typedAt` are the times of the learner's commands.
 */
export function notableAmong(requests: readonly SentRequest[], typedAt: readonly Micros[]): SentRequest | undefined {
  const summaries = requests.map(summaryOf)
  const lastAt = summaries.at(-1)?.at ?? 0
  const since = typedAt.findLast((at) => at <= lastAt) ?? 0
  const isOwn = ({ at }: RequestSummary): boolean => at >= since
  const lastWrite = summaries.findLastIndex((each) => isOwn(each) && !/^(get|list|watch) /.test(each.title))
  // A read that finds nothing is a step on the way if another request follows it, or if it confirms a deletion.
  const isStep = (each: RequestSummary, i: number): boolean =>
    isEmptyRead(each) && (i < summaries.length - 1 || /^delete |\/eviction /.test(summaries[lastWrite]?.title ?? ""))
  const isFailure = (each: RequestSummary, i: number): boolean =>
    each.outcome === "failed" && !isLateAttach(each) && !isStep(each, i)
  const isToApplication = (each: RequestSummary): boolean => isOwn(each) && !each.isToApiServer
  const lastPage = summaries.findLastIndex((each) => isToApplication(each) && !isPageResource(each))
  const lastToApplication = lastPage >= 0 ? lastPage : summaries.findLastIndex(isToApplication)
  const lastRefused = summaries.findLastIndex((each, i) => isOwn(each) && each.isToApiServer && isFailure(each, i))
  const index = [Math.max(lastToApplication, lastRefused), lastWrite].find((each) => each >= 0) ?? requests.length - 1
  return requests[index]
}

/** A request that takes longer than this is worth showing as it waits. */
const answerTimeMax = seconds(0.5)

/** Leaves out a request that has only just repeated an earlier one, so that the earlier answer stays until it has its own. */
export function withoutFreshRepeats(requests: readonly CapturedRequest[], now: Micros): readonly CapturedRequest[] {
  return requests.filter((request, index) => {
    if (now - timeOf(request) > answerTimeMax) return true
    const { outcome, title } = request.summary
    return outcome !== "pending" || !requests.slice(0, index).some(({ summary }) => summary.title === title)
  })
}

/**
 * The request that an open path follows. The `kubectl apply` of a repair does not take the place of the request that has
 * failed, whose track goes on only when it is sent again.
 */
export function followedAmong(
  requests: readonly SentRequest[],
  latest: SentRequest | undefined,
): SentRequest | undefined {
  const isRoutine = ({ isToApiServer, outcome }: RequestSummary): boolean =>
    isToApiServer === true && outcome !== "failed"
  if (!latest || !isRoutine(summaryOf(latest))) return latest
  const summaries = requests.map(summaryOf)
  const followed = summaries.findLast((each) => !isRoutine(each) && !isEmptyRead(each) && !isLateAttach(each))
  return followed ? requests[summaries.findLastIndex(({ title }) => title === followed.title)] : latest
}
