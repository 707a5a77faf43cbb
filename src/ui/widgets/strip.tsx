import { Play } from "lucide-react"
import type { ComponentProps, ReactNode } from "react"
import { Button } from "./button.tsx"

/** A notice at the edge of a view that explains why nothing is happening, and offers a fix. */
export function Strip({
  sign,
  text,
  children,
  ...rest
}: ComponentProps<"output"> & { readonly sign?: ReactNode; readonly text: string }) {
  return (
    <output
      className="flex shrink-0 flex-wrap items-center gap-2 border-t border-line bg-canvas px-3 py-1 text-small text-muted"
      {...rest}
    >
      {sign}
      <span className="min-w-0">{text}</span>
      {children}
    </output>
  )
}

export function Press({
  text,
  press,
  icon = false,
}: {
  readonly text: string
  readonly press: () => void
  readonly icon?: boolean
}) {
  return (
    <Button variant="secondary" {...(icon && { icon: Play })} className="min-h-6! shrink-0 py-0!" onClick={press}>
      {text}
    </Button>
  )
}
