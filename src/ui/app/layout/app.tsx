import type { ReactNode } from "react"
import { DropZone } from "../saved-work/drop-zone.tsx"
import { FileInputs } from "../saved-work/file-inputs.tsx"
import { useCompact } from "../../platform/use-compact.ts"
import { Boundary } from "../../widgets/boundary.tsx"
import { Tips } from "../../widgets/tips.tsx"
import { Dialogs } from "./dialogs.tsx"
import { Header } from "./header.tsx"
import { Workspace } from "./workspace.tsx"

/** The page of a lesson, a scenario or the sandbox. */
export function App(): ReactNode {
  const compact = useCompact()
  return (
    <div data-layout={compact ? "compact" : "roomy"} className="flex h-full flex-col">
      <Boundary>
        <Header />
      </Boundary>
      <Workspace />
      <Boundary>
        <Dialogs />
        <FileInputs />
        <DropZone />
        <Tips />
      </Boundary>
    </div>
  )
}
