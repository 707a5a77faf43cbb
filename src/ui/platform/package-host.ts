import type { LaunchWindow, PackageHost } from "../../worker/protocol/scorm.ts"
import { isEmbedded } from "./is-embedded.ts"

function findHost(): PackageHost | undefined {
  try {
    return isEmbedded ? (parent as LaunchWindow).orreryPackage : undefined
  } catch {
    // The parent has another origin, so it is no launch page.
    return undefined
  }
}

/** The launch page, if this is the frame of a SCORM package. */
export const packageHost: PackageHost | undefined = findHost()
