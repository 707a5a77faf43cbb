import { ChevronDown, Ellipsis, type LucideIcon } from "lucide-react"
import type { ComponentProps, ReactNode } from "react"
import { MenuButton } from "./menu-button.tsx"
import { iconButton } from "./icon-button.tsx"

/** The classes of a labelled button in the header, the timeline or a toolbar. */
export const barButton =
  "inline-flex h-7 shrink-0 items-center gap-1.5 rounded-card px-2 text-body whitespace-nowrap hover:bg-hover disabled:opacity-40 aria-expanded:bg-hover compact:px-1.5"

/** A labelled button that opens a menu. */
export function BarMenu({ children, ...rest }: ComponentProps<typeof MenuButton>): ReactNode {
  return (
    <MenuButton className={barButton} {...rest}>
      {children}
      <ChevronDown size={12} aria-hidden="true" className="text-muted max-[380px]:hidden" />
    </MenuButton>
  )
}

/** An icon that opens a menu. */
export function IconMenu({
  icon: Icon = Ellipsis,
  label,
  ...rest
}: ComponentProps<typeof MenuButton> & { readonly icon?: LucideIcon; readonly label: string }): ReactNode {
  return (
    <MenuButton className={iconButton} aria-label={label} title={label} {...rest}>
      <Icon size={16} strokeWidth={1.75} aria-hidden="true" />
    </MenuButton>
  )
}
