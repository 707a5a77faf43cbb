import { beforeEach, describe, expect, test, vi } from "vitest"
import { translateMessage } from "../../../messages/format.ts"
import type { Assignment } from "../../../teaching/lessons/contract.ts"
import type { BoardStudent, Place } from "../../../worker/protocol/live-class.ts"
import { navigation } from "../../navigation/navigate.ts"
import { boardStore } from "./board-store.ts"
import { openedStudent, openStudent } from "./opened-student.ts"
import { t } from "./text.ts"
import { usePlaceText as placeText } from "./use-course.ts"
import { useServerTime as serverTime } from "./use-now.ts"

await vi.hoisted(async () => (await import("../../../messages/catalogue.ts")).openCatalogue())

const page = vi.hoisted(() => ({ isShown: true, cluster: "", closedPane: "", loads: [] as string[] }))

// These let a hook run outside a component.
vi.mock("react", () => ({
  useEffect: (run: () => void) => run(),
  useMemo: (get: () => unknown) => get(),
  useState: (get: () => unknown) => [get()],
}))
vi.mock("zustand", () => ({
  useStore: <T>(store: { getState(): T }, select: (state: T) => unknown) => select(store.getState()),
}))
vi.mock("../../navigation/navigate.ts", async () => ({
  navigation: (await import("zustand/vanilla")).createStore(() => ({})),
  navigate: async (to: Promise<{ id: string } | undefined>) => (await to)?.id === "" && page.isShown,
  currentScreen: () => page,
}))
vi.mock("../../view-state/settings.ts", () => ({ closePane: (pane: string) => (page.closedPane = pane) }))
vi.mock("../../platform/class-site.ts", () => ({ classId: "class", linkedBoardToken: "token" }))
vi.mock("../../platform/class-connection.ts", () => ({
  async downloadWork(token: string, id: string) {
    if (token !== "token" || id !== "ada") throw new Error("refused")
    return handIn
  },
}))
vi.mock("../../learning/course/library.ts", () => ({}))
vi.mock("../../learning/lesson/runner/load-lesson.ts", () => ({
  async loadLesson(key: string) {
    page.loads.push(key)
    const steps = ["a", "b"].flatMap((goal) => [{ type: "words" }, { type: "check", goal, title: `Do ${goal}` }])
    return key === "gone" ? undefined : { lesson: { steps, lab: key === "lab" ? { hasIntro: true } : undefined } }
  },
}))

const saved = { now: 5, epochMicros: 0, branches: [] }
const clusters = [
  { id: "damaged", saved: {} },
  { id: "current", saved: { ...saved, sitting: {} } },
]
const handIn = JSON.stringify({ kind: "OrreryHandIn", version: 1, student: "Ada", lessons: {}, results: {}, clusters })
const assignments = ["pods", "lab", "gone", "dns"].map((id) => ({
  id,
  key: id,
  title: id,
  kind: id === "dns" ? "drill" : "lesson",
})) as Assignment[]
const student = (cluster = "current"): BoardStudent =>
  ({ id: "ada", name: "Ada", storedAt: 1, report: { place: { cluster } } }) as BoardStudent
const enroll = (...all: BoardStudent[]): void =>
  boardStore.setState({ students: new Map(all.map((each) => [each.id, each])), problem: "earlier" })

beforeEach(() => {
  Object.assign(page, { isShown: true, cluster: "", closedPane: "" })
  openedStudent.setState(undefined, true)
})

describe("a student's cluster", () => {
  test("is open without exam mode until the screen changes", async () => {
    enroll(student())
    await openStudent("ada")
    navigation.setState({})
    expect(openedStudent.getState()).toEqual({ student: student(), place: { cluster: "current" }, saved })
    expect([boardStore.getState().problem, page.closedPane]).toEqual([undefined, "editor"])
    navigation.setState({ screen: { ...navigation.getState().screen } })
    expect(openedStudent.getState()).toBeUndefined()
  })

  test.each([
    ["it has not arrived", student("new"), {}, t("noCluster")],
    ["it is damaged", student("damaged"), {}, t("noCluster")],
    ["no file is stored", { ...student(), storedAt: undefined }, {}, t("noCluster")],
    ["the download fails", { ...student(), id: "bo" }, {}, t("notLoaded", { reason: "refused" })],
    ["the navigation is cancelled", student(), { isShown: false }, undefined],
    ["another was opened meanwhile", student(), { cluster: "own" }, undefined],
  ])("does not open if %s", async (_, chosen, state, problem) => {
    Object.assign(page, state)
    enroll(chosen)
    await openStudent(chosen.id)
    expect([openedStudent.getState(), boardStore.getState().problem, page.closedPane]).toEqual([undefined, problem, ""])
  })
})

test.each([
  ["pods", "check:a", "pods · Step 1 of 2", "Do a", 1],
  ["pods", "check:b", "pods · Step 2 of 2", "Do b", 1],
  ["pods", "", `pods · ${translateMessage("lesson>debrief>title")}`, "", 1],
  ["pods", "check:removed", "pods", "", 1],
  ["lab", "check:b", "lab · Step 1 of 1", "Do b", 1],
  ["gone", "check:a", "gone", "", 2],
  ["dns", "", "dns", "", 0],
  ["unknown", "", "Not in an assignment", "", 0],
])("in %s, the step %j is called %j", async (assignment, step, name, task, loads) => {
  const place = { assignment, step } as Place
  placeText(place, assignments)
  await new Promise((resolve) => setImmediate(resolve))
  expect(placeText(place, assignments)).toEqual({ name, task })
  expect(page.loads.filter((key) => key === assignment)).toHaveLength(loads)
})

test("the board tells the time by the server's clock", ({ onTestFinished }) => {
  vi.useFakeTimers({ now: 1_000 })
  onTestFinished(() => void vi.useRealTimers())
  boardStore.setState({ clockOffset: 200 })
  expect(serverTime()).toBe(1_200)
})
