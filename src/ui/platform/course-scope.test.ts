import { beforeEach, expect, test, vi } from "vitest"
import { FakeBrowser } from "../cluster/fixtures/fake-browser.ts"
import type { storage } from "./storage.ts"

let browser: FakeBrowser
beforeEach(() => void (browser = new FakeBrowser()))

/** `site` is a path, a title and an id. With only a path it has the built-in course. */
async function visit(site: string): Promise<typeof storage> {
  const [path = "", courseName, courseId = ""] = site.split(" ")
  browser.location.pathname = path
  Object.assign(document.documentElement, { dataset: courseName === undefined ? {} : { courseId, courseName } })
  vi.resetModules()
  return (await import("./storage.ts")).storage
}

test.each([
  ["/a/ Spring k8s", "/b/ Autumn k8s", true],
  ["/a/ Spring k8s", "/a/ Spring ops", false],
  ["/a/ Spring", "/b/ Autumn", false],
  ["/a/ Spring", "/a/index.html Retitled", true],
  ["/a/ Spring", "/moved/ Spring", true],
  ["/a/ Spring", "/a/ Spring k8s", true],
  ["/a/ Spring", "/b/ Spring k8s", false],
  ["/", "/a/ Spring k8s", false],
  ["/a/ Spring k8s", "/", false],
])("work at %j is found at %j: %s", async (first, second, isFound) => {
  const before = await visit(first)
  before.setItem("progress.v2", "work")
  expect((await visit(second)).getItem("progress.v2")).toBe(isFound ? "work" : null)
  expect((await visit(first)).getItem("progress.v2")).toBe("work")
})
