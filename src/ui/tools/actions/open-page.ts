// Opens pages in the Browser pane from the rest of the page.
import { Globe } from "lucide-react"
import { normalizeUrl } from "../../../core/base/url.ts"
import type { Text } from "../../../messages/format.ts"
import type { PageToOpen, WebAddress } from "../../../worker/protocol/browser.ts"
import type { HostView } from "../../../worker/protocol/protocol.ts"
import type { Commandable } from "../../cluster/engine/object-commands.ts"
import { act } from "../../cluster/engine/connection.ts"
import { inHistory, world } from "../../cluster/engine/world.ts"
import type { Action } from "../../widgets/action.ts"
import { closePane, revealTab, settings, showTab } from "../../view-state/settings.ts"
import { isGuided, sheetOf } from "../../view-state/panes.ts"

export function openUrl(url: string): void {
  showTab("browser")
  act({ type: "browser/open", url })
}

/** Shows the pane without the user having asked. On a small screen, it does not replace what a lesson shows. */
export function revealBrowser(): void {
  const panes = settings.getState()
  if (sheetOf(panes) === "lesson" || isGuided(panes)) revealTab("browser")
  else showTab("browser")
}

/** Opens the page that a lesson or an embed names. */
export function openPage({ url, autoRefresh = false }: PageToOpen): void {
  revealBrowser()
  act({ type: "browser/open", url })
  if (autoRefresh !== world.getState().browser.autoRefresh) act({ type: "browser/auto-refresh", on: autoRefresh })
}

export function closeBrowser(): void {
  closePane("browser")
  if (world.getState().browser.autoRefresh && !inHistory(world.getState()))
    act({ type: "browser/auto-refresh", on: false })
}

export function urlOf({ scheme, host, port, path }: WebAddress, hosts: Iterable<HostView>): string | undefined {
  const workers = [...hosts].filter(({ role }) => role === "worker")
  const node = workers.find(({ condition }) => condition === "up") ?? workers[0]
  return normalizeUrl(`${scheme}://${host ?? node?.address ?? ""}${port === undefined ? "" : `:${port}`}${path}`)
}

/** "Open" for a Service or an Ingress. */
export function openActions(t: Text, { webAddress }: Pick<Commandable, "webAddress">): readonly Action[] {
  const url = webAddress && urlOf(webAddress, world.getState().hosts.values())
  if (url === undefined) return []
  const hint = t("browser>openHint", { url })
  return [{ id: "open-in-browser", icon: Globe, name: t("browser>open"), hint, run: () => openUrl(url) }]
}

// A command or a scenario has opened a page.
world.subscribe(({ browser }, before) => {
  if ((browser.launchedAt ?? -1) > (before.browser.launchedAt ?? -1)) revealBrowser()
})
