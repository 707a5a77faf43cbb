// The annotations for timeouts and retries. As in the real controller, an invalid value means the default.
// https://kubernetes.github.io/ingress-nginx/user-guide/nginx-configuration/annotations/#custom-timeouts
import { upstreamTriesMax } from "../../../core/api/kinds/networking/ingress-not-simulated.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { defaultConditions } from "../../../machine/containers/programs/nginx/next-upstream.ts"
import { annotationOf, type Ingress } from "./ingress.ts"

export interface ProxySettings {
  readonly connectMax: Micros
  readonly readMax: Micros
  /** The words of `proxy_next_upstream`. */
  readonly conditions: readonly string[]
  readonly triesMax: number
  /** No try begins this long after the first one. 0 means no limit. */
  readonly retryMax: Micros
}

const conditionWord = /^(error|timeout|invalid_header|http_(50[0234]|40[34]|429)|non_idempotent|off)$/

export function proxySettingsOf(ingress: Ingress): ProxySettings {
  const number = (name: string): number | undefined => {
    const text = annotationOf(ingress, name) ?? ""
    return /^\d{1,6}$/.test(text) ? Number(text) : undefined
  }
  const words = annotationOf(ingress, "proxy-next-upstream")?.trim().split(/\s+/)
  const tries = number("proxy-next-upstream-tries") ?? 3
  return {
    connectMax: seconds(number("proxy-connect-timeout") || 5),
    readMax: seconds(number("proxy-read-timeout") || 60),
    conditions: words?.every((word) => conditionWord.test(word)) ? words : defaultConditions,
    triesMax: tries === 0 ? upstreamTriesMax : Math.min(tries, upstreamTriesMax),
    retryMax: seconds(number("proxy-next-upstream-timeout") ?? 0),
  }
}
