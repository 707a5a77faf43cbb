import { useEffect, useMemo } from "react"
import { coursePages, type CoursePageName } from "../../navigation/destination.ts"
import { isLive } from "../../platform/is-live.ts"
import { loadLibrary, syllabusesIn, useLibrary, type LibraryState } from "./library.ts"

/** The pages of the course that the site links to. The others still open by their addresses. */
export function useOfferedPages(): readonly CoursePageName[] {
  const library = useLibrary()
  useEffect(() => {
    if (!isLive) void loadLibrary()
  }, [])
  return useMemo(() => offeredPages(library), [library])
}

function offeredPages(library: LibraryState): readonly CoursePageName[] {
  if (!library.catalog) return ["course"]
  const { courses, paths = [], syllabus } = library.catalog
  // A syllabus lists its own lessons on the course home.
  const hasMoreLessons = courses.some(({ lessons, projects }) => lessons.length > 0 && (!syllabus || projects))
  const isOffered: Readonly<Record<CoursePageName, boolean>> = {
    course: true,
    lessons: hasMoreLessons || paths.length > 0,
    practice: true,
    instructors: syllabusesIn(library).length === 0,
  }
  return coursePages.filter((name) => isOffered[name])
}
