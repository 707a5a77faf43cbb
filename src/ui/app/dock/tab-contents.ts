import type { ComponentType } from "react"
import { BrowserTab } from "../../tools/browser/index.tsx"
import { Compare } from "../../stage/compare/index.tsx"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { LessonTab } from "../task-pane/index.tsx"
import type { Tab } from "../../view-state/panes.ts"
import { Editor } from "./editor-pane.tsx"
import { EventLines } from "./event-lines.tsx"
import { Terminal } from "./terminal-pane.tsx"
import { TaskEditorPane } from "./task-editor-pane.tsx"
import { TrafficPane } from "./traffic-pane.tsx"

const Panel = lazyComponent(async () => (await import("../../stage/inspector/panel.tsx")).Panel, {
  placeholder: "late>coming",
})
const Explorer = lazyComponent(async () => (await import("../../tools/objects/explorer.tsx")).Explorer, {
  placeholder: "late>coming",
})
const Outline = lazyComponent(async () => (await import("./outline.tsx")).Outline, { placeholder: "late>coming" })

export const tabContents: Readonly<Record<Tab, ComponentType>> = {
  lesson: LessonTab,
  details: Panel,
  editor: Editor,
  "task-editor": TaskEditorPane,
  browser: BrowserTab,
  objects: Explorer,
  events: EventLines,
  terminal: Terminal,
  compare: Compare,
  traffic: TrafficPane,
  outline: Outline,
}
