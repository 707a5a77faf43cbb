import { beforeEach, expect, test, vi } from "vitest"
import { drawScenario, scenarioAssignment } from "../../../teaching/lessons/assignments.ts"
import { archivedLessonPath, bundlePath } from "../../../teaching/lessons/content.ts"
import type { LessonAssignment, LessonTitle, Syllabus } from "../../../teaching/lessons/contract.ts"
import { library, replaceCatalog } from "../../learning/course/library.ts"
import { gradedCourse } from "./graded-course.ts"

const { loadSiteData } = vi.hoisted(() => ({ loadSiteData: vi.fn<(path: string) => Promise<unknown>>() }))
vi.mock("../../platform/site-data.ts", () => ({ loadSiteData }))
vi.mock(import("../../learning/course/library.ts"), async (original) => ({
  ...(await original()),
  loadLibrary: async () => {},
}))

const lessons = [
  { id: "pods", folder: "basics/pods", isArchived: true },
  { id: "jobs", folder: "basics/jobs" },
] as LessonTitle[]
const drill = { path: "drills/dns", file: "dns.yaml", name: "dns", title: "", description: "", minutes: 5 }
const catalog = { courses: [{ title: "", lessons }], drills: [drill] }
const assigned = (name: string): LessonAssignment => ({
  kind: "lesson",
  id: `first-${name}`,
  name,
  key: `basics/${name}`,
  title: "",
  minutes: 5,
})

beforeEach(() => {
  loadSiteData.mockReset().mockImplementation(async (path) => ({ path }))
  replaceCatalog(catalog)
})

test("without a syllabus, every lesson and drill is graded, with the versions that the instructor accepts", async () => {
  expect(await gradedCourse(["chosen"])).toMatchObject({
    id: undefined,
    hasSyllabus: false,
    accept: ["chosen"],
    assignments: [{ id: "pods" }, { id: "jobs" }, { id: "dns" }],
  })
})

test("a syllabus sets the assignments, and adds its accepted versions", async () => {
  const assignments = [assigned("jobs")]
  const syllabus: Syllabus = { id: "spring", accept: ["listed"], weeks: [{ title: "", assignments }] }
  replaceCatalog({ ...catalog, syllabus })
  expect(await gradedCourse(["chosen"])).toMatchObject({
    id: "spring",
    hasSyllabus: true,
    accept: ["listed", "chosen"],
    assignments,
  })
})

test("only an archived lesson comes with its earlier releases", async () => {
  const course = await gradedCourse([])
  expect(await course.lessonFiles(assigned("pods"))).toEqual({
    files: { path: bundlePath("basics/pods") },
    released: { path: archivedLessonPath("pods") },
  })
  expect(await course.lessonFiles(assigned("jobs"))).toEqual({
    files: { path: bundlePath("basics/jobs") },
    released: [],
  })
})

test("each student gets their own draw of a drill, which is loaded once", async () => {
  const course = await gradedCourse([])
  const assignment = scenarioAssignment(drill, 1, [])
  const files = { path: bundlePath(drill.path) }
  for (const student of ["Ada", "Bob"])
    expect(await course.draw(assignment, student)).toEqual(drawScenario(assignment, files, student))
  expect(loadSiteData).toHaveBeenCalledOnce()
})

test("offline, a missing lesson is an error, but a missing archive is not", async () => {
  const course = await gradedCourse([])
  loadSiteData.mockRejectedValue(new Error("offline"))
  await expect(course.lessonFiles(assigned("jobs"))).rejects.toThrow("offline")
  expect(await course.archive("dns")).toBeUndefined()
  expect(await course.passingValues?.()).toBe("unavailable")
})

test("without a catalog, grading fails with the library's error", async () => {
  library.setState({ catalog: undefined, error: "no catalog" })
  await expect(gradedCourse([])).rejects.toThrow("no catalog")
})
