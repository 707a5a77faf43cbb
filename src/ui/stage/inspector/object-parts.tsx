import { CircleDashed } from "lucide-react"
import type { ReactNode } from "react"
import { setSelection } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { ManualLink } from "../../widgets/manual-link.tsx"

/** A note that an object is not simulated, or that a Pod runs a placeholder instead of its image's real program. */
export function Remark({ topic, children }: { readonly topic: string; readonly children: ReactNode }) {
  const t = useText()
  return (
    <p className="mt-2 flex gap-2 rounded-card border border-dashed border-line-strong px-2.5 py-1.5 text-small text-muted">
      <CircleDashed size={14} aria-hidden="true" className="mt-px shrink-0" />
      <span>
        {children} <ManualLink topic={topic}>{t("help>explained")}</ManualLink>
      </span>
    </p>
  )
}

/** A link that selects another object. */
export function ObjectLink({ id, children }: { readonly id: string; readonly children: ReactNode }) {
  return (
    <button
      type="button"
      className="max-w-full wrap-anywhere rounded text-left text-accent hover:underline"
      translate="no"
      onClick={() => setSelection(id)}
    >
      {children}
    </button>
  )
}
