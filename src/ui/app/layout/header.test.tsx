// @vitest-environment jsdom
// The headers of a cluster, a page and an exam, with the main menu and the help.
import { act, render, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import { beforeEach, describe, expect, test, vi } from "vitest"
import { setUpComponents, textsAt } from "../../../dev/page-testing/components.ts"
import { world } from "../../cluster/engine/world.ts"
import { library } from "../../learning/course/library.ts"
import { navigate, navigation } from "../../navigation/navigate.ts"
import { hostOf } from "../../stage/diagram/fixtures/facts.ts"
import { arrangePanes, settings, showSheet, showTab } from "../../view-state/settings.ts"
import { ExamLayout } from "./exam-layout.tsx"
import { Header, ToolToggle } from "./header.tsx"
import { Help } from "./help.tsx"
import { PageHeader } from "./page-header.tsx"

const size = vi.hoisted(() => ({ isWide: true, isPhone: false }))
vi.hoisted(() => vi.stubGlobal("matchMedia", () => Object.assign(new EventTarget(), { matches: false })))
vi.mock(import("../../platform/use-compact.ts"), async (original) => ({
  ...(await original()),
  useIsWide: () => size.isWide,
  useIsPhone: () => size.isPhone,
}))
vi.mock(import("../../navigation/navigate.ts"), async (original) => ({ ...(await original()), navigate: vi.fn() }))
// An exam's panes need a real browser.
vi.mock(import("./split.tsx"), () => ({ Split: () => null }))
setUpComponents()
// jsdom cannot follow a link.
addEventListener("click", (event) => event.preventDefault())

const setTitle = (title?: string) =>
  navigation.setState({ screen: { type: "sandbox", status: "open", cluster: "c", ...(title && { title }) } })

beforeEach(() => {
  Object.assign(size, { isWide: true, isPhone: false })
  vi.mocked(navigate).mockClear()
  delete document.documentElement.dataset["courseAnswers"]
  world.setState(world.getInitialState())
  library.setState(library.getInitialState())
  arrangePanes("sandbox")
  setTitle()
})

const allLinks = ["Course", "Answers", "Test my manifest", "Sandbox", "Manual"]
const links = () => textsAt("nav a")
const current = () => textsAt("[aria-current=true]")

describe("a cluster's header", () => {
  async function openMenu() {
    await userEvent.click(screen.getByRole("button", { name: "Menu" }))
    await act(() => vi.dynamicImportSettled())
    await screen.findByRole("menu", {}, { timeout: 30_000 })
  }

  test("has all the links in a wide sandbox, so the menu has none @medium", async () => {
    render(<Header />)
    expect([links(), current(), textsAt("h2.sr-only")]).toEqual([allLinks, ["Sandbox"], ["Sandbox"]])
    expect([screen.getByTestId("lessons").textContent, screen.getByText("/").hidden]).toEqual(["Course", true])
    await openMenu()
    expect(screen.queryByText("Go to")).toBeNull()
  })

  test.each([
    ["a narrow sandbox", false, "sandbox", undefined, ["Sandbox"]],
    ["a sandbox with a title", true, "sandbox", "My shop", ["My shop"]],
    ["a lesson", true, "lesson", undefined, []],
  ] as const)("has only the course's link in %s", (_, isWide, arrangement, title, headings) => {
    size.isWide = isWide
    arrangePanes(arrangement)
    setTitle(title)
    render(<Header />)
    expect([links(), current(), textsAt("h2:not(.sr-only)")]).toEqual([["Course"], [], headings])
    expect(screen.getByText("/").hidden).toBe(false)
  })

  test("leaves the other links to the menu, which opens a static page in another tab @medium", async () => {
    const open = vi.spyOn(globalThis, "open").mockReturnValue(null)
    arrangePanes("lesson")
    render(<Header />)
    for (const name of ["Sandbox", "Manual"]) {
      await openMenu()
      await userEvent.click(screen.getByText("Go to"))
      expect(textsAt("[data-testid^=go-]")).toEqual(allLinks)
      act(() => screen.getByRole("menuitem", { name }).click())
    }
    await expect.poll(() => open.mock.calls.map(([url]) => url)).toEqual([`${location.origin}/manual/index.html`])
    expect(vi.mocked(navigate).mock.calls).toEqual([[{ type: "sandbox" }]])
  })

  test.each([
    [false, "true"],
    [true, "false"],
  ])("on a phone (%s), marks an open tool behind the diagram as pressed: %s", (isPhone, pressed) => {
    size.isPhone = isPhone
    showTab("browser")
    showSheet("diagram")
    render(<ToolToggle tab="browser" />)
    expect(screen.getByRole("button").getAttribute("aria-pressed")).toBe(pressed)
    act(() => showTab("browser"))
    expect(screen.getByRole("button").getAttribute("aria-pressed")).toBe("true")
  })
})

describe("a page's header", () => {
  test("marks its section, and opens those of the application without loading the page again", async () => {
    navigation.setState({ screen: { type: "page", status: "open", page: { name: "test" } } })
    render(<PageHeader current="test" />)
    expect([current(), screen.getByTestId("sandbox").textContent]).toEqual([["Test my manifest"], "Sandbox"])
    expect(screen.getAllByRole("link").map((link) => link.getAttribute("href"))).toEqual([
      "?page=course",
      "/answers/index.html",
      "?page=test",
      "?sandbox",
      "/manual/index.html",
    ])
    for (const name of allLinks) await userEvent.click(screen.getByRole("link", { name }))
    expect(vi.mocked(navigate).mock.calls.flat()).toMatchObject([
      { page: { name: "course" } },
      { page: { name: "test" } },
      { type: "sandbox" },
    ])
  })

  test("has no link to answers that the site lacks", () => {
    document.documentElement.dataset["courseAnswers"] = "false"
    render(<PageHeader current={undefined} />)
    expect([links(), current()]).toEqual([allLinks.toSpliced(1, 1), []])
  })

  test("changes the theme", async () => {
    settings.setState({ theme: "system" })
    render(<PageHeader current="course" />)
    await userEvent.click(screen.getByRole("button", { name: "Theme: System" }))
    expect(screen.getByRole<HTMLButtonElement>("button", { name: "Theme: Light" }).value).toBe("light")
  })

  test("offers the languages once a lesson has a translation", () => {
    render(<PageHeader current="course" />)
    expect(screen.queryByRole("button", { name: "Language" })).toBeNull()
    const lessons = [{ id: "pods", title: "Pods", translations: [{ language: "de", title: "Pods" }] }]
    act(() => library.setState({ catalog: { courses: [{ title: "", lessons }], drills: [] } as never }))
    expect(screen.queryByRole("button", { name: "Language" })).not.toBeNull()
  })
})

test.each([
  ["worker", ["Node shell", "Editor", "Browser"]],
  ["base", ["Editor", "Browser"]],
] as const)("an exam with a %s machine offers %j, and no links", (role, buttons) => {
  world.setState({ hosts: new Map([["a", hostOf("a", { role })]]) })
  render(<ExamLayout />)
  expect([textsAt("header button"), textsAt("header h1"), links()]).toEqual([buttons, ["Orrery"], []])
})

test("the help explains the signs of requests and of a workload's Pods", () => {
  render(<Help />)
  const signOf = (text: RegExp) => screen.getByText(text).querySelector("svg")!.innerHTML
  expect(signOf(/^One request\./)).toMatch(/^<circle/)
  expect(signOf(/^A request was lost here/)).toContain("--problem")
  expect(signOf(/^A ready Pod, and one/).match(/<rect/g)).toHaveLength(2)
})
