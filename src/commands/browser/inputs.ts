import { because, type Reason } from "../../core/base/reason.ts"
import { plus, type Micros } from "../../core/base/time.ts"
import { normalizeUrl, urlOfTyped } from "../../core/base/url.ts"
import { actorId, type Context, type HostSpec } from "../../core/sim/types.ts"
import { browserLimits, type BrowserInput } from "./contract.ts"

export type BrowserReason = Reason<"browser/none" | "browser/url" | "browser/long">

/** The fields of each input, besides its type. */
export const browserInputFields: Readonly<Record<BrowserInput["type"], readonly string[]>> = {
  "browser/open": ["url", "text"],
  "browser/auto-refresh": ["on"],
  "browser/reload": [],
  "browser/back": [],
  "browser/forward": [],
  "browser/proceed": [],
  "browser/clear": [],
}

export const isBrowserInput = (body: { readonly type: string }): body is BrowserInput =>
  Object.hasOwn(browserInputFields, body.type)

export const hasBrowser = ({ units }: Pick<HostSpec, "units">): boolean =>
  units.some(({ program }) => program === "browser")

export function refusalOfBrowserInput(input: BrowserInput): BrowserReason | undefined {
  if (input.type !== "browser/open") return undefined
  const { urlLength, formLength } = browserLimits
  if (input.url.length > urlLength || (input.text?.length ?? 0) > formLength)
    return because("browser/long", { url: urlLength, form: formLength })
  return normalizeUrl(input.url) === undefined ? because("browser/url", { url: input.url }) : undefined
}

/** Opens a page for another process on the laptop. Returns an error message if that is not possible. */
export function launchBrowser(context: Context, address: string, autoRefresh = false): string | undefined {
  const url = urlOfTyped(address)
  const laptop = context.machines[context.host - 1]
  if (!laptop || !hasBrowser(laptop.spec)) return "only clusters of profile 3 and later have a browser"
  if (url === undefined || url.length > browserLimits.urlLength)
    return `expected an address such as http://node-1:30080, not "${address}"`
  const send = (input: BrowserInput): void => {
    const body = { ...input, by: context.self }
    context.send(actorId(context.host, 0), 0, plus(context.now, 1 as Micros), body)
  }
  send({ type: "browser/open", url })
  if (autoRefresh) send({ type: "browser/auto-refresh", on: true })
  return undefined
}
