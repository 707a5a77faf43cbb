import type { MarkCategory } from "../../tools/actions/timeline-marks.ts"

const colours: Readonly<Record<MarkCategory, string>> = {
  write: "text-accent",
  fault: "text-accent",
  recovery: "text-accent",
  failure: "text-failed",
  change: "text-muted",
}

/**
 * The icon of a marker on the timeline: a disc for the user's write, a diamond for a fault, a hollow diamond for a
 * recovery, a triangle for a failure, and otherwise a short vertical line.
 */
export function MarkIcon({ sort, className = "" }: { readonly sort: MarkCategory; readonly className?: string }) {
  return (
    <svg
      width="11"
      height="11"
      viewBox="0 0 11 11"
      aria-hidden="true"
      className={`shrink-0 ${colours[sort]} ${className}`}
    >
      {drawn[sort]}
    </svg>
  )
}

const edge = { stroke: "var(--surface)", strokeWidth: 1, paintOrder: "stroke" } as const

const drawn: Readonly<Record<MarkCategory, React.ReactNode>> = {
  write: <circle cx="5.5" cy="5.5" r="4" fill="currentColor" {...edge} />,
  fault: <path d="M5.5.5 10.5 5.5 5.5 10.5.5 5.5z" fill="currentColor" {...edge} />,
  recovery: (
    <path d="M5.5 1.4 9.6 5.5 5.5 9.6 1.4 5.5z" fill="var(--surface)" stroke="currentColor" strokeWidth="1.6" />
  ),
  failure: <path d="M5.5 1 10.4 10H.6z" fill="currentColor" {...edge} />,
  change: <rect x="4.75" y="4" width="1.5" height="7" rx=".75" fill="currentColor" />,
}
