import type { ReactNode } from "react"
import { useHasTaskEditor } from "../../tools/editor/on-stage.tsx"
import { TaskEditorSlot } from "../../widgets/slot.tsx"
import { Editor } from "./editor-pane.tsx"

/** The text that a lesson's step edits, or the user's own files while it has none. */
export const TaskEditorPane = (): ReactNode =>
  useHasTaskEditor() ? <TaskEditorSlot.Place className="h-full bg-canvas" data-testid="task-editor" /> : <Editor />
