import type { Micros } from "../../base/time.ts"
import { partOf } from "../dock/event-lines.tsx"
import { seek } from "../engine/connection.ts"
import { isLive } from "../state/is-live.ts"
import { settings } from "../state/settings.ts"

/** Selects a sentence's subject in the diagram, keeping the explanation open. */
export function point(subject: string): void {
  const part = partOf(subject)
  if (part !== undefined) settings.setState({ selection: part })
}

/** Seeks to a sentence's time and selects its subject. */
export function go(at: Micros | undefined, subject: string): void {
  point(subject)
  if (at !== undefined && !isLive) seek(at)
}
