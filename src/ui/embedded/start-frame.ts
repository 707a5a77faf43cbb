import { showUncaughtErrors } from "../platform/page-errors.ts"
import { hostOrigin, postToElement } from "./element.ts"

/** Tells the element that the frame's script runs, and whether `start` then fails. */
export function startFrame(start: () => Promise<void>): void {
  const host = hostOrigin()
  showUncaughtErrors()
  if (host !== undefined) postToElement(host, { type: "loaded" })
  start().catch((error: unknown) => {
    const message = String(error)
    document.getElementById("root")?.replaceChildren(message)
    if (host !== undefined) postToElement(host, { type: "failed", message })
  })
}
