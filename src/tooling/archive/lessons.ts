// The built-in lessons as earlier releases had them. The installed CLI uses this module too.
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { load } from "js-yaml"
import type { Files } from "../../teaching/lessons/contract.ts"
import type { ReleasedFiles } from "../../teaching/lessons/versions.ts"
import { courseFilesWithArchive, dataScript, libraryIn } from "../site/course.ts"
import type { SiteFiles } from "../site/files.ts"
import { archiveDirectory, readArchive } from "./store.ts"

export const lessonsDirectory: string = fileURLToPath(new URL("../../../lessons", import.meta.url))

/** The correction of a false statement in the released texts of a lesson. */
export interface Erratum {
  readonly lesson: string
  readonly wrong: string
  readonly right: string
}

export const readErrata = (): readonly Erratum[] =>
  load(readFileSync(join(archiveDirectory, "errata.yaml"), "utf8")) as readonly Erratum[]

/** The released versions of each lesson by its id, oldest first. */
export function readLessonArchive(errata = readErrata()): ReadonlyMap<string, readonly ReleasedFiles[]> {
  const archive = new Map<string, readonly ReleasedFiles[]>()
  for (const { release, content } of readArchive("lessons"))
    for (const [id, files] of Object.entries(content)) {
      const ofLesson = errata.filter(({ lesson }) => lesson === id)
      archive.set(id, [...(archive.get(id) ?? []), { release, files: ofLesson.reduce(corrected, files) }])
    }
  return archive
}

const corrected = (files: Files, { wrong, right }: Erratum): Files => ({
  ...files,
  "lesson.md": (files["lesson.md"] ?? "").replaceAll(wrong, () => right),
})

/** The built-in course as files of a site. */
export function builtinCourseFiles(): SiteFiles {
  const archive = readLessonArchive()
  return courseFilesWithArchive(libraryIn(lessonsDirectory), ({ id }) => {
    const versions = archive.get(id)
    return versions && dataScript(versions)
  })
}
