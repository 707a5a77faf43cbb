import { List } from "lucide-react"
import type { ReactNode } from "react"
import { translateMessage } from "../../messages/format.ts"
import { Button } from "./button.tsx"

interface Props {
  readonly isText: boolean
  readonly onChange: (isText: boolean) => void
  readonly className?: string
  /** For a label that is hidden where there is no room. */
  readonly labelClassName?: string
}

/** Switches a chart to its text alternative and back. */
export function AsTextButton({ isText, onChange, className = "", labelClassName }: Props): ReactNode {
  // `useText` would add all of the page's messages to an embedded figure.
  const label = translateMessage("history>asText")
  return (
    <Button
      data-no-export
      icon={List}
      title={label}
      aria-pressed={isText}
      className={`aria-pressed:text-accent ${className}`}
      onClick={() => onChange(!isText)}
    >
      <span className={labelClassName}>{label}</span>
    </Button>
  )
}
