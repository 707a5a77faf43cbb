// Reads the licences and notice files of bundled packages.
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { installedPackage } from "./bundled-packages.ts"
import { embeddedWorks, substituteTexts } from "./embedded-works.ts"

/** What must accompany a copy of one work. */
export interface Notice {
  readonly name: string
  readonly version?: string
  readonly license: string
  readonly note?: string
  /** The full text of each licence and notice file. */
  readonly texts: readonly string[]
}

interface Manifest {
  readonly name: string
  readonly version: string
  readonly license?: string
}

/** Packages that reach the engine without being imported: generators copy from them, or the build copies a file. */
const copiedPackages: readonly string[] = ["kubernetes-models", "@kubernetes-models/apimachinery", "quickjs-wasi"]

const noticeFile = /^(licen[cs]e|copying|copyright|notice|third[-_]?party)(?!.*\.([cm]?[jt]s|json|map)$)/i

const besideThis = (path: string): string => fileURLToPath(new URL(path, import.meta.url))
const readText = (path: string): string => readFileSync(path, "utf8").replaceAll("\r\n", "\n").trimEnd()

/** Orrery's notice, then those of the packages in `directories` and of the works in them, sorted by name. */
export function noticesFor(directories: Iterable<string>, { hasEngine = true } = {}): readonly Notice[] {
  const packages = [...directories, ...(hasEngine ? copiedPackages.map(installedPackage) : [])].map(packageNotice)
  const notices = [...packages, ...packages.flatMap(({ name }) => embeddedNotices(name))]
  const byTitle = new Map(notices.map((notice) => [titleOf(notice).toLowerCase(), notice]))
  const sorted = [...byTitle].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, notice]) => notice)
  return [{ ...packageNotice(besideThis("../../..")), name: "Orrery" }, ...sorted]
}

/** For example "js-yaml 5.5.0 (MIT)". */
export const titleOf = ({ name, version, license }: Notice): string =>
  `${name}${version === undefined ? "" : ` ${version}`} (${license})`

/** Throws if the package has no licence text, so that nothing is shipped without one. */
function packageNotice(directory: string): Notice {
  const { name, version, license = "see text" } = JSON.parse(readText(join(directory, "package.json"))) as Manifest
  const files = readdirSync(directory, { withFileTypes: true })
    .filter((entry) => entry.isFile() && noticeFile.test(entry.name))
    .map((entry) => join(directory, entry.name))
    .toSorted()
  if (files.length > 0) return { name, version, license, texts: files.map(readText) }
  const substitute = substituteTexts[name]
  if (substitute === undefined)
    throw new Error(`${name} has no licence file. Add its text to src/tooling/licenses/embedded-works.ts.`)
  return { name, version, license, texts: [readText(besideThis(substitute))] }
}

const embeddedNotices = (packageName: string): readonly Notice[] =>
  (embeddedWorks[packageName] ?? []).map(({ files, ...work }) => ({
    ...work,
    texts: files.map(besideThis).map(readText),
  }))
