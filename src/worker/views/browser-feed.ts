import type { BrowserState } from "../../commands/browser/browser.ts"
import { emptyTab, type BrowserTab, type Visit } from "../protocol/browser.ts"
import type { Frame } from "../protocol/protocol.ts"
import type { Kernel } from "../../core/sim/kernel.ts"

/** Sends what the laptop's browser shows whenever it has changed, including by a rewind. */
export class BrowserFeed {
  #sent: BrowserTab = emptyTab
  #sentOrigins = true

  /** Without `showsOrigins` it sends only what a real browser knows, which does not include the Pod that answered. */
  take(kernel: Pick<Kernel, "inspect">, showsOrigins = true): Pick<Frame, "browser"> {
    const [state] = kernel.inspect("browser") as unknown as readonly (BrowserState | undefined)[]
    const tab = state?.tab ?? emptyTab
    if (tab === this.#sent && showsOrigins === this.#sentOrigins) return {}
    this.#sent = tab
    this.#sentOrigins = showsOrigins
    return { browser: showsOrigins ? tab : withoutOrigins(tab) }
  }
}

const anonymous = ({ origin: _origin, ...visit }: Visit): Visit => visit

const withoutOrigins = ({ page, visits, ...tab }: BrowserTab): BrowserTab => ({
  ...tab,
  visits: visits.map(anonymous),
  ...(page && { page: { ...page, visit: anonymous(page.visit) } }),
})
