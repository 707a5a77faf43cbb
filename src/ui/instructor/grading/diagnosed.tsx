import type { ReactNode } from "react"
import type { GradedRun } from "../../../worker/protocol/grading.ts"
import { useText } from "../../widgets/text.ts"

/** Says beside the points whether the student named what was at fault in an incident. */
export function Diagnosed({ diagnosed }: { readonly diagnosed: GradedRun["diagnosed"] }): ReactNode {
  const t = useText()
  if (diagnosed === undefined) return null
  return (
    <span className="block font-normal whitespace-nowrap text-muted">
      {t(diagnosed ? "classSheet>diagnosed" : "classSheet>notDiagnosed")}
    </span>
  )
}
