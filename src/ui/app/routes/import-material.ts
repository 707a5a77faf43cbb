import { textAt } from "../../../core/base/json-path.ts"
import { downloadBeside } from "../../../worker/protocol/embed-files.ts"
import { asBuiltin } from "../../../teaching/lessons/assignments.ts"
import type { Files, Library } from "../../../teaching/lessons/contract.ts"
import { translateMessage } from "../../../messages/format.ts"
import { listLessons } from "../../cluster/engine/connection.ts"
import { showNotice } from "../../cluster/saving/notices.ts"
import { decodeExperiment, decodeScenario, type LinkedExperiment } from "../../navigation/read-scenario-link.ts"
import { scenarioLinkData, linkedScenario } from "../../navigation/scenario-link.ts"
import { addImports, library, loadLibrary, type Imported, clearError } from "../../learning/course/library.ts"
import { readLocal, readRemote, type Remote } from "../../learning/course/sources.ts"
import { folderOf } from "../../learning/lesson/runner/load-lesson.ts"
import { courseHome, type Destination, type DestinationOf } from "../../navigation/destination.ts"
import type { RouteContext } from "../../navigation/navigate.ts"
import type { SettledScreen } from "../../navigation/screen.ts"
import { setScenarioToBuild } from "../../learning/scenario/builder-session.ts"

/** A single lesson or drill opens at once. Several, a syllabus or an error appear on the course home. */
export async function routeImport(
  { from, lesson }: DestinationOf<"import">,
  { signal, redirect }: RouteContext,
): Promise<SettledScreen> {
  signal.throwIfAborted()
  clearError()
  if (lesson !== undefined && (await folderOf(lesson)) !== undefined) return redirect({ type: "lesson", id: lesson })
  const experiment = from === linkedScenario ? decodeExperiment(scenarioLinkData()) : undefined
  if (experiment) return redirect(await openLinked(experiment))
  const [first, ...others] = await importFrom(from)
  const only = others.length === 0 ? first : undefined
  if (only?.drill) return redirect({ type: "scenario", choice: { drill: only.drill } })
  return redirect(only?.lesson ? { type: "lesson", id: only.lesson.id } : courseHome)
}

/** Whether the scenario in the address is damaged. If so, this shows a notice. */
export function isLinkDamaged(): boolean {
  const isDamaged = decodeScenario(scenarioLinkData()) === undefined
  if (isDamaged) showNotice({ say: "damagedLink", values: {} })
  return isDamaged
}

async function openLinked({ source, isCopy }: LinkedExperiment): Promise<Destination> {
  const { [source.file]: text = "", ...files } = source.files
  if (!isCopy) {
    const { readYaml } = await import("../../instructor/builder/yaml-edit.ts")
    const title = textAt(readYaml(text), "spec", "title")
    return { type: "page", page: { name: "figure", title } }
  }
  setScenarioToBuild({ scenario: text, solution: "", manifests: files })
  return { type: "page", page: { name: "builder", topic: "figure" } }
}

async function importFrom(from: string | readonly File[]): Promise<readonly Imported[]> {
  // Loading the catalog later would clear the error of this import.
  await loadLibrary()
  if (typeof from !== "string") return add(await list(await readLocal(from)))
  if (from !== linkedScenario) return importUrl(from)
  const text = decodeScenario(scenarioLinkData())
  if (text === undefined) throw new Error(translateMessage("scenario>builder>damagedLink"))
  return importFrom([new File([text], "scenario.yaml")])
}

/** Imports what a URL holds and returns it, or only the lesson or drill that the URL's fragment names. */
export async function importUrl(
  address: string,
  options: Partial<Omit<Remote, "list">> = {},
): Promise<readonly Imported[]> {
  const { href, hash, protocol } = new URL(address, document.baseURI)
  if (!/^https?:$/.test(protocol)) throw new Error(translateMessage("course>error>url", { url: address }))
  const source = href.replace(/#.*/, "")
  const found = await readRemote(source, { list, download: (url) => downloadBeside(source, url), ...options })
  const added = await add(found, source)
  // A plain scenario file leaves nothing to choose, so its URL may have any fragment.
  if (options.isScenario && added.length === 1 && !/\.zip($|\?)/i.test(source)) return added
  const requested = added.filter(({ url }) => hash === "" || url === href)
  if (requested.length === 0) throw new Error(translateMessage("course>error>unknown", { name: hash.slice(1) }))
  return requested
}

async function list(files: Files): Promise<Library> {
  await loadLibrary()
  const { catalog } = library.getState()
  const listed = await listLessons(files, catalog && asBuiltin(catalog))
  if (!listed) throw new Error(translateMessage("course>error>empty"))
  return listed.library
}

async function add(found: Library, source?: string): Promise<readonly Imported[]> {
  const [problem] = found.problems
  if (problem)
    throw new Error(`${problem.file}:${problem.line}: ${problem.field && `${problem.field}: `}${problem.message}`)
  const missingLessons = found.missing.filter((path) => path.endsWith("lesson.md"))
  if (missingLessons.length > 0)
    throw new Error(translateMessage("course>error>missing", { files: missingLessons.join(", ") }))
  const added = await addImports(found, source)
  if (added.length === 0) throw new Error(translateMessage("course>error>empty"))
  return added
}
