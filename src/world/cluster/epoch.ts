import { seconds } from "../../core/base/time.ts"

/** The start of a cluster's clock, both in the page and headless: 2026-01-01T12:00:00Z, in microseconds since 1970. */
export const epochMicros = 1_767_268_800_000_000

/** How long a cluster has already run when the user first sees it. */
export const headStart = seconds(60)
