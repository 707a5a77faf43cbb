import type { ReactNode } from "react"
import { boardToken } from "../../instructor/board/token.ts"
import { StudentControls } from "../../learning/live-class/student-controls.tsx"
import { scope, siteScope } from "../../platform/storage.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { restoreWork } from "./restore-work.ts"

const InstructorControls = lazyComponent(
  async () => (await import("../../instructor/board/instructor-controls.tsx")).InstructorControls,
  { heavy: true, silent: true },
)

/** What a page of `orrery class` adds. An imported course has its own storage, and is never shared. */
export function LiveClass(): ReactNode {
  if (boardToken !== undefined) return <InstructorControls />
  return scope === siteScope && <StudentControls restore={restoreWork} />
}
