import { unreachable } from "../../../core/base/assert.ts"
import { translateMessage as t } from "../../../messages/format.ts"
import type { Fix } from "../../../worker/protocol/coach.ts"
import { activeDraft, draft, replaceDraft } from "../editor/draft.ts"
import { applyDraft } from "../editor/apply-draft.ts"
import { openFile, replaceFile } from "../editor/files/actions.ts"
import { writeFile } from "../editor/files/write-file.ts"
import { focusEditor, reveal } from "../editor/reveal.ts"
import { fork, pace, seek } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { showTab } from "../../view-state/settings.ts"
import { activityOf } from "../../view-state/terminal-activity.ts"
import { sessionOf } from "../terminal/sessions.ts"
import { openShell, showShellOn, showTerminalTab, terminalTabs } from "../../cluster/engine/terminal-tabs.ts"
import { typeInTerminal } from "../terminal/type-in.ts"
import { undoName } from "../actions/undo.ts"
import { askObject } from "../actions/ask-why.ts"
import { micros } from "../../../core/base/time.ts"
import type { Session } from "../terminal/session.ts"
import { waitUntil } from "../../platform/wait-until.ts"

const fastSpeed = 30
/** How long "Speed up" lasts if no command is running whose end it could wait for. */
const fastMillis = 4_000
const interruptKey = "\x03"

function shownSession(): Session | undefined {
  const { tabs, shown } = terminalTabs.getState()
  const tab = tabs.find(({ id, type }) => id === shown && type !== "page")
  return tab && sessionOf(tab)
}

function press(keys: string): void {
  shownSession()?.press(keys)
  showTerminalTab(terminalTabs.getState().shown)
}

export function applyFix(fix: Fix): void {
  const { store } = activeDraft.getState()
  switch (fix.type) {
    case "insert":
      return insert(fix.line, fix.host)
    case "interrupt":
      return press(interruptKey)
    case "exit":
      shownSession()?.write("", 0)
      return press("exit\r")
    case "new-terminal":
      return openShell(terminalTabs.getState().home)
    case "undo":
      seek(micros(fix.at - 1))
      fork(undoName(t, { say: "terminal/line", about: { line: fix.line } }))
      return pace(true, 1)
    case "present":
      seek(fix.at, fix.branch)
      return pace(true, 1)
    case "resume":
      return pace(true, world.getState().speed)
    case "speed-up":
      return speedUp()
    case "save": {
      const tab = draft.getState().tabs.find(({ path }) => path === fix.path)
      if (tab) void writeFile(tab.path, tab.text)
      return showTerminalTab(terminalTabs.getState().shown)
    }
    case "apply":
      if (store === draft) showTab("editor")
      return void applyDraft(store)
    case "show-line":
      if (store !== draft && fix.path === store.getState().path) return reveal(fix.line, 1, store)
      if (fix.path !== undefined) openFile(fix.path, world.getState().files.get(fix.path) ?? "")
      showTab("editor")
      return void requestAnimationFrame(() => reveal(fix.line, 1))
    case "edit":
      if (fix.file === undefined) replaceDraft(fix.text)
      else replaceFile(fix.file, `${fix.text}\n`)
      showTab("editor")
      return focusEditor()
    case "why":
      return askObject(fix.key)
    default:
      return unreachable(fix)
  }
}

/** Stops the command that the advice was about, if it still runs, and puts the line at a prompt of the machine. */
function insert(line: string, host: string | undefined): void {
  const { shown } = terminalTabs.getState()
  const { isBusy, inside } = activityOf(shown)
  if (isBusy) shownSession()?.press(interruptKey)
  showTab("terminal")
  if (inside === "container") openShell(host)
  else showShellOn(host)
  typeInTerminal(line, true)
}

/** Runs fast until the shown terminal's command ends. */
function speedUp(): void {
  const { speed } = world.getState()
  const slowDown = (): void => {
    if (world.getState().speed === fastSpeed) pace(world.getState().playing, speed)
  }
  pace(true, fastSpeed)
  const status = shownSession()?.status
  if (status?.getState().mode.type !== "running") return void setTimeout(slowDown, fastMillis)
  void waitUntil([status], () => status.getState().mode.type !== "running").then(slowDown)
}
