import { createStore } from "zustand/vanilla"
import { translateMessage } from "../../../../messages/format.ts"
import { run } from "../../../cluster/engine/connection.ts"
import { world, worldOpens } from "../../../cluster/engine/world.ts"
import { displayPath, saveCommand } from "./paths.ts"

/** File errors that the user has not dismissed. */
export const fileErrors = createStore<{ readonly messages: readonly string[] }>()(() => ({ messages: [] }))

/** Shows an error above the editor. */
export const reportFileError = (message: string): void =>
  fileErrors.setState(({ messages }) => ({ messages: [...new Set([...messages, message])] }))

/** Dismisses all file errors. */
export const clearFileErrors = (): void => fileErrors.setState({ messages: [] })

/** Writes a laptop file with a shell command, so that the save is recorded and replayed. Returns whether it worked. */
export async function writeFile(path: string, text: string): Promise<boolean> {
  if (!world.getState().booted) await worldOpens()
  if (world.getState().files.get(path) === text) return true
  return save(path, saveCommand(path), text)
}

/** Unpacks a gzipped tar file, given in base64, on the laptop. An error names `firstPath`. Returns whether it worked. */
export async function unpackArchive(firstPath: string, archive: string): Promise<boolean> {
  if (!world.getState().booted) await worldOpens()
  return save(firstPath, "base64 -d | tar -xzf - -C /", archive)
}

async function save(path: string, command: string, input: string): Promise<boolean> {
  const finished = await run(command, input, { follow: false })
  if (finished?.exit === 0) return true
  const reason = finished?.stderr.trim() ?? translateMessage("files>clusterClosed")
  reportFileError(translateMessage("files>saveFailed", { name: displayPath(path), reason }))
  return false
}
