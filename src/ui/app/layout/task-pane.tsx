import type { ReactNode } from "react"
import { LessonTab } from "../task-pane/index.tsx"
import { useText } from "../../widgets/text.ts"
import { Pane } from "./pane.tsx"

/** The lesson, scenario or exam. */
export function TaskPane(): ReactNode {
  const t = useText()
  return (
    <Pane name="task">
      <aside aria-label={t("lesson>title")} className="mx-auto h-full max-w-4xl">
        <LessonTab />
      </aside>
    </Pane>
  )
}
