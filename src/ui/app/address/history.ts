// The only module that writes the address, the title and the browser's history. It also opens an address on load, Back
// and Forward. An embed never starts it, and so leaves the history of its host alone.
import { translateMessage } from "../../../messages/format.ts"
import { library } from "../../learning/course/library.ts"
import { world } from "../../cluster/engine/world.ts"
import { recordingFrom, type Destination } from "../../navigation/destination.ts"
import { navigate, navigation, type NavigationState } from "../../navigation/navigate.ts"
import { isNewcomer } from "../../platform/first-visit.ts"
import { setWelcome } from "../../learning/lesson/lesson-store.ts"
import { keepScenarioLink, linkedScenario, scenarioFragment } from "../../navigation/scenario-link.ts"
import { destinationOf, overlayOf, type EntryState } from "./address.ts"
import { entryOf } from "./entry.ts"
import { clusterOn, type Screen } from "../../navigation/screen.ts"
import { historyChange } from "./history-change.ts"
import { parseTimeFactor, timeFactorMax } from "../../../core/base/time-factor.ts"
import { setExtraTime } from "../../learning/course/extra-time.ts"
import { extraTimeParameter } from "../../navigation/extra-time-parameter.ts"

const storedState = (): EntryState => (history.state as EntryState | null) ?? {}

/** The navigation that the current entry belongs to. It replaces that entry as it goes, and any other adds one. */
let entryOwner: object | undefined
/** The latest navigation, or change of the overlay. */
let latest: object | undefined
/** The screen that the latest navigation started from. */
let leftScreen: Screen | undefined
/** What the current entry showed when it was last written; undefined while its address is being opened. */
let written: Screen | undefined
/** What the address asks for, until its navigation begins. */
let addressed: Destination | undefined

/** Opens the page's address, and follows Back and Forward from then on. Resolves when the address has opened. */
export function startHistory(): Promise<unknown> {
  navigation.subscribe((state, before) => {
    if (state.pending && state.pending !== before.pending) {
      latest = state.pending
      leftScreen = before.screen
      if (state.pending.request === addressed) {
        entryOwner = latest
        written = addressed = undefined
      }
    } else if (state.overlay !== before.overlay) latest = state
    scheduleWrite()
  })
  library.subscribe(scheduleWrite)
  world.subscribe(({ scenarioRun }, before) => scenarioRun !== before.scenarioRun && scheduleWrite())
  // Browsers also fire this when the user changes only the fragment.
  addEventListener("popstate", () => void reopenAddress())

  const extraTime = new URLSearchParams(location.search).get(extraTimeParameter)
  if (extraTime !== null) {
    const factor = parseTimeFactor(extraTime)
    if (factor === undefined) return refuseExtraTime(extraTime)
    setExtraTime(factor)
  }

  const destination = addressedDestination()
  const isWelcome = isNewcomer() && (destination.type === "default" || destination.type === "lesson")
  setWelcome(isWelcome)
  // If the fragment is no link, the rest of the address opens.
  if (destination.type === "recording")
    return openAddress({ ...destination, ifRefused: destinationOf(location.search) })
  return openAddress(isWelcome && destination.type === "default" ? { type: "course-start" } : destination)
}

/** Opens what a reload would. */
export const reopenAddress = (): Promise<boolean> => openAddress(addressedDestination())

/** Opens the course home with an error, so that nothing starts with less time than the instructor meant to give. */
function refuseExtraTime(value: string): Promise<boolean> {
  const message = translateMessage("extraTime>refused", { value: value.slice(0, 20), max: timeFactorMax })
  const opening = navigate(Promise.reject(new Error(message)))
  entryOwner = latest
  return opening
}

/** Loads the page again with other parameters, and keeps what is open. */
export function reloadAt(url: URL): void {
  history.replaceState(history.state, "", url)
  location.reload()
}

function addressedDestination(): Destination {
  if (location.hash.startsWith(scenarioFragment)) {
    keepScenarioLink(location.hash)
    history.replaceState(null, "", `${location.pathname}?scenario=${linkedScenario}`)
  }
  if (location.hash.length > 1) return recordingFrom({ type: "link", link: location.hash })
  return destinationOf(location.search, storedState())
}

function openAddress(destination: Destination): Promise<boolean> {
  const overlay = overlayOf(location.search)
  addressed = destination
  const opening = navigate(destination)
  if (overlay && destination.type !== "recording") void navigate({ overlay })
  // If this is a link that is refused, the navigation in progress goes on, and takes its entry.
  entryOwner = latest
  return opening
}

/** One action can change the state several times, and only the result is an entry. */
const scheduleWrite = (): void => queueMicrotask(write)

/** Whether the navigation in progress has shown what it opens. */
function hasOwnScreen({ screen, pending }: NavigationState): boolean {
  if (!pending) return true
  // An address stays as it is until it has opened, so that a reload asks for the same.
  const isAddress = latest === entryOwner && written === undefined
  const mayBeRefused = "type" in pending.request && pending.request.type === "recording"
  const isProvisional = screen.status === "opening" && clusterOn(screen) === undefined
  return screen !== leftScreen && !(isProvisional && (isAddress || mayBeRefused))
}

function write(): void {
  const current = navigation.getState()
  const { screen, overlay, undecided } = current
  // The address may hold a link that is being checked.
  if (undecided > 0) return
  const entry = overlay || hasOwnScreen(current) ? entryOf(current) : undefined
  if (!entry) return
  // Back must not return to an exam's start page.
  const startsExam = written?.type === "start-page" && screen.type === "exam"
  const { search, hash } = location
  const change = historyChange({ search, hash, state: storedState() }, entry, latest === entryOwner || startsExam)
  if (change) history[change.method](entry.state ?? {}, "", location.pathname + change.search)
  document.title = translateMessage("course>documentTitle", { title: entry.title })
  entryOwner = latest
  written = screen
}
