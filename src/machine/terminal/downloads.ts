// The laptop and workstations read a URL from a local copy, if they have one.
import { downloadNameOf, publishedFolder, standInFor } from "../../core/base/published-addons.ts"
import type { Context } from "../../core/sim/types.ts"
import type { FileSystem } from "../shell/commands/contract.ts"

/** A workstation is a node on which the learner works, as in a lab. */
export const isWorkstation = ({ machines, host }: Context): boolean =>
  machines[host - 1]?.spec.facts["workstation"] === true

export const downloadsFolder = "/var/cache/downloads"

/** Helm downloads from repositories where this file exists. Recordings of earlier profiles have no such downloads. */
export const publicRepositoriesPath = "/etc/.public-chart-repositories"

/** Nothing is downloaded where this file exists. A recording that was made there has no answer to a request for a URL. */
export const offlinePath = "/etc/.offline"

/** A machine's copy of a URL, and what to tell the user if it only stands in for the real file. */
export interface LocalCopy {
  readonly text: string
  readonly notice: string
}

export function localCopyOf(
  url: string,
  files: Pick<FileSystem, "read" | "isDirectory">,
  context: Context,
): LocalCopy | undefined {
  // The laptops of earlier profiles lack this folder, and their recordings contain the downloads.
  if (!files.isDirectory(publishedFolder)) return undefined
  const saved = files.read(`${downloadsFolder}/${downloadNameOf(url)}`)
  if (saved !== undefined) return { text: saved, notice: "" }
  const { path, limits } = standInFor(url, { inLab: isWorkstation(context) }) ?? {}
  const text = path && files.read(path)
  return text
    ? { text, notice: `Orrery: using ${path} in place of this URL${limits ? `. ${limits}` : ""}\n` }
    : undefined
}
