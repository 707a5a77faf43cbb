import type { EventLogLine } from "../../worker/protocol/protocol.ts"

/**
 * The icon of an event log line, chosen by its `tone`: a diamond for the user's actions, a triangle for a warning, and
 * otherwise a dot.
 */
export function ToneMark({ tone }: { readonly tone: EventLogLine["tone"] }) {
  return (
    <svg
      width="10"
      height="18"
      viewBox="0 0 10 18"
      aria-hidden="true"
      className={`shrink-0 ${tone === "learner" ? "text-accent" : tone === "warning" ? "text-text" : "text-muted"}`}
    >
      {tone === "learner" && <path d="M5 4.5 9.5 9 5 13.5.5 9z" fill="currentColor" />}
      {tone === "warning" && <path d="M5 4.5 9.7 13H.3z" fill="currentColor" />}
      {tone === "normal" && <circle cx="5" cy="9" r="2" fill="currentColor" />}
    </svg>
  )
}
