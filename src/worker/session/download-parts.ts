// Loads the code that `tooling/engine-parts.ts` moved out of the worker's file.
import { blockingDownload } from "./download.ts"

type Exports = Record<string, unknown>
type Definition = (require: typeof requirePart, exports: Exports) => void

declare const self: {
  /** The modules of the worker's own file that the parts use. */
  readonly engineExports: Exports
  /** The files of all parts. The development server has none. */
  readonly engineParts?: readonly string[]
  /** Set by a part's script. */
  downloadedPart: Definition | undefined
  /** Set in a sandboxed frame, where the worker's own URL is a blob. */
  readonly siteUrl?: string
  importScripts(url: string): void
}

const definitions = new Map<string, Definition>()
const loaded = new Map<string, Exports>()

/** The exports of a part, which is downloaded on first use. `file` is relative to the worker's file. */
export function requirePart(file: string): Exports {
  const known = file.startsWith("./engine.worker") ? self.engineExports : loaded.get(file)
  if (known) return known
  const exports: Exports = {}
  definitionOf(file)(requirePart, exports)
  loaded.set(file, exports)
  return exports
}

/** Downloads every part without running it, so that the engine no longer needs the server. */
export async function downloadAllParts(): Promise<void> {
  for (const file of self.engineParts ?? []) {
    if (definitions.has(file)) continue
    // This fills the browser's cache without blocking the worker.
    await (await fetch(urlOf(file))).blob()
    definitionOf(file)
  }
}

const urlOf = (file: string): string => new URL(file, self.siteUrl ? `${self.siteUrl}assets/` : location.href).href

function definitionOf(file: string): Definition {
  const definition =
    definitions.get(file) ??
    blockingDownload("part", () => {
      self.downloadedPart = undefined
      self.importScripts(urlOf(file))
      return downloadedPart()
    })
  definitions.set(file, definition)
  return definition
}

function downloadedPart(): Definition {
  if (!self.downloadedPart) throw new Error("the response is another file")
  return self.downloadedPart
}
