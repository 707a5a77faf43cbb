// The host page's files replace the laptop's examples and their own earlier versions, but never the reader's work.
import { inHistory, world } from "../cluster/engine/world.ts"
import { currentCluster } from "../cluster/saving/current-cluster.ts"

/** A change reaches the page with the next frame, a little after its command has ended. */
const reportMillis = 1_000

/** The absolute paths of the files that the reader has changed. */
export const readerFiles = new Set<string>()
/** The text in which the host page or one of its commands last left each file. */
export const pageResults = new Map<string, string>()
/** The host page's recent commands. A change of a file that one of them names is not the reader's. */
const pageCommands = new Set<{ readonly command: string }>()

export function trackReaderFiles(): void {
  world.subscribe(({ files }, { files: before }) => {
    if (files === before) return
    const isReplay = before.size === 0 || currentCluster.getState().until !== undefined || inHistory(world.getState())
    if (isReplay) return
    for (const [path, text] of files) {
      if (text === before.get(path)) continue
      const name = path.slice(path.lastIndexOf("/") + 1)
      if ([...pageCommands].some(({ command }) => command.includes(name))) {
        readerFiles.delete(path)
        pageResults.set(path, text)
      } else readerFiles.add(path)
    }
  })
}

export function whilePageWrites<Result>(command: string, running: Promise<Result>): Promise<Result> {
  const entry = { command }
  pageCommands.add(entry)
  return running.finally(() => setTimeout(() => pageCommands.delete(entry), reportMillis))
}
