// A browser gives all sites of one host the same storage. Each course keeps its work in a scope of its own within that.
import { isObject } from "../../core/base/json.ts"

/** What a page knows of its course before it has loaded anything. */
export interface SiteCourse {
  /** The `id` in its index; "" if there is none. */
  readonly id: string
  /** A fingerprint of its title and seed; "" without a title. */
  readonly name: string
  readonly path: string
}

interface KnownCourse extends SiteCourse {
  readonly scope: string
}

/** The `data-` attributes that `orrery build --lessons` gives the page. Undefined on a site with the built-in course. */
export function siteCourse(): SiteCourse | undefined {
  const { courseId: id, courseName: name = "" } = globalThis.document?.documentElement?.dataset ?? {}
  return id === undefined ? undefined : { id, name, path: location.pathname.replace(/(\/index(\.html)?|\/)?$/, "/") }
}

const isKnownCourse = (value: unknown): value is KnownCourse =>
  isObject(value) && ["id", "name", "path", "scope"].every((field) => typeof value[field] === "string")

/**
 * Finds a course among those that the browser has stored, or adds it. Without an id it is recognized by its path or by
 * its name, so it survives a change of either, and can be given an id later at the same path.
 */
export function findScope(
  course: SiteCourse,
  stored: unknown,
): { readonly scope: string; readonly known: readonly KnownCourse[] } {
  const known = (Array.isArray(stored) ? stored : []).filter(isKnownCourse)
  const withoutId = known.filter(({ id }) => id === "")
  const found =
    known.find(({ id, name, path }) =>
      course.id === "" ? name === course.name && path === course.path : id === course.id,
    ) ??
    withoutId.find(({ name }) => course.id === "" && name !== "" && name === course.name) ??
    withoutId.find(({ path }) => path === course.path)
  const scope = found?.scope ?? (course.id || `#${known.length + 1}`)
  return {
    scope,
    known: [...known.filter((each) => each !== found), { ...course, id: course.id || (found?.id ?? ""), scope }],
  }
}
