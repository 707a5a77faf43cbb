export type { BrowserInput, BrowserTab, LoadError, Page, Resource, Visit } from "../../commands/browser/contract.ts"
export { browserLimits, emptyTab, hasFailed } from "../../commands/browser/contract.ts"

/** Where a Service or an Ingress can be opened. Without a host, that is any node. */
export type WebAddress = {
  readonly scheme: "http" | "https"
  readonly host?: string
  readonly port?: number
  readonly path: string
}

/** A page that a lesson, a scenario or an embed opens in the Browser pane. */
export interface PageToOpen {
  readonly url: string
  readonly autoRefresh?: boolean | undefined
}
