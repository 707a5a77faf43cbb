import { CircleDashed } from "lucide-react"
import type { ReactNode } from "react"
import { setSelection } from "../state/settings.ts"

/** A note that an object is not simulated, or that a Pod runs a placeholder instead of its image's real program. */
export function Remark({ children }: { readonly children: ReactNode }) {
  return (
    <p className="mt-2 flex gap-2 rounded-card border border-dashed border-line-strong px-2.5 py-1.5 text-small text-muted">
      <CircleDashed size={14} aria-hidden="true" className="mt-px shrink-0" />
      <span>{children}</span>
    </p>
  )
}

/** A link that selects another object. */
export function ObjectLink({ id, children }: { readonly id: string; readonly children: ReactNode }) {
  return (
    <button
      type="button"
      className="max-w-full wrap-anywhere rounded text-left text-accent hover:underline"
      onClick={() => setSelection(id)}
    >
      {children}
    </button>
  )
}
