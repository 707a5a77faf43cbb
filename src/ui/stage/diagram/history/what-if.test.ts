import { beforeEach, expect, test, vi } from "vitest"
import { seconds } from "../../../../core/base/time.ts"
import type { EventLogLine } from "../../../../worker/protocol/protocol.ts"
import { world } from "../../../cluster/engine/world.ts"
import { newUndoable } from "../../../tools/actions/undo.ts"
import { draft, setDraftText } from "../../../tools/editor/draft.ts"
import { settings, showTab } from "../../../view-state/settings.ts"
import { showReplay } from "./what-if.ts"

beforeEach(() => void vi.stubGlobal("requestAnimationFrame", () => 0))

const replay = (): void =>
  showReplay(
    { branch: 2, parent: 1, until: seconds(100), warnings: [] },
    { key: "1/1/0", type: "manifest", at: seconds(1), title: "Deployment web", text: "replicas: 3" },
    "replicas: 6",
  )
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
  expect(settings.getState().openTabs).toContain("traffic")
  replay()
  expect(settings.getState().openTabs).not.toContain("traffic")
})

test("Undo is offered for a new action, but not for a replayed one", () => {
  replay()
  const state = { ...world.getState(), branch: 2 }
  expect(newUndoable([crash(50)], state)).toBeUndefined()
  expect(newUndoable([crash(101)], state)).toEqual(crash(101))
})
