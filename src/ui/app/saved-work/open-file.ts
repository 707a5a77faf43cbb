import { recordingFrom } from "../../navigation/destination.ts"
import { navigate } from "../../navigation/navigate.ts"

export const downloadBackup = async (): Promise<void> => (await import("./backup/download.ts")).downloadBackup()

/** Loads the backup code on demand, and restores a backup. */
export const restoreBackup = async (text: string): Promise<void> =>
  (await import("./backup/restore.ts")).restoreBackup(text)

/** Opens a recording or a result as another cluster, or restores a backup. */
export async function openFileText(text: string): Promise<void> {
  // Quotes inside a recorded string are escaped, so only a backup or an old export of progress matches.
  if (/"kind"\s*:\s*"OrreryBackup"|"journeys"\s*:/.test(text)) await restoreBackup(text)
  else void navigate(recordingFrom({ type: "file", text }))
}
