import type { LucideIcon } from "lucide-react"
import type { ComponentProps, MouseEvent, ReactNode } from "react"
import { focusFallbackOf } from "../platform/focus-fallback.ts"

const variants = {
  /** The next thing to do. A region has at most one. */
  primary: "border-accent bg-accent px-3 font-medium text-on-accent enabled:hover:brightness-110",
  secondary: "border-line bg-canvas px-2.5 font-medium text-text enabled:hover:bg-hover",
  quiet: "border-transparent px-2 text-muted enabled:hover:bg-hover enabled:hover:text-text",
} as const

interface Props extends ComponentProps<"button"> {
  readonly variant?: keyof typeof variants
  readonly icon?: LucideIcon
  /** Whether the button disappears when pressed. Focus then moves to the enclosing section, so that it is not lost. */
  readonly disappears?: boolean
}

/** A button with a label. */
export function Button({
  variant = "quiet",
  icon: Icon,
  disappears = false,
  className = "",
  onClick,
  children,
  ...rest
}: Props): ReactNode {
  const press = (event: MouseEvent<HTMLButtonElement>): void => {
    if (disappears) focusFallbackOf(event.currentTarget)?.focus({ preventScroll: true })
    onClick?.(event)
  }
  return (
    <button
      type="button"
      className={`inline-flex min-h-7 items-center gap-1.5 rounded-card border py-0.5 text-left text-body disabled:opacity-50 ${variants[variant]} ${className}`}
      onClick={press}
      data-primary={variant === "primary" || undefined}
      {...rest}
    >
      {Icon && <Icon size={14} aria-hidden="true" className="shrink-0" />}
      {children}
    </button>
  )
}

export const ButtonRow = ({ children }: { readonly children: ReactNode }): ReactNode => (
  <div className="flex flex-wrap items-center gap-1.5 empty:hidden">{children}</div>
)
