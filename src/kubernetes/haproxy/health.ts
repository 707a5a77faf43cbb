import type { Server } from "./settings.ts"

/** The outcome of a health check, with HAProxy's description of it. */
export interface CheckResult {
  readonly passed: boolean
  readonly reason: string
}

export interface Health {
  /** The server is up while this is at least its `rise`. */
  readonly score: number
  /** The reason of the last check; empty before the first. */
  readonly reason: string
}

/** A server starts out up, but failing its first check takes it down. */
export const initialHealth = ({ rise }: Server): Health => Object.freeze({ score: rise, reason: "" })

/** After the first check, `fall` failures in a row take a server down, and `rise` successes bring it back. */
export function scoreAfter(score: number, passed: boolean, { rise, fall }: Pick<Server, "rise" | "fall">): number {
  if (passed) return score + 1 >= rise ? rise + fall - 1 : score + 1
  return score > rise ? score - 1 : 0
}

const failure = (reason: string): CheckResult => ({ passed: false, reason })

export const checkResults = {
  connected: { passed: true, reason: "Layer4 check passed" },
  refused: failure('Layer4 connection problem, info: "Connection refused"'),
  unreachable: failure('Layer4 connection problem, info: "No route to host"'),
  connectTimeout: failure("Layer4 timeout"),
  handshake: failure('Layer6 invalid response, info: "SSL handshake failure"'),
  responseTimeout: failure("Layer7 timeout"),
  closed: failure("Layer7 invalid response"),
} as const satisfies Readonly<Record<string, CheckResult>>

export const statusResult = (status: number, passed: boolean): CheckResult => ({
  passed,
  reason: `Layer7 ${passed ? "check passed" : "wrong status"}, code: ${status}`,
})
