import { memo } from "react"
import type { Look } from "../../worker/protocol/protocol.ts"
import type { MessageKey } from "../../messages/format.ts"

export type Status = Look

export const statuses: readonly Status[] = [
  "ready",
  "starting",
  "notReady",
  "failed",
  "unknown",
  "terminating",
  "completed",
]

export const statusMessage = (status: Status): MessageKey => `status>${status}`

const colours: Readonly<Record<Status, string>> = {
  ready: "text-ready",
  starting: "text-starting",
  notReady: "text-not-ready",
  failed: "text-failed",
  unknown: "text-unknown",
  terminating: "text-terminating",
  completed: "text-terminating",
}

/**
 * A status icon, distinguished by both shape and colour. It is hidden from screen readers, so it needs text next to it.
 */
export const StatusShape = memo(function StatusShape({
  status,
  size = 16,
}: {
  readonly status: Status
  readonly size?: number
}) {
  return (
    <svg
      width={size}
      height={size}
      viewBox="0 0 16 16"
      aria-hidden="true"
      className={`shrink-0 ${colours[status]}`}
      data-status={status}
      fill="none"
    >
      {drawn[status]}
    </svg>
  )
})

const frame = {
  x: 2.75,
  y: 2.75,
  width: 10.5,
  height: 10.5,
  rx: 1.5,
  stroke: "currentColor",
  strokeWidth: 1.5,
} as const
const cut = { stroke: "var(--canvas)", strokeWidth: 1.7, strokeLinecap: "round" } as const

const drawn: Readonly<Record<Status, React.ReactNode>> = {
  ready: <rect x="2" y="2" width="12" height="12" rx="2" fill="currentColor" />,
  starting: <rect {...frame} strokeDasharray="2.6 1.8" />,
  notReady: (
    <>
      <rect {...frame} />
      <path d="M2.5 8h11v3.5a2 2 0 0 1-2 2h-7a2 2 0 0 1-2-2z" fill="currentColor" />
    </>
  ),
  failed: (
    <>
      <rect x="2" y="2" width="12" height="12" rx="2" fill="currentColor" />
      <path d="M5.4 5.4l5.2 5.2M10.6 5.4l-5.2 5.2" {...cut} />
    </>
  ),
  unknown: (
    <>
      <circle cx="8" cy="8" r="6.9" stroke="currentColor" strokeWidth="1.4" />
      <path d="M6 6.3a2.05 2.05 0 1 1 3 1.8c-.65.35-1 .7-1 1.3" {...cut} stroke="currentColor" strokeWidth={1.5} />
      <circle cx="8" cy="11.7" r="1" fill="currentColor" />
    </>
  ),
  terminating: (
    <>
      <rect {...frame} />
      <path d="M3 8.5 8.5 3M3.5 12.5l9-9M7.5 13 13 7.5" stroke="currentColor" strokeWidth="1.3" />
    </>
  ),
  completed: (
    <>
      <rect {...frame} strokeWidth={1.2} />
      <path d="M5.2 8.3 7.3 10.4 11 5.9" stroke="currentColor" strokeWidth="1.5" />
    </>
  ),
}
