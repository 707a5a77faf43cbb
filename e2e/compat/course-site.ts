// The site of a release's course, for browser tests.
import { expect, type Page } from "@playwright/test"
import type { Library } from "../../src/teaching/lessons/contract.ts"
import { readSite } from "../../src/tooling/site/files.ts"
import { withCourse } from "../../src/tooling/site/replace-course.ts"
import { serve, under } from "../support/hosting.ts"
import { testSiteDirectory } from "../support/test-site.ts"

/** Serves a folder of fixtures, with the site of `course` as /PATH/. Returns the origin. */
export function serveFixtures(folder: string, path: string, course: Library): Promise<string> {
  const files = new Map([...readSite(folder), ...under(path, withCourse(readSite(testSiteDirectory), course))])
  return serve(() => files)
}

/** Checks that the built-in site has the page of each line of `list`, and the site of `course` those of the answers. */
export function expectAddresses(list: string, course: Library): void {
  const site = readSite(testSiteDirectory)
  const addresses = list.trimEnd().split("\n")
  const pages = [...new Set(addresses.map((address) => address.replace(/#.*/, "")))]
  expect(pages.filter((path) => !site.has(path))).toEqual([])
  const ofCourse = withCourse(site, course)
  expect(pages.filter((path) => path.startsWith("answers/") && !ofCourse.has(path))).toEqual([])
}

export interface CourseHome {
  readonly student: string
  readonly done: string
  readonly total: string
  /** The points of assignments that can still earn more, by id. */
  readonly open: Readonly<Record<string, string>>
  /** The points of assignments with no attempt left. */
  readonly closed: Readonly<Record<string, string>>
}

export async function expectHome(page: Page, { student, done, total, open, closed }: CourseHome): Promise<void> {
  await expect(page.getByTestId("student")).toContainText(student)
  await expect(page.getByTestId("syllabus-progress")).toContainText(done)
  await expect(page.getByTestId("syllabus-total")).toContainText(total)
  for (const [id, points] of Object.entries({ ...open, ...closed }))
    await expect(page.getByTestId(`assignment-${id}`)).toContainText(points)
  for (const id of Object.keys(closed))
    await expect(page.getByTestId(`assignment-${id}`)).toContainText("Further runs are practice")
}
