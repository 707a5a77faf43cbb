import { beforeEach, expect, test, vi } from "vitest"
import { seconds } from "../../../../core/base/time.ts"
import type { EventLogLine } from "../../../../worker/protocol/protocol.ts"
import { compareWith } from "../../../cluster/engine/compared-branch.ts"
import { world } from "../../../cluster/engine/world.ts"
import { newUndoable } from "../../../tools/actions/undo.ts"
import { draft, setDraftText } from "../../../tools/editor/draft.ts"
import { diagramView } from "../../../view-state/diagram-view.ts"
import { settings, showTab } from "../../../view-state/settings.ts"
import { editSetup, showReplay, useEditedText } from "./what-if.ts"
import { openTabs } from "../../../view-state/panes.ts"

vi.mock("../../../cluster/engine/compared-branch.ts", { spy: true })
// Lets a hook read its store outside a component.
vi.mock("zustand", () => ({
  useStore: <T>(store: { getState(): T }, select: (state: T) => unknown) => select(store.getState()),
}))

beforeEach(() => void vi.stubGlobal("requestAnimationFrame", () => 0))

const setup = { key: "1/1/0", type: "manifest", at: seconds(1), title: "Deployment web", text: "replicas: 3" } as const
const replay = (): void => showReplay({ branch: 2, parent: 1, until: seconds(100), warnings: [] }, setup, "replicas: 6")
const crash = (at: number): EventLogLine => ({
  id: at,
  at: seconds(at),
  event: at,
  say: "host/crash",
  about: {},
  subject: "",
  tone: "learner",
  interesting: true,
})

test.each([
  ["replicas: 3", "replicas: 6"],
  ["replicas: 3 # edited", "replicas: 3 # edited"],
])("after a replay, an editor that held %j holds %j", (before, after) => {
  setDraftText(before)
  replay()
  expect(draft.getState().text).toBe(after)
})

test("a replay closes the dock", () => {
  showTab("traffic")
  expect(openTabs(settings.getState())).toContain("traffic")
  replay()
  expect(openTabs(settings.getState())).not.toContain("traffic")
})

test("Undo is offered for a new action, but not for a replayed one", () => {
  replay()
  const state = { ...world.getState(), branch: 2 }
  expect(newUndoable([crash(50)], state)).toBeUndefined()
  expect(newUndoable([crash(101)], state)).toEqual(crash(101))
})

test("a replay is shown in the History view, together with the branch that it repeats", () => {
  diagramView.setState({ view: "cluster", sideBySide: false })
  replay()
  expect(diagramView.getState()).toMatchObject({ view: "history", sideBySide: true })
  expect(compareWith).toHaveBeenLastCalledWith(1)
})

test("each text keeps its own edit, even an empty one, until a replay", () => {
  const other = { ...setup, text: "port: 80" }
  editSetup(setup, "replicas: 4")
  editSetup(other, "")
  expect([setup, other, undefined].map(useEditedText)).toEqual(["replicas: 4", "", ""])
  replay()
  expect([setup, other].map(useEditedText)).toEqual(["replicas: 3", "port: 80"])
})
