// The lessons and drills that the page offers: the site's course, and what the user has imported.
import { delMany, setMany, values } from "../../platform/key-value.ts"
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { builtinPrefix, isBuiltinKey } from "../../../teaching/lessons/assignments.ts"
import { archivedLessonPath, bundlePath, catalogPath } from "../../../teaching/lessons/content.ts"
import type {
  Assignment,
  Catalog,
  DrillTitle,
  Files,
  LessonTitle,
  Library,
  Syllabus,
} from "../../../teaching/lessons/contract.ts"
import type { ReleasedFiles } from "../../../teaching/lessons/versions.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { loadSiteData } from "../../platform/site-data.ts"
import { translateMessage } from "../../../messages/format.ts"
import { databaseIn } from "../../platform/database.ts"
import { scope, siteScope } from "../../platform/storage.ts"
import { listCourse, switchCourse } from "./other-courses.ts"
import { translateCatalog, translateSyllabus, translateTitle } from "../../../teaching/lessons/translation/catalog.ts"
import { headingText, requestedLanguage } from "./language.ts"
import { errorText } from "../../platform/error-text.ts"
import { reportSave } from "../../cluster/saving/failed-saves.ts"
import { latestProfile, profileToPin } from "../../../worker/protocol/time.ts"

/** A lesson, drill or syllabus from a URL, a folder or a zip. */
export interface Imported {
  /** The lesson's `folder` or the drill's `path`. */
  readonly key: string
  readonly position: number
  readonly lesson?: LessonTitle
  readonly drill?: DrillTitle
  readonly syllabus?: Syllabus
  readonly files: Files
  /** The profile of those files that name none. Up to 0.6.0, that was the first, and was not stored. */
  readonly defaultProfile?: number
  /** The URL that opens it again; undefined for local files. */
  readonly url: string | undefined
}

export interface LibraryState {
  readonly catalog: Catalog | undefined
  readonly imported: readonly Imported[]
  /** Why the last attempt to load something failed. */
  readonly error: string | undefined
}

/** The store behind the course home. */
export const library = createStore<LibraryState>()(() => ({ catalog: undefined, imported: [], error: undefined }))

const translations = new WeakMap<LibraryState, LibraryState>()

function translated(state: LibraryState): LibraryState {
  const known = translations.get(state)
  if (known) return known
  const language = requestedLanguage()
  const lessons = lessonsIn(state).map((lesson) => translateTitle(lesson, language))
  const imported = state.imported.map((each) => ({
    ...each,
    ...(each.lesson && { lesson: translateTitle(each.lesson, language) }),
    ...(each.syllabus && { syllabus: translateSyllabus(each.syllabus, lessons, headingText) }),
  }))
  const result = {
    ...state,
    imported,
    catalog: state.catalog && translateCatalog(state.catalog, language, headingText),
  }
  translations.set(state, result)
  return result
}

/** Subscribes a component to the library, with its titles in the reader's language. */
export const useLibrary = (): LibraryState => useStore(library, translated)

/** Shows an error on the course home. */
export function showError(error: unknown): undefined {
  library.setState({ error: errorText(error) })
}

export const clearError = (): void => library.setState({ error: undefined })

export const replaceCatalog = (catalog: Catalog): void => library.setState({ catalog })

const databaseName = "orrery-imports"
const database = databaseIn(scope, databaseName, "imports")

/** In an embed, or where the browser denies storage, imports last as long as the page. */
async function stored<T>(access: () => Promise<T>): Promise<T | undefined> {
  try {
    return isEmbedded ? undefined : await access()
  } catch {
    return undefined
  }
}

/** In the scope of an imported course, work on the site's own assignments would be saved in the wrong place. */
const inScope = (catalog: Catalog): Catalog => (scope === siteScope ? catalog : { ...catalog, syllabus: undefined })

let loading: Promise<void> | undefined

/** Loads the catalog and earlier imports once. After a failure, the next call tries again. */
export function loadLibrary(): Promise<void> {
  loading ??= Promise.all([loadSiteData<Catalog>(catalogPath), stored(() => values<Imported>(database))]).then(
    ([catalog, imported = []]) =>
      library.setState({
        catalog: inScope(catalog),
        imported: imported.toSorted((a, b) => a.position - b.position),
        error: undefined,
      }),
    (error: unknown) => {
      loading = undefined
      showError(error)
    },
  )
  return loading
}

/** All lessons in course order, imported ones last. */
export const lessonsIn = ({ catalog, imported }: LibraryState): readonly LessonTitle[] => [
  ...(catalog?.courses.flatMap(({ lessons }) => lessons) ?? []),
  ...imported.flatMap(({ lesson }) => lesson ?? []),
]

/** All drills, imported ones last. */
export const drillsIn = ({ catalog, imported }: LibraryState): readonly DrillTitle[] => [
  ...(catalog?.drills ?? []),
  ...imported.flatMap(({ drill }) => drill ?? []),
]

/** The site's syllabus, if it has one, and the imported ones. */
export const syllabusesIn = ({ catalog, imported }: LibraryState): readonly Syllabus[] =>
  [catalog, ...imported].flatMap((each) => each?.syllabus ?? [])

/** The id of the course that the page shows, if it has one. */
export const courseIdIn = (state: LibraryState): string | undefined =>
  syllabusesIn(state).find(({ id }) => id !== undefined)?.id

/** The assignments of all syllabuses in order. */
export const assignmentsIn = (state: LibraryState): readonly Assignment[] =>
  syllabusesIn(state).flatMap(({ weeks }) => weeks.flatMap(({ assignments }) => assignments))

export const isAssigned = (state: LibraryState, key: string): boolean =>
  assignmentsIn(state).some((each) => "key" in each && each.key === key)

/** Shows an error if a link names a lesson or drill that the site does not have. An embed has its own message. */
export function reportIfUnknown(name: string): void {
  const state = library.getState()
  const isKnown = lessonsIn(state).some(({ id }) => id === name) || drillsIn(state).some((drill) => drill.name === name)
  if (state.catalog && !isKnown && !isEmbedded) showError(translateMessage("course>error>unknown", { name }))
}

/** The import with this key, if there is one. */
export const importedAs = (key: string): Imported | undefined =>
  library.getState().imported.find((each) => each.key === key)

/** The files of a lesson or drill. Undefined, with an error on the course home, if they cannot be loaded. */
export async function bundleOf(key: string): Promise<Files | undefined> {
  const imported = importedAs(key)
  const profile = imported && profileToPin(imported.defaultProfile)
  return profile === undefined ? writtenBundleOf(key) : bundleOnProfile(key, profile)
}

/** The same, with this profile wherever the files name none. */
export async function bundleOnProfile(key: string, profile: number): Promise<Files | undefined> {
  const [files, pinning] = await Promise.all([
    writtenBundleOf(key),
    import("../../../teaching/lessons/pin-profile.ts").catch(showError),
  ])
  return files && pinning?.pinFiles(files, profile)
}

/** The same, as their author wrote them. Grading needs these, because each result has a profile of its own. */
export async function writtenBundleOf(key: string): Promise<Files | undefined> {
  return importedAs(key)?.files ?? (await loadSiteData<Files>(bundlePath(key)).catch(showError))
}

/** A lesson's files in earlier releases. Undefined, with an error on the course home, if they cannot be loaded. */
export const archiveOf = (id: string): Promise<readonly ReleasedFiles[] | undefined> =>
  loadSiteData<readonly ReleasedFiles[]>(archivedLessonPath(id)).catch(showError)

/** Adds lessons, drills and a syllabus, replacing earlier imports of the same name. */
export async function addImports(found: Library, source?: string): Promise<readonly Imported[]> {
  await loadLibrary()
  const { catalog, imported } = library.getState()
  const entries = entriesOf(found, new Set(catalog?.courses.flatMap(({ lessons }) => lessons.map(({ id }) => id))))
  const first = (imported.at(-1)?.position ?? 0) + 1
  const added = entries.map(({ name, ...entry }, i) => ({
    ...entry,
    position: first + i,
    defaultProfile: latestProfile,
    url: source && (entry.syllabus ? source : `${source}#${name}`),
  }))
  for (const syllabus of syllabusesIn(library.getState())) listCourse(syllabus)
  const target = listCourse(found.syllabus ?? {})
  if (target !== scope) {
    await setMany(
      added.map((each) => [each.key, each]),
      databaseIn(target, databaseName, "imports"),
    )
    switchCourse(target)
    // Nothing more may be opened in this page, which is about to be replaced.
    return new Promise(() => {})
  }
  const outdated = imported.filter((old) => added.some((each) => isEarlierSyllabus(old, each)))
  await stored(() =>
    delMany(
      outdated.map(({ key }) => key),
      database,
    ),
  )
  const kept = imported.filter((each) => !outdated.includes(each))
  library.setState({ imported: [...new Map([...kept, ...added].map((each) => [each.key, each])).values()] })
  reportSave("importUnsaved", await storeImports(added), added[0]?.key)
  return added
}

/** Whether a course that had no id has been given one, or another title. */
function isEarlierSyllabus(old: Imported, added: Imported): boolean {
  if (!old.syllabus || !added.syllabus || old.syllabus.id !== undefined || old.key === added.key) return false
  const idsOf = ({ weeks }: Syllabus): string =>
    weeks.flatMap(({ assignments }) => assignments.map(({ id }) => id)).join()
  const isFromSameUrl = old.url !== undefined && old.url === added.url
  return isFromSameUrl || old.syllabus.title === added.syllabus.title || idsOf(old.syllabus) === idsOf(added.syllabus)
}

type NewEntry = Omit<Imported, "position" | "url"> & { readonly name: string }

/** `taken` has the ids of the site's lessons. */
function entriesOf({ courses, drills, syllabus, bundles }: Library, taken: ReadonlySet<string>): readonly NewEntry[] {
  // Progress is saved by id, so an edited copy of one of the site's lessons needs an id of its own.
  const idOf = (id: string): string => (taken.has(id) && !isEmbedded ? `imported-${id}`.slice(0, 60) : id)
  const lessonEntries = courses
    .flatMap(({ lessons }) => lessons)
    .filter(({ folder }) => !isBuiltinKey(folder))
    .map((lesson) => {
      const id = idOf(lesson.id)
      const key = `lesson:${id}`
      return { key, name: lesson.id, lesson: { ...lesson, id, folder: key }, files: bundles[lesson.folder] ?? {} }
    })
  const drillEntries = drills
    .filter(({ path }) => !isBuiltinKey(path))
    .map((drill) => {
      const key = `drill:${drill.name}`
      return { key, name: drill.name, drill: { ...drill, path: key }, files: bundles[drill.path] ?? {} }
    })
  if (!syllabus) return [...lessonEntries, ...drillEntries]

  function relocated(assignment: Assignment): Assignment {
    if ("pool" in assignment) return assignment
    const { kind, key, name } = assignment
    if (isBuiltinKey(key)) return { ...assignment, key: key.slice(builtinPrefix.length) }
    if (kind !== "lesson") return { ...assignment, key: `drill:${name}` }
    return { ...assignment, name: idOf(name), key: `lesson:${idOf(name)}` }
  }
  const weeks = syllabus.weeks.map((week) => ({ ...week, assignments: week.assignments.map(relocated) }))
  const course = {
    key: `course:${syllabus.id ?? syllabus.title ?? ""}`,
    name: "",
    syllabus: { ...syllabus, weeks },
    files: {},
  }
  return [course, ...lessonEntries, ...drillEntries]
}

/** All imports, also those of other tabs and those that could not be stored. Needs no catalog. */
export async function allImports(): Promise<readonly Imported[]> {
  const all = [...library.getState().imported, ...((await stored(() => values<Imported>(database))) ?? [])]
  return [...new Map(all.map((each) => [each.key, each])).values()].toSorted((a, b) => a.position - b.position)
}

/** Adds the imports of a backup, except for those that exist here. Returns false if they could not be stored. */
export async function restoreImports(backup: readonly Imported[]): Promise<boolean> {
  await loadLibrary()
  const own = await allImports()
  const first = (own.at(-1)?.position ?? 0) + 1
  const added = backup
    .filter(({ key }) => !own.some((each) => each.key === key))
    .map((each, i) => ({ ...each, position: first + i }))
  library.setState({ imported: [...own, ...added] })
  return added.length === 0 || storeImports(added)
}

async function storeImports(added: readonly Imported[]): Promise<boolean> {
  const entries = added.map((each): [string, Imported] => [each.key, each])
  return (await stored(() => setMany(entries, database).then(() => true))) ?? false
}

const keysIn = (imports: readonly Imported[]): readonly string[] =>
  assignmentsIn({ catalog: undefined, imported: imports, error: undefined }).flatMap((each) =>
    "key" in each ? [each.key] : [],
  )

/** Removes the imports that belong to no syllabus. Progress in them is kept. */
export function removeImports(): Promise<void> {
  const { imported } = library.getState()
  return remove(imported.flatMap(({ key, syllabus }) => (syllabus ? [] : [key])))
}

/** Removes an imported syllabus with its lessons and scenarios. Progress in them is kept. */
export function removeCourse(key: string): Promise<void> {
  return remove([key, ...keysIn(library.getState().imported.filter((each) => each.key === key))])
}

/** Keeps what one of the remaining syllabuses lists. */
async function remove(keys: readonly string[]): Promise<void> {
  const { imported } = library.getState()
  const needed = keysIn(imported.filter(({ key }) => !keys.includes(key)))
  const removed = keys.filter((key) => !needed.includes(key))
  library.setState({ imported: imported.filter(({ key }) => !removed.includes(key)) })
  await stored(() => delMany(removed, database))
}
