import { sayText } from "../../messages/say.ts"
import { choose, settings } from "../state/settings.ts"
import { world } from "../engine/world.ts"
import { returnToLesson } from "../lesson/return.ts"
import type { Names } from "./links.ts"
import { namesOf } from "./names.ts"
import type { Session } from "./session.ts"
import { places, type Place } from "./tabs.ts"
import { XtermScreen } from "./xterm-screen.ts"

const screens = new Map<string, XtermScreen>()
const searches = new Map<string, () => void>()

/** A tab's screen. It is created when the tab is first shown, after the font has loaded so that it can be measured. */
export async function screenOf(place: Place, session: Session, openSearch: () => void): Promise<XtermScreen> {
  searches.set(place.id, openSearch)
  const known = screens.get(place.id)
  if (known) return known
  await document.fonts.load('12px "JetBrains Mono Variable"').catch(() => [])
  const waited = screens.get(place.id)
  if (waited) return waited
  const label = sayText("terminal>line", { name: place.host ?? sayText("terminal>laptop") })
  const screen = new XtermScreen(
    session,
    { names: currentNames, choose, openSearch: () => searches.get(place.id)?.(), leave: returnToLesson },
    document,
    settings.getState().screenReader,
    label,
  )
  screens.set(place.id, screen)
  return screen
}

/** Disposes the screens of closed tabs. */
export function closedScreens(): void {
  const open = places.getState().places
  for (const [id, screen] of screens) {
    if (open.some((each) => each.id === id)) continue
    screens.delete(id)
    searches.delete(id)
    screen.close()
  }
}

let kept: { readonly of: readonly unknown[]; readonly names: Names } | undefined

/** The name index of the current world, cached until its objects change. */
function currentNames(): Names {
  const { booted, pods, resources, nodes } = world.getState()
  const of = [booted, pods, resources, nodes]
  if (!kept || of.some((each, i) => each !== kept?.of[i]))
    kept = { of, names: namesOf({ kinds: booted?.kinds ?? [], pods, resources, nodes }) }
  return kept.names
}
