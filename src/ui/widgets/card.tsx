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
      ref={waits ? staysInView : undefined}
      data-step-card
      className={`grid grid-cols-1 gap-2.5 rounded-lg border p-3 transition-colors duration-200 ${waits ? "border-accent bg-canvas" : "border-line"}`}
    >
      <h3 className={`flex items-center gap-1.5 text-small font-semibold ${waits ? "text-accent" : "text-muted"}`}>
        <Icon size={14} strokeWidth={2} aria-hidden="true" />
        {title}
      </h3>
      {children}
    </div>
  )
}

/** Keeps a card's buttons in view when a hint or an answer makes it grow. */
function staysInView(card: HTMLElement | null): (() => void) | undefined {
  if (!card) return undefined
  let height = card.offsetHeight
  // A task's buttons stick to the bottom, so they are always in view. Its text stays put until one of them is pressed.
  const isTask = card.closest("[data-task]") !== null
  let isUsed = false
  const onClick = ({ target }: Event): void => {
    isUsed = target instanceof Element && target.closest("[data-buttons]") !== null
  }
  card.addEventListener("click", onClick)
  const watcher = new ResizeObserver(() => {
    const growth = card.offsetHeight - height
    // Scroll only if the buttons were in view before. A card also grows when the values in its text are filled in, and
    // that must not scroll away the explanation above it.
    const buttons = card.lastElementChild ?? card
    const wereInView = buttons.getBoundingClientRect().top - growth < window.innerHeight
    if (growth > 0 && wereInView && (isUsed || !isTask))
      card.scrollIntoView({ block: isTask ? "end" : "nearest", behavior: "smooth" })
    height = card.offsetHeight
  })
  watcher.observe(card)
  return () => {
    watcher.disconnect()
    card.removeEventListener("click", onClick)
  }
}
