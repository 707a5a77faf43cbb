// Text styles for the tables beside the diagram.
import type { ReactNode } from "react"
import type { Look } from "../../../worker/protocol/diagram.ts"
import { statusIcon } from "../../widgets/status-icon.tsx"

/** A status as a shape, a colour and words. */
export function Status({
  look,
  className = "",
  children,
}: {
  readonly look: Look | "none"
  readonly className?: string
  readonly children?: ReactNode
}) {
  return (
    <span
      className={`flex min-w-0 items-center gap-1 text-body ${look === "failed" ? "font-medium text-problem" : "text-muted"} ${className}`}
    >
      {statusIcon(look, 12)}
      {children}
    </span>
  )
}

/** Before a capitalized word, and after the punctuation of a host name, path or selector. */
const wordBoundary = /(?<=[a-z:])(?=[A-Z][a-z])|(?<=\w[./=,])(?=[a-z])/

/** Lets a term such as CrashLoopBackOff or shop.example.com wrap between its words. */
export function Term({ children }: { readonly children: string }) {
  return children.split(wordBoundary).flatMap((word, i) => (i === 0 ? [word] : [<wbr key={i} />, word]))
}
