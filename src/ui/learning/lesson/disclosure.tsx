import { ChevronRight } from "lucide-react"
import type { ReactNode } from "react"

interface Props {
  readonly summary: ReactNode
  readonly children: ReactNode
}

/** Text that stays hidden until the reader opens it, such as a solution. */
export const Disclosure = ({ summary, children }: Props): ReactNode => (
  <details className="min-w-0 [&[open]>summary>svg]:rotate-90">
    <summary className="flex cursor-pointer list-none gap-1 font-medium text-accent [&::-webkit-details-marker]:hidden">
      <ChevronRight size={16} aria-hidden="true" className="h-lh shrink-0" />
      <span className="min-w-0">{summary}</span>
    </summary>
    <div className="grid grid-cols-1 gap-2.5 pt-2">{children}</div>
  </details>
)
