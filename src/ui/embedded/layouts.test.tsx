// @vitest-environment jsdom
// Which tools an embed and a docked cluster show.
import { act, render, screen } from "@testing-library/react"
import type { ComponentProps } from "react"
import { beforeEach, expect, test, vi } from "vitest"
import { setUpComponents, textsAt } from "../../dev/page-testing/components.ts"
import { connect } from "../cluster/engine/connection.ts"
import { world } from "../cluster/engine/world.ts"
import { FakeEngine } from "../cluster/fixtures/fake-engine.ts"
import { arrangePanes, revealTab, showSheet, showTab } from "../view-state/settings.ts"
import { setRepairGoal } from "./repair/repair-goal.ts"
import { DockedApp } from "./docked/docked-app.tsx"
import { EmbeddedMain } from "./main.tsx"

vi.hoisted(() => vi.stubGlobal("matchMedia", () => Object.assign(new EventTarget(), { matches: false })))
const frame = vi.hoisted(() => ({ isOnePane: false }))
vi.mock(import("../platform/use-compact.ts"), async (original) => ({
  ...(await original()),
  useIsOnePane: () => frame.isOnePane,
}))
// The tools need a real browser.
vi.mock(import("../app/dock/dock.tsx"), () => ({
  Dock: ({ tabs, shown }) => <p data-testid="dock">{`${tabs.join(" ")}: ${shown}`}</p>,
}))
vi.mock(import("../app/layout/diagram-area.tsx"), () => ({ DiagramArea: () => <div /> }))
setUpComponents()
const engine = new FakeEngine()
engine.answer = ({ type }) =>
  type === "diagnose" ? { type: "diagnosed", stage: "settled", text: "", causes: [] } : undefined
connect(engine.handle)

beforeEach(() => {
  world.setState(world.getInitialState())
  arrangePanes("docked")
  setRepairGoal(undefined)
})

const dock = () => screen.getByTestId("dock").textContent
const open = () => render(<DockedApp {...({ panes: ["terminal"] } as unknown as ComponentProps<typeof DockedApp>)} />)

test("the dock gains a tab for the Browser while that is open, and for any tool that is chosen", () => {
  open()
  expect(dock()).toBe("diagram terminal: diagram")
  act(() => revealTab("browser"))
  expect(dock()).toBe("diagram terminal browser: diagram")
  act(() => showTab("editor"))
  expect(dock()).toBe("diagram terminal browser editor: editor")
})

test.each([
  [false, "diagram", "terminal events: terminal"],
  [false, "events", "terminal events: events"],
  [false, "editor", "terminal events editor: editor"],
  [true, "diagram", "diagram terminal events: diagram"],
  [true, "events", "diagram terminal events: diagram"],
  [true, "terminal", "diagram terminal events: terminal"],
] as const)("an embed with room for one pane (%s) that opens on the %s has the tabs '%s'", (isOnePane, sheet, tabs) => {
  frame.isOnePane = isOnePane
  showSheet(sheet)
  render(<EmbeddedMain panes={["terminal", "events"]} hasHint={false} />)
  expect(dock()).toBe(tabs)
  act(() => world.setState({ failed: {} as never }))
  expect(dock().endsWith(": diagram")).toBe(isOnePane)
})

test.each([
  ["open", "The Service has no endpoints.", ["The Service has no endpoints."]],
  ["open", "", ["Make the site answer"]],
  ["waiting", "", []],
  ["passed", "", []],
])("a repair whose goal is %s, with the advice '%s', says %j", async (state, why, messages) => {
  world.setState({ scenarioRun: { goals: [{ name: "repaired", state, why }] } as never })
  open()
  expect(screen.queryByTestId("repair-feedback")).toBeNull()
  act(() => setRepairGoal({ name: "repaired", title: "Make the site answer" } as never))
  await act(() => vi.dynamicImportSettled())
  expect(textsAt("[data-testid=repair-feedback] [data-testid=message]")).toEqual(messages)
  expect(screen.queryByTestId("go-on") !== null).toBe(state === "open")
})
