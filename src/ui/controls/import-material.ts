import { downloadBeside } from "../../worker/protocol/embed-files.ts"
import { asBuiltin } from "../../teaching/lessons/assignments.ts"
import type { Files, Library } from "../../teaching/lessons/contract.ts"
import { translateMessage } from "../../messages/format.ts"
import { listLessons } from "../engine/connection.ts"
import { lessonStore, beginLoad } from "../state/lesson-store.ts"
import { openLesson } from "./lesson-runner.ts"
import { chooseDrill } from "./scenario.ts"
import { leave } from "../course/scenario-store.ts"
import { decodeScenario } from "../course/scenario-link-data.ts"
import { scenarioLinkData } from "../state/scenario-link.ts"
import { showTab } from "../state/settings.ts"
import { pageHasCluster } from "../saved-clusters/start-scenario.ts"
import { addImports, library, loadLibrary, showError, type Imported } from "../course/library.ts"
import { openCourseHome } from "../course/navigate.ts"
import { readLocal, readRemote, type Remote } from "../course/sources.ts"

/** Opens the lessons and scenarios in a zip, a folder or loose files. */
export const openLocal = (selection: readonly File[]): Promise<void> =>
  open(async () => add(await list(await readLocal(selection))))

/** Opens the lessons and scenarios at a URL. */
export const openUrl = (address: string): Promise<void> => open(() => importUrl(address))

/** Opens the scenario that came in a link. */
export const openLinked = (): Promise<void> =>
  open(async () => {
    // Loading the catalog clears an earlier error.
    await loadLibrary()
    const text = decodeScenario(scenarioLinkData())
    if (text === undefined) throw new Error(translateMessage("scenario>builder>damagedLink"))
    return add(await list(await readLocal([new File([text], "scenario.yaml")])))
  })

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
  await Promise.all([pageHasCluster(), loadLibrary()])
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

/** A single lesson or drill opens at once. Several, a syllabus or an error appear on the course home. */
async function open(load: () => Promise<readonly Imported[]>): Promise<void> {
  const isCurrent = beginLoad()
  showTab("lesson")
  library.setState({ error: undefined })
  lessonStore.setState({ lesson: undefined, preparing: true })
  const [first, ...others] = (await load().catch(showError)) ?? []
  if (!isCurrent()) return
  if (!first || first.syllabus || others.length > 0) return openCourseHome()
  leave()
  await (first.drill ? chooseDrill(first.drill) : openLesson(first.key))
}
