import { listAt, nameOf, numberAt, textAt, valueAt } from "../../../core/base/json-path.ts"
import type { Catalog, DrillTitle, Files, LessonTitle, Library } from "../contract.ts"
import { indexFile, locateInIndex, pathsOf, readIndex } from "./course-index.ts"
import { goalsOf } from "./front-matter.ts"
import { frontMatterOf } from "./split.ts"
import { lessonReferences, mappingIn, experimentFilesIn } from "./references.ts"
import { resolveSyllabus, type Sources } from "./syllabus.ts"
import { idOf, isLab, isLabIndex, labIndexFile, structureFile, withFolderName } from "../labs/folder.ts"
import { readLabIndex } from "../labs/index-file.ts"
import { labReferences } from "../labs/references.ts"
import { readStructure } from "../labs/structure.ts"
import { directoryOf, filesBelow, resolve } from "../paths.ts"
import { canonicalTag } from "../../../core/base/language.ts"
import { messagesFile } from "../content.ts"
import { translatedTitles } from "../translation/files.ts"
import { scenarioReferences } from "../../../world/cluster/scenario-references.ts"

/**
 * Finds the lessons and drills (standalone scenarios) in a directory, and bundles each with the files that it refers
 * to. An invalid one is listed too, so that opening it shows its errors. The entries of `builtin` that the index
 * lists are returned as they are, without bundles.
 */
export function readLibrary(files: Files, builtin: Catalog = { courses: [], drills: [] }): Library {
  const bundles = new Map<string, Files>()
  const missing = new Set<string>()
  const optional = new Set<string>()

  function bundle(key: string, directory: string, names: readonly string[], absent = missing): void {
    const found = new Map<string, string>()
    for (const name of names) {
      const path = resolve(directory, name)
      if (Object.hasOwn(files, path)) found.set(name, files[path] ?? "")
      else absent.add(path)
    }
    bundles.set(key, Object.fromEntries(found))
  }

  function labIn(folder: string, own: Files): LessonTitle {
    bundle(folder, folder, labReferences(own), optional)
    const named = withFolderName(bundles.get(folder) ?? {}, resolve(".", folder))
    bundles.set(folder, named)
    const lab = readLabIndex(named)
    const entry = { folder, needs: [], start: [] }
    if ("problems" in lab) return { ...entry, id: idOf(folder), title: resolve(folder, labIndexFile), minutes: 0 }
    return { ...entry, id: lab.id, title: lab.title, summary: lab.summary, minutes: lab.minutes }
  }

  function lessonIn(folder: string): readonly LessonTitle[] {
    const own = filesBelow(files, folder)
    if (isLab(own)) return [labIn(folder, own)]
    if (own["lesson.md"] === undefined) {
      optional.add(resolve(folder, labIndexFile))
      missing.add(resolve(folder, "lesson.md"))
      return []
    }
    bundle(folder, folder, lessonReferences(own))
    const head = frontMatterOf(own["lesson.md"])?.head
    if (!head) return [{ folder, id: folder, title: resolve(folder, "lesson.md"), minutes: 0, needs: [], start: [] }]
    // Only a checked task practises a competency.
    const exam = goalsOf(head).length > 0 ? head.exam : undefined
    const { id, title, summary, review, minutes, start, needs = [] } = head
    const languages = {
      ...(head.language && { language: canonicalTag(head.language) }),
      translations: translatedTitles(own),
    }
    return [{ folder, id, title, summary, exam, review, minutes, start, needs, ...languages }]
  }

  function drillAt(path: string): DrillTitle {
    const scenario = mappingIn(files[path] ?? "")
    const file = path.slice(path.lastIndexOf("/") + 1)
    const name = nameOf(scenario) || file
    bundle(path, directoryOf(path), [file, ...scenarioReferences(files[path] ?? "")])
    const tasks = listAt(scenario, "spec", "tasks").length
    const difficulty = numberAt(scenario, "spec", "difficulty")
    return {
      path,
      file,
      name,
      title: textAt(scenario, "spec", "title") || name,
      description: textAt(scenario, "spec", "description"),
      minutes: numberAt(scenario, "spec", "minutes"),
      ...(difficulty > 0 && { difficulty }),
      ...(tasks > 0 && { tasks }),
      ...(valueAt(scenario, ["spec", "exam"]) !== undefined && { isExam: true as const }),
    }
  }

  function ownAt(path: string): ReturnType<Sources["own"]> {
    const resolved = resolve(".", path).replace(/(^|\/)lesson\.md$/, "") || "."
    if (!/\.(ya?ml|json)$/.test(resolved))
      return lessonIn(resolved)[0] ?? { error: `${resolve(resolved, "lesson.md")} is not in the course directory` }
    if (isDrill(files, resolved)) return drillAt(resolved)
    if (Object.hasOwn(files, resolved)) return { error: `${path} is not a standalone file with kind: Scenario` }
    missing.add(resolved)
    return { error: `${path} is not in the course directory` }
  }

  const index = indexIn(files)
  const scenarios = Object.keys(files)
    .toSorted()
    .filter((path) => isDrill(files, path))

  function byTracks(): Listed {
    return {
      courses: index.tracks.map(({ title, projects, lessons = [] }) => ({
        title,
        ...(projects !== undefined && { projects }),
        lessons: lessons.flatMap(lessonIn),
      })),
      drills: scenarios.map(drillAt).toSorted((a, b) => effortOf(a) - effortOf(b)),
      problems: index.problems,
    }
  }

  function bySyllabus(): Listed {
    const ownPaths = [...lessonFolders(files), ...scenarios]
    const { problems, warnings, ...resolved } = resolveSyllabus(index, { own: ownAt, ownPaths, builtin })
    const unlisted = scenarios.filter((path) => !bundles.has(path))
    const source = files[indexFile] ?? ""
    return {
      ...resolved,
      unlisted,
      problems: locateInIndex(source, problems),
      warnings: locateInIndex(source, warnings),
    }
  }

  const listed = index.tracks.some(({ items }) => items) ? bySyllabus() : byTracks()
  const courses = listed.courses.filter(({ lessons }) => lessons.length > 0)
  return {
    ...listed,
    courses,
    identity: { id: index.id, title: index.title, seed: index.seed },
    hasAnswers: index.answers,
    paths: pathsOf(index, courses),
    bundles: Object.fromEntries(bundles),
    missing: [...missing],
    optional: [...optional, ...(index.optional ?? [])],
  }
}

type Listed = Omit<Library, "paths" | "bundles" | "missing">

/** Drills without a difficulty come last, in the order of their paths. */
const effortOf = ({ difficulty, minutes }: DrillTitle): number => (difficulty ? difficulty * 1_000 + minutes : 9_999)

/** Without an `index.yaml` or a `structure.json`, there is one track of all lessons in the order of their folders. */
function indexIn(files: Files): ReturnType<typeof readIndex> & Pick<Library, "optional"> {
  const source = files[indexFile]
  if (source !== undefined && !isDrill(files, indexFile)) return readIndex(source)
  const hasStructure = Object.entries(files).some(
    ([path, text]) => `/${path}`.endsWith(`/${structureFile}`) && text.includes('"items"'),
  )
  if (hasStructure) return readStructure(files, lessonFolders(files), "Lessons")
  return { tracks: [{ title: "Lessons", lessons: lessonFolders(files) }], problems: [] }
}

const lessonFolders = (files: Files): readonly string[] =>
  Object.keys(files)
    .filter((path) => /(^|\/)lesson\.md$/.test(path) || (/(^|\/)index\.json$/.test(path) && isLabIndex(files[path])))
    .toSorted()
    .map(directoryOf)
    .filter((folder, i, all) => all.indexOf(folder) === i)

function isDrill(files: Files, path: string): boolean {
  if (/\.(md|txt|sh)$|\.solution[^/]*$|\.wrong-[^/]*$/.test(path)) return false
  if (messagesFile.test(path)) return false
  const isOfLesson =
    Object.hasOwn(files, path.replace(/scenario\.yaml$/, "lesson.md")) && path.endsWith("scenario.yaml")
  if (isOfLesson || !/\bkind["']?:\s*["']?Scenario\b/.test(files[path] ?? "")) return false
  const folder = directoryOf(path)
  return !experimentFilesIn(files[resolve(folder, "lesson.md")] ?? "").some((file) => resolve(folder, file) === path)
}
