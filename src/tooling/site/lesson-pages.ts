// A static page for each lesson, which a search engine or a chat can show. The installed CLI uses this module too.
import { escapeHtml } from "../../core/base/html.ts"
import { articleText as text, introductionText } from "../../messages/manual.ts"
import type { Catalog, LessonTitle } from "../../teaching/lessons/contract.ts"
import { staticDocument } from "../manual/document.ts"
import { defaultPreviewImage } from "./header.ts"
import type { NewFiles } from "./files.ts"
import { lessonsIntroduction, lessonsIndexPath, sitePreview } from "./introduction.ts"

export const lessonPicturePath = ({ id }: LessonTitle): string => `previews/lessons/${id}.jpg`

/** Only the built-in lessons have pictures, because a course is built without a browser. */
export function lessonPages({ courses }: Catalog, hasPicture: (lesson: LessonTitle) => boolean): NewFiles {
  const all = courses.flatMap(({ lessons }) => lessons)
  const pages = all.map((lesson) => {
    const needed = all.filter(({ id }) => lesson.needs.includes(id))
    const picture = hasPicture(lesson) ? lessonPicturePath(lesson) : ""
    return [`lessons/${lesson.id}.html`, pageOf(lesson, needed, picture)] as const
  })
  // The index comes first, so that a lesson with the id "index" keeps its page.
  return [[lessonsIndexPath, indexOf(courses)], ...pages]
}

const itemOf = ({ id, title }: LessonTitle): string =>
  `<li><a href="${encodeURIComponent(id)}.html">${escapeHtml(title)}</a></li>`

function indexOf(tracks: Catalog["courses"]): string {
  const lists = tracks.map(
    ({ title, lessons }) =>
      `<h3 dir="auto">${escapeHtml(title)}</h3><ul dir="auto">${lessons.map(itemOf).join("")}</ul>`,
  )
  const parts = [lessonsIntroduction, `<h2 id="lessons">${introductionText.lessons}</h2>`, ...lists]
  return staticDocument({
    section: "course",
    title: introductionText.lessons,
    preview: sitePreview,
    body: `<main id="main-text"><article>${parts.join("\n")}</article></main>`,
  })
}

function pageOf(lesson: LessonTitle, needed: readonly LessonTitle[], picture: string): string {
  const { id, title, summary = "", minutes, language } = lesson
  const links = needed.map(itemOf)
  const parts = [
    `<p class="note">${text.lesson}${minutes > 0 ? ` · ${text.minutes(minutes)}` : ""}</p>`,
    `<h1 dir="auto">${escapeHtml(title)}</h1>`,
    `<p dir="auto">${escapeHtml(summary)}</p>`,
    `<p class="try"><a class="run" href="../?lesson=${encodeURIComponent(id)}">${text.startLesson}</a></p>`,
    `<p class="note">${text.lessonNote}</p>`,
    picture && `<figure><img src="../${picture}" width="800" height="420" alt="${text.lessonPicture}" /></figure>`,
    links.length > 0 ? `<p>${text.buildsOn}</p><ul>${links.join("")}</ul>` : "",
  ]
  return staticDocument({
    section: "course",
    title,
    language,
    preview: { description: summary || text.lessonNote, image: picture || defaultPreviewImage },
    body: `<main id="main-text"><article>${parts.join("\n")}</article></main>`,
  })
}
