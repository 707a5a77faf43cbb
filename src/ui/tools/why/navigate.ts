import type { Micros } from "../../../core/base/time.ts"
import { selectionIdOf } from "../../cluster/engine/selection-id.ts"
import { seek } from "../../cluster/engine/connection.ts"
import { isLive } from "../../platform/is-live.ts"
import { moveSelection } from "../../view-state/settings.ts"
import { visit } from "./cause-visit.ts"

/**
 * Selects the object or machine that a sentence of a "Why?" explanation is about in the diagram, keeping the
 * explanation open.
 */
export function selectSubject(subject: string): void {
  const part = selectionIdOf(subject)
  if (part !== undefined) moveSelection(part)
}

/**
 * Selects a sentence's subject and moves the simulation to its time. In a cluster run by `orrery serve` (`isLive`),
 * which cannot rewind, it only selects the subject.
 */
export function goToCause(at: Micros | undefined, subject: string): void {
  selectSubject(subject)
  if (at === undefined || isLive) return
  visit(at)
  seek(at)
}
