// @vitest-environment jsdom
import { act, render, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import { beforeEach, expect, test, vi } from "vitest"
import { setUpComponents, textsAt } from "../../../dev/page-testing/components.ts"
import type { Case, Catalog, Lesson } from "../../../teaching/lessons/contract.ts"
import { drawOf } from "../../../worker/grading/sheets/attempts.ts"
import { navigate } from "../../navigation/navigate.ts"
import { followPath } from "../course/chosen-path.ts"
import { library } from "../course/library.ts"
import { studentStore } from "../course/student.ts"
import { currentWork } from "../course/work.ts"
import { CaseReview } from "./case-review.tsx"
import { HandInWindow } from "./hand-in-window.tsx"
import { Home } from "./home.tsx"

vi.hoisted(() => vi.stubGlobal("matchMedia", () => Object.assign(new EventTarget(), { matches: false })))
vi.mock(import("../../navigation/navigate.ts"), async (original) => ({ ...(await original()), navigate: vi.fn() }))
vi.mock(import("../course/work.ts"), async (original) => ({ ...(await original()), currentWork: vi.fn() }))
vi.mock(import("../lesson/case/simulate-case.ts"), () => ({ evidenceOf: async () => undefined }))
vi.mock(import("../lesson/case/evidence.tsx"), () => ({
  Evidence: ({ isAnswered }) => <p data-testid="evidence">{isAnswered ? "outcome" : "question"}</p>,
}))
setUpComponents()

const lessons = ["Images", "Pods", "Nodes"].map((id) => ({ id, title: id, folder: id, minutes: 5, needs: [] }))
const catalog: Catalog = {
  courses: [{ title: "Basics", lessons }],
  paths: [
    { id: "start", title: "Start here", default: true, lessons: ["Pods"] },
    { id: "admin", title: "Run a cluster", lessons: ["Images", "Nodes"] },
  ],
  drills: [],
}
beforeEach(() => library.setState({ catalog }))

test.each([
  ["", "Start: Pods", /^Start here · 0 of 1/],
  ["admin", "Start: Images", /^Run a cluster · 0 of 2/],
])("on the path '%s', the home offers '%s'", async (path, next, progress) => {
  followPath(path)
  await act(async () => render(<Home catalog={catalog} backup={null} />))
  expect(screen.getByTestId("course-continue").textContent.replace(" lesson", "")).toBe(next)
  expect(screen.getByTestId("course-progress").textContent).toMatch(progress)
})

test("the home leads to the page that tests a manifest", async () => {
  await act(async () => render(<Home catalog={catalog} backup={null} />))
  const link = screen.getByRole("link", { name: /^Test my manifest/ })
  await userEvent.click(link)
  expect(link.getAttribute("href")).toBe("?page=test")
  expect(navigate).toHaveBeenLastCalledWith({ type: "page", page: { name: "test" } })
})

test.each([
  [undefined, false],
  [{ shows: "change" }, true],
])("a case with the review %j asks for approval (%s), and shows its outcome once answered", async (review, asks) => {
  const choices = ["a", "b"].map((id) => ({ id, words: [id] }))
  const asked = { review, question: { id: "why", blocks: [], choices, truth: "a" } } as unknown as Case
  const lesson = { id: "Pods", title: "Pods", steps: [] } as unknown as Lesson
  const recap = { lesson: "Pods", at: 0 } as never
  await act(async () => render(<CaseReview lesson={lesson} asked={asked} recap={recap} onLeave={vi.fn()} />))
  expect(screen.queryByText("Would you approve this change?") !== null).toBe(asks)
  expect(screen.getByTestId("evidence").textContent).toBe("question")
  await userEvent.click(screen.getByRole("radio", { name: "a" }))
  await userEvent.click(screen.getByRole("button", { name: "Submit answer" }))
  expect(screen.getByTestId("evidence").textContent).toBe("outcome")
})

test.each([
  [undefined, []],
  [{}, [expect.stringMatching(/^Final: attempt 1 was counted, but its cluster is not in this browser/)]],
  [{ endedAt: 6, score: { points: 1, pointsMax: 1 } }, [expect.stringMatching(/^Final: attempt 1 cannot be verified/)]],
])("an attempt %j without its cluster can be handed in, with a warning", async (run, warnings) => {
  const assignment = {
    id: "a1",
    kind: "exam",
    name: "final",
    key: "",
    file: "",
    title: "Final",
    seed: 1,
    minutes: 5,
  } as const
  library.setState({ catalog: { ...catalog, syllabus: { weeks: [{ title: "", assignments: [assignment] }] } } })
  studentStore.setState("Ada")
  const record = { assignment: "a1", scenario: "final", draw: drawOf(assignment, "Ada"), startedAt: 5, number: 1 }
  const runs = run ? [{ ...record, ...run }] : []
  vi.mocked(currentWork).mockResolvedValue({ progress: { journeys: {} }, clusters: [], runs } as never)
  await act(async () => render(<HandInWindow close={vi.fn()} />))
  expect(textsAt("form > p").filter((text) => text.startsWith("Final"))).toEqual(warnings)
  expect(document.querySelector<HTMLButtonElement>("[type=submit]")?.disabled).toBe(run === undefined)
})
