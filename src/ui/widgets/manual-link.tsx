import type { ReactNode } from "react"
import { manualUrl } from "../platform/site-url.ts"

interface Props {
  /** A page of docs/ without its extension, and optionally an anchor: "storage#simplifications". */
  readonly topic: string
  readonly className?: string
  readonly children: ReactNode
}

/** A link to the manual. It opens a new tab, so the lesson or the cluster stays as it is. */
export function ManualLink({ topic, className = "", children }: Props): ReactNode {
  return (
    <a
      href={manualUrl(topic)}
      target="_blank"
      rel="noreferrer"
      className={`text-accent underline underline-offset-2 ${className}`}
      data-testid="manual-link"
    >
      {children}
    </a>
  )
}
