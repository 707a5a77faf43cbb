// What a stand-in logs about its calls.
import { shownHost } from "../../../../core/api/calls/calls.ts"
import type { Call, CallKind, Target } from "../../../../core/api/calls/contract.ts"
import { callsVariable } from "../../../../core/api/calls/stated-calls.ts"
import { hostHeaderOf, statusLine } from "../../../net/web.ts"
import { callError, otherProtocol, type CallResult } from "../calls.ts"

const addressOf = ({ host, port }: Target): string => (port === 0 ? host : `${host}:${port}`)

/** The error as Go's clients word it. Undefined if the call succeeded. A stand-in does not know the real paths, so a 404 is a success. */
export function failureOf(call: Call, target: Target, result: CallResult, hasTimedOut: boolean): string | undefined {
  const error = errorOf(target, result, hasTimedOut)
  if (error === undefined) return undefined
  const { protocol, path } = call
  if (protocol === "connection") return `connect to ${addressOf(target)}: ${error}`
  return `Get "${protocol}://${hostHeaderOf(target.host, target.port, protocol === "https")}${path}": ${error}`
}

function errorOf(target: Target, result: CallResult, hasTimedOut: boolean): string | undefined {
  if (result.type === "done") {
    const status = result.response?.type === "http" ? result.response.status : 0
    return status >= 500 && status !== otherProtocol ? statusLine(status) : undefined
  }
  if (result.why === "unresolved" && hasTimedOut) return `dial tcp: lookup ${target.host}: i/o timeout`
  if (result.why === "timeout" && !result.wasConnected) return `dial tcp ${result.address}:${target.port}: i/o timeout`
  return callError(result, target)
}

const headings: Readonly<Record<Exclude<CallKind, "unused">, string>> = {
  start: "To start, it needs",
  needed: "It needs",
  optional: "It calls, but works without,",
  outside: "It assumes an answer from outside the cluster for",
}

/** The lines with which a stand-in starts. */
export function callsNotice(calls: readonly Call[], problems: readonly string[]): string {
  const lists = Object.entries(headings).flatMap(([kind, heading]) => {
    const addresses = calls
      .filter((call) => call.kind === kind)
      .map((call) => shownHost(call, call.targets.map(addressOf).join(" or ")))
    return addresses.length > 0 ? `${heading} ${addresses.join(", ")}.` : []
  })
  const changed = calls.flatMap(({ replaces, targets: [{ host }] }) =>
    replaces
      ? `${host} has replaced an address in the cluster, so it is called. If it is outside the cluster, add ${host}=outside to ${callsVariable}`
      : [],
  )
  return [...(lists.length > 0 ? [lists.join(" ")] : []), ...changed, ...problems]
    .map((line) => `Orrery: ${line}\n`)
    .join("")
}
