import { Circle, CircleCheck, CircleDot, CircleX } from "lucide-react"
import type { ReactNode } from "react"

const looks = {
  waiting: { Icon: Circle, colour: "text-muted" },
  open: { Icon: CircleDot, colour: "text-text" },
  passed: { Icon: CircleCheck, colour: "text-ready" },
  failed: { Icon: CircleX, colour: "text-failed" },
} as const

/** The state of a row in a checklist or a report. */
export function GoalIcon({ state, label }: { readonly state: keyof typeof looks; readonly label: string }): ReactNode {
  const { Icon, colour } = looks[state]
  return (
    <span title={label} className={`mt-0.5 shrink-0 ${colour}`}>
      <Icon size={16} aria-hidden="true" />
      <span className="sr-only">{label}: </span>
    </span>
  )
}
