import { ChevronRight, type LucideIcon } from "lucide-react"
import type { ComponentProps } from "react"

interface Props extends ComponentProps<"button"> {
  readonly icon: LucideIcon
  /** Whether the user has already been through this lesson or scenario. If so, the icon has the accent colour. */
  readonly isKnown?: boolean
  readonly title: string
}

/** A row in a list of lessons or scenarios, with details below its title. */
export const CatalogRow = ({ icon: Icon, isKnown = false, title, children, ...rest }: Props) => (
  <li>
    <button
      type="button"
      className="group flex w-full items-start gap-2.5 rounded-card px-2 py-2 text-left hover:bg-hover"
      {...rest}
    >
      <Icon
        size={16}
        strokeWidth={1.75}
        aria-hidden="true"
        className={`mt-0.5 shrink-0 ${isKnown ? "text-accent" : "text-muted"}`}
      />
      <span className="min-w-0 flex-1">
        <span className="block font-medium">{title}</span>
        {children}
      </span>
      <ChevronRight
        size={15}
        aria-hidden="true"
        className="mt-0.5 shrink-0 text-muted opacity-0 group-hover:opacity-100 group-focus-visible:opacity-100"
      />
    </button>
  </li>
)
