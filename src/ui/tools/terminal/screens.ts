import { translateMessage } from "../../../messages/format.ts"
import { loadLatinFont } from "../../platform/fonts.ts"
import { setSelection, settings } from "../../view-state/settings.ts"
import { world } from "../../cluster/engine/world.ts"
import { returnToLesson } from "../../navigation/return-to-lesson.ts"
import type { Names } from "./links.ts"
import { namesOf } from "./names.ts"
import type { Session } from "./session.ts"
import { terminalTabs, type TerminalTab } from "../../cluster/engine/terminal-tabs.ts"
import { XtermScreen } from "./xterm-screen.ts"
import { openUrl } from "../actions/open-page.ts"

const fontFamily = "JetBrains Mono Variable"
const screens = new Map<string, XtermScreen>()
const searches = new Map<string, () => void>()

/** A tab's screen. It is created when the tab is first shown, after the font has loaded so that it can be measured. */
export async function screenOf(tab: TerminalTab, session: Session, openSearch: () => void): Promise<XtermScreen> {
  searches.set(tab.id, openSearch)
  const known = screens.get(tab.id)
  if (known) return known
  await loadLatinFont(fontFamily)
  const waited = screens.get(tab.id)
  if (waited) return waited
  const label = translateMessage("terminal>line", { name: tab.host ?? translateMessage("terminal>laptop") })
  const screen = newScreen(session, label, () => searches.get(tab.id)?.())
  screens.set(tab.id, screen)
  return screen
}

/** A screen for a session without a tab. It has no search. */
export async function createScreen(session: Session, label: string): Promise<XtermScreen> {
  await loadLatinFont(fontFamily)
  return newScreen(session, label, () => {})
}

function newScreen(session: Session, label: string, openSearch: () => void): XtermScreen {
  const page = { names: currentNames, choose: setSelection, openUrl, openSearch, leave: returnToLesson }
  return new XtermScreen(session, page, document, settings.getState().screenReader, label)
}

/** Disposes the screens of closed tabs. */
export function disposeClosedScreens(): void {
  const open = terminalTabs.getState().tabs
  for (const [id, screen] of screens) {
    if (open.some((each) => each.id === id)) continue
    screens.delete(id)
    searches.delete(id)
    screen.close()
  }
}

let cached: { readonly of: readonly unknown[]; readonly names: Names } | undefined

/** The index of the cluster's objects by name, cached until the objects change. */
function currentNames(): Names {
  const { booted, pods, resources, nodes } = world.getState()
  const of = [booted, pods, resources, nodes]
  if (!cached || of.some((each, i) => each !== cached?.of[i]))
    cached = { of, names: namesOf({ kinds: booted?.kinds ?? [], pods, resources, nodes }) }
  return cached.names
}
