// The script of a SCORM package's launch page: it reports the embedded cluster's result to the LMS.
import type { ClusterNews } from "../protocol/embed.ts"
import { scormMessages } from "../messages/course.ts"
import { startSession, type ScormApi } from "./scorm-session.ts"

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
const cluster = document.querySelector("orrery-cluster")
if (session && cluster) {
  const id = cluster.getAttribute("lesson") ?? cluster.getAttribute("scenario")
  cluster.addEventListener("finished", (event) => {
    const { detail } = event as CustomEvent<Extract<ClusterNews, { type: "finished" }>>
    if (detail.lesson === id) warn(session.report(detail) ? "" : scormMessages.unsaved)
  })
  addEventListener("pagehide", () => session.finish(performance.now()))
} else warn(scormMessages.noLms)
