import type { ComponentType } from "react"
import { BrowserTab } from "../browser/index.tsx"
import { Compare } from "../compare/index.tsx"
import { lazyComponent } from "../lazy.tsx"
import { LessonTab } from "../learning-pane/index.tsx"
import type { Tab } from "../state/panes.ts"
import { TrafficTab } from "../traffic/index.tsx"
import { Editor } from "./editor-pane.tsx"
import { EventLines } from "./event-lines.tsx"
import { Terminal } from "./terminal-pane.tsx"

const Panel = lazyComponent(async () => (await import("../panel/panel.tsx")).Panel, { placeholder: "late>coming" })
const Explorer = lazyComponent(async () => (await import("../explorer/explorer.tsx")).Explorer, {
  placeholder: "late>coming",
})
const Outline = lazyComponent(async () => (await import("./outline.tsx")).Outline, { placeholder: "late>coming" })

export const tabContents: Readonly<Record<Tab, ComponentType>> = {
  lesson: LessonTab,
  details: Panel,
  editor: Editor,
  browser: BrowserTab,
  objects: Explorer,
  events: EventLines,
  terminal: Terminal,
  compare: Compare,
  traffic: TrafficTab,
  outline: Outline,
}
