// What nginx does when one try to pass a request to an upstream server fails. The nginx image and the ingress
// controller share these rules. https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_next_upstream
import { errnoOf, type CallFailure } from "../calls.ts"

export interface FailedTry {
  readonly why: CallFailure
  /** Whether the connection had been established, so that the server may have received the request. */
  readonly wasConnected: boolean
}

/** The default of `proxy_next_upstream`. */
export const defaultConditions: readonly string[] = Object.freeze(["error", "timeout"])

const nonIdempotentMethods: readonly string[] = ["POST", "PATCH", "LOCK"]

/** The status of a failed try. The client gets that of the last one. */
export const statusOfFailure = ({ why }: FailedTry): number => (why === "timeout" ? 504 : 502)

/** The failure in the words of the error log. */
export function describeFailure({ why, wasConnected }: FailedTry): string {
  const { errno, text } = errnoOf(why)
  const call = wasConnected ? "recv() failed" : "connect() failed"
  const phase = wasConnected ? "reading response header from" : "connecting to"
  return `${why === "timeout" ? "upstream timed out" : call} (${errno}: ${text}) while ${phase} upstream`
}

/** Whether the words of `proxy_next_upstream` allow another try after a failure, or after a response with a status. */
export function mayTryAgain(conditions: readonly string[], method: string, outcome: FailedTry | number): boolean {
  const isResponse = typeof outcome === "number"
  const condition = isResponse ? `http_${outcome}` : outcome.why === "timeout" ? "timeout" : "error"
  if (conditions.includes("off") || !conditions.includes(condition)) return false
  const mayHaveArrived = isResponse || outcome.wasConnected
  return !mayHaveArrived || !nonIdempotentMethods.includes(method) || conditions.includes("non_idempotent")
}
