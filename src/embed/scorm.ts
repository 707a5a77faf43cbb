// The script of a SCORM package's launch page: it connects the frame inside it with the LMS.
import type { LaunchWindow } from "../worker/protocol/scorm.ts"
import { scormMessages } from "../messages/course.ts"
import { startSession, type ScormApi } from "./scorm-session.ts"
import { fullestState, keepStates } from "./scorm-states.ts"
import { parseTimeFactor } from "../core/base/time-factor.ts"

/** Searches a window and its ancestors, as SCORM prescribes. */
function findApi(from: (Window & { readonly API?: ScormApi }) | null): ScormApi | undefined {
  if (!from) return undefined
  try {
    if (from.API) return from.API
  } catch {
    // This window has another origin, but one above it may have ours.
  }
  return from.parent === from ? undefined : findApi(from.parent)
}

function warn(text: string): void {
  const alert = document.querySelector("[role=alert]")
  alert?.replaceChildren(text)
  alert?.toggleAttribute("hidden", text === "")
}

const api = findApi(window) ?? findApi(top?.opener as Window | null)
const session = api && startSession(api)
const { id = "", name = "" } = session?.student ?? {}
const key = `orrery.scorm/${id}/${location.pathname}`
const area = (): Storage => localStorage
const check = (isStored: boolean | undefined): void => {
  if (isStored !== undefined && !session?.isReadOnly) warn(isStored ? "" : scormMessages.unsaved)
}

let suspended = fullestState(session?.suspended ?? "", area, key)
const launchWindow: Window & LaunchWindow = window
const element = document.querySelector("orrery-cluster")
launchWindow.orreryPackage = {
  assignment: element?.getAttribute("data-assignment") ?? "",
  timeFactor: parseTimeFactor(element?.getAttribute("data-extra-time") ?? "") ?? 1,
  student: name.trim() || id || scormMessages.anonymous,
  suspended: () => suspended,
  report: (standing) => check(session?.report(standing)),
  suspend(states) {
    suspended = states[0] ?? ""
    if (!session?.isReadOnly) check(session?.suspend(keepStates(states, area, key)))
  },
}
if (session?.isReadOnly) warn(scormMessages.review)
if (session) addEventListener("pagehide", () => session.finish(performance.now()))
else warn(scormMessages.noLms)
