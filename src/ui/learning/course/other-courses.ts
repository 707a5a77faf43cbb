// A student may import several courses into one site. A page shows one of them, and each has its own work.
import { isObject } from "../../../core/base/json.ts"
import type { Syllabus } from "../../../teaching/lessons/contract.ts"
import { hostStorage, scope, setNextScope, siteScope } from "../../platform/storage.ts"
import { pageQuery } from "../../navigation/destination.ts"

export interface ListedCourse {
  readonly id: string
  readonly title: string
  readonly scope: string
}

const key = `imported-courses/${siteScope}`

const isListed = (value: unknown): value is ListedCourse =>
  isObject(value) && ["id", "title", "scope"].every((field) => typeof value[field] === "string")

const listed = (): readonly ListedCourse[] => [hostStorage.getJson(key)].flat().filter(isListed)

export const otherCourses = (): readonly ListedCourse[] => listed().filter((course) => course.scope !== scope)

/** Returns the scope of a course. The first one with an id takes the page's, and keeps the work done so far. */
export function listCourse({ id, title }: Pick<Syllabus, "id" | "title">): string {
  if (id === undefined) return scope
  const all = listed()
  const isTaken = all.some((course) => course.scope === scope)
  const own = all.find((course) => course.id === id)?.scope ?? (isTaken ? `${siteScope}+${id}` : scope)
  const isStored = hostStorage.setItem(
    key,
    JSON.stringify([...all.filter((course) => course.id !== id), { id, title: title ?? id, scope: own }]),
  )
  return isStored ? own : scope
}

/** Loads the home of the course in another scope. */
export function switchCourse(next: string): void {
  setNextScope(next)
  location.assign(pageQuery({ name: "course" }))
}
