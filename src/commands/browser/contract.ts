// The laptop's browser: the inputs that it takes, and what it shows.
import type { CertificateProblem } from "../../core/api/x509/server-certificates.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Origin } from "../../machine/net/web.ts"

export type BrowserInput =
  /** With `text`, the URL-encoded fields of a form, it is a POST. */
  | { readonly type: "browser/open"; readonly url: string; readonly text?: string }
  | { readonly type: "browser/auto-refresh"; readonly on: boolean }
  /** "proceed" accepts the certificate that was just rejected. "clear" forgets those, the cookies and the cache. */
  | { readonly type: `browser/${"reload" | "back" | "forward" | "proceed" | "clear"}` }

declare module "../../core/sim/types.ts" {
  interface Messages {
    browserInputs: BrowserInput
  }
}

/** Why a request has no response. */
export type LoadError =
  | "unresolved"
  | "refused"
  | "unreachable"
  | "reset"
  | "empty"
  | "timeout"
  | "not TLS"
  | "unknown name"
  | "redirect loop"
  | "bad redirect"
  | "too large"
  | "control plane"
  | CertificateProblem

/** One attempt to load a page, after any redirects. */
export interface Visit {
  readonly number: number
  readonly url: string
  /** When its last request was sent. */
  readonly at: Micros
  readonly tookMicros: number
  /** The HTTP status, or why there is none. */
  readonly result: number | LoadError
  /** The process that wrote the response. Absent where the learner may not know it. */
  readonly origin?: Origin
}

export const hasFailed = ({ result }: Pick<Visit, "result">): boolean => typeof result === "string" || result >= 400

/** A style sheet or an image that a page refers to. */
export interface Resource {
  readonly url: string
  readonly result: number | LoadError
  readonly contentType: string
  readonly body: string
  /** Until when it is reused without a request. */
  readonly freshUntil: Micros
}

export interface Page {
  readonly visit: Visit
  /** The server's IP address, if its name was resolved. */
  readonly address: string
  /** Whether the request took the laptop's tunnel into the cluster's network, which a real laptop does not have. */
  readonly isTunnelled: boolean
  /** The addresses that redirected to it, in order. */
  readonly redirects: readonly string[]
  readonly headers: Readonly<Record<string, string>>
  readonly contentType: string
  readonly body: string
  readonly resources: readonly Resource[]
}

/** What the browser shows. */
export interface BrowserTab {
  readonly page?: Page
  /** The address that is loading at the user's request. */
  readonly loading?: string | undefined
  readonly canGoBack: boolean
  readonly canGoForward: boolean
  readonly autoRefresh: boolean
  /** The latest visits, oldest first. */
  readonly visits: readonly Visit[]
  /** The number of the latest visit that was not an automatic refresh. */
  readonly requestedVisit?: number
  /** When a command such as `minikube service` last opened a page. */
  readonly launchedAt?: Micros
}

export const emptyTab: BrowserTab = Object.freeze({
  canGoBack: false,
  canGoForward: false,
  autoRefresh: false,
  visits: Object.freeze([]),
})

export const browserLimits = {
  urlLength: 2_000,
  formLength: 10_000,
  /** Of a page together with its resources. */
  pageLength: 2_000_000,
  resources: 40,
  redirects: 20,
  visits: 60,
  timeoutSeconds: 30,
  /** Shorter, so that an outage shows in the strip of responses while it lasts. */
  refreshTimeoutSeconds: 5,
} as const
