import { X } from "lucide-react"
import type { ReactNode } from "react"

interface Props {
  readonly label: string
  readonly onClick: () => void
}

/** The cross at the end of a notice. */
export const DismissButton = ({ label, onClick }: Props): ReactNode => (
  <button
    type="button"
    aria-label={label}
    title={label}
    className="inline-flex size-6 shrink-0 items-center justify-center rounded text-muted hover:bg-hover hover:text-text"
    onClick={onClick}
  >
    <X size={14} aria-hidden="true" />
  </button>
)
