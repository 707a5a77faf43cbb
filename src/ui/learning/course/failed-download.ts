import { translateMessage } from "../../../messages/format.ts"
import { failedDownloadIn } from "../../../worker/protocol/downloads.ts"
import { dismissRefusal, world } from "../../cluster/engine/world.ts"
import { showError } from "./library.ts"

/**
 * Call this when the engine has refused to read a lesson or scenario. If a download was at fault, it returns true and
 * moves the error to the course home, because a refusal disappears when the next cluster opens.
 */
export function reportFailedDownload(): boolean {
  const download = failedDownloadIn(world.getState().refused?.message ?? "")
  if (!download) return false
  dismissRefusal()
  showError(translateMessage(`failure>${download}`))
  return true
}
