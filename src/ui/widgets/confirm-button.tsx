import { useState, type ComponentProps, type MouseEvent, type ReactNode } from "react"
import { Button } from "./button.tsx"

interface Props extends Omit<ComponentProps<typeof Button>, "onClick"> {
  /** Replaces the label after the first press. */
  readonly question: string
  readonly onConfirm: () => void
}

/** A button for something that cannot be undone. It must be pressed twice. */
export function ConfirmButton({ question, onConfirm, className = "", children, ...rest }: Props): ReactNode {
  const [isConfirming, setConfirming] = useState(false)
  const press = ({ detail: clicks }: MouseEvent): void => {
    // The second click of a double-click comes before the question can be read.
    if (isConfirming && clicks > 1) return
    setConfirming(!isConfirming)
    if (isConfirming) onConfirm()
  }
  return (
    <Button
      className={`${className} ${isConfirming ? "font-medium text-failed!" : ""}`}
      onClick={press}
      onBlur={() => setConfirming(false)}
      aria-live="polite"
      {...rest}
    >
      {isConfirming ? question : children}
    </Button>
  )
}
