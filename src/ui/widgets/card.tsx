import type { LucideIcon } from "lucide-react"
import type { ReactNode } from "react"

/**
 * The card around a lesson step that needs the learner to act. `waits` is true for the step that the lesson is waiting
 * on.
 */
export function Card({
  icon: Icon,
  title,
  waits,
  children,
}: {
  readonly icon: LucideIcon
  readonly title: string
  readonly waits: boolean
  readonly children: ReactNode
}) {
  return (
    <div
      data-step-card
      className={`grid grid-cols-1 gap-2.5 rounded-lg border p-3 transition-colors duration-200 ${waits ? "border-accent bg-canvas" : "border-line"}`}
    >
      <h3 className={`flex items-center gap-1.5 text-body font-semibold ${waits ? "text-accent" : "text-muted"}`}>
        <Icon size={14} strokeWidth={2} aria-hidden="true" />
        {title}
      </h3>
      {children}
    </div>
  )
}
