import type { LucideIcon } from "lucide-react"
import type { ComponentProps } from "react"

interface Props extends ComponentProps<"button"> {
  readonly icon: LucideIcon
  /** Its accessible name and tooltip. */
  readonly label: string
  /** Its keyboard shortcut. */
  readonly press?: string | undefined
}

export const iconButton =
  "inline-flex size-7 shrink-0 items-center justify-center rounded-card text-muted transition-colors duration-120 hover:bg-hover hover:text-text disabled:opacity-40 aria-expanded:bg-hover"

/** A button that shows only an icon, and its label as a tooltip (see tips.tsx). */
export function IconButton({ icon: Icon, label, press, className = "", ...rest }: Props) {
  return (
    <button
      type="button"
      data-tip=""
      aria-label={label}
      aria-keyshortcuts={press}
      className={`${iconButton} ${className}`}
      {...rest}
    >
      <Icon size={16} strokeWidth={1.75} aria-hidden="true" />
    </button>
  )
}

export function Key({ children }: { readonly children: string }) {
  return (
    <kbd
      translate="no"
      className="min-w-5 shrink-0 rounded border border-line-strong px-1 text-center font-mono text-tiny text-muted"
    >
      {children}
    </kbd>
  )
}
