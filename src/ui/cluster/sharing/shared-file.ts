import type { Json } from "../../../core/base/json.ts"
import { download } from "../../platform/download.ts"
import { sharing } from "./sharing.ts"

/** Downloads the recording that came with the last link. */
export function downloadSharedFile(): void {
  const file = sharing.getState().shared?.file
  if (file) download(`orrery-${file.seed}-${Math.floor(file.now / 1e6)}s.json`, file as unknown as Json)
}
