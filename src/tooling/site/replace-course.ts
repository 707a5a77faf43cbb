// Gives a built site another course. The installed CLI uses this module too.
import { fingerprint } from "../../core/base/hash.ts"
import { escapeHtml } from "../../core/base/html.ts"
import { defaultCourseSeed, isBuiltinKey } from "../../teaching/lessons/assignments.ts"
import { archivedLessonPath, bundlePath, messagesPath } from "../../teaching/lessons/content.ts"
import type { Library } from "../../teaching/lessons/contract.ts"
import { languagesOf } from "../../teaching/lessons/translation/catalog.ts"
import { withCoursePages } from "./course-pages.ts"
import { courseFilesWithArchive } from "./course.ts"
import { dataScript } from "./data-script.ts"
import { entryPages, withFiles, withOpeningIndex, type SiteFiles } from "./files.ts"
import { isCourseFile } from "./packed-course.ts"

/** Replaces a site's course. The built-in lessons that the new one uses keep their released versions. */
export function withCourse(site: SiteFiles, library: Library): SiteFiles {
  const isBuiltin = (folder: string): boolean =>
    isBuiltinKey(folder) || site.get(bundlePath(folder))?.equals(dataScript(library.bundles[folder] ?? {})) === true
  const course = courseFilesWithArchive(library, ({ id, folder }) =>
    isBuiltin(folder) ? site.get(archivedLessonPath(id)) : undefined,
  )
  // The new course may have other lessons under the same IDs, so the built-in openings go too.
  const withPages = withCoursePages(site, library, ({ folder }) => isBuiltin(folder))
  const rest = new Map([...withPages].filter(([path]) => !isCourseFile(path)))
  const page = rest.get("index.html")
  if (page) rest.set("index.html", Buffer.from(withIdentity(withOpeningIndex(String(page), {}), library)))
  return withFiles(rest, new Map([...course, ...languageFiles(rest, library)]))
}

/** The course's messages, and entry pages that list its languages, because one is chosen before the first render. */
function languageFiles(site: SiteFiles, { courses, messageFiles = [] }: Library): SiteFiles {
  const messages = messageFiles.map((file) => file.messages)
  const ofLessons = languagesOf(courses.flatMap(({ lessons }) => lessons))
  const attributes = `data-lesson-languages="${ofLessons.join(" ")}" data-message-languages="${messages.map(({ language }) => language).join(" ")}"`
  const pages = entryPages(site).map((path) => {
    const html = String(site.get(path))
      .replaceAll(/ data-\w+-languages="[^"]*"/g, "")
      .replace(/<html [^>]*/, (tag) => `${tag} ${attributes}`)
    return [path, Buffer.from(html)] as const
  })
  return new Map([...pages, ...messages.map((each) => [messagesPath(each.language), dataScript(each)] as const)])
}

/**
 * The page needs to know its course before it reads anything from storage (see ui/platform/course-scope.ts). A link's
 * preview names the course too.
 */
function withIdentity(html: string, { identity, hasAnswers = false }: Library): string {
  const { id = "", title, seed = defaultCourseSeed } = identity ?? {}
  const name = title === undefined ? "" : fingerprint(`${seed}/${title}`, 1)
  const titled =
    title === undefined ? html : html.replace(/(?<=property="og:title" content=")[^"]*/, () => escapeHtml(title))
  return titled
    .replaceAll(/ data-course-\w+="[^"]*"/g, "")
    .replace("<html ", `<html data-course-id="${id}" data-course-name="${name}" data-course-answers="${hasAnswers}" `)
}
