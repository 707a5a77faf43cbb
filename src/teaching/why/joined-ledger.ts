import { isDuring, type Period } from "../../core/sim/period.ts"
import { nothing, type EventId } from "../../core/sim/types.ts"
import type { Change, Ledger } from "./ledger.ts"

/** A ledger, of which only one period counts. */
export interface LedgerPart extends Period {
  readonly ledger: Ledger
}

/** Reads the ledgers of consecutive periods as if one ledger had recorded them all. */
export class JoinedLedger {
  readonly #parts: readonly LedgerPart[]

  /** `parts` starts with the newest. */
  constructor(parts: readonly LedgerPart[]) {
    this.#parts = parts
  }

  byRevision(revision: number): Change | undefined {
    return this.#collect((ledger) => [ledger.byRevision(revision) ?? []].flat())[0]
  }

  byEvents(events: readonly EventId[]): readonly Change[] {
    const revisions = this.#parts.flatMap(({ ledger }) => events.flatMap((event) => ledger.revisionsOf(event)))
    const changes = this.#collect((ledger) => revisions.flatMap((revision) => ledger.byRevision(revision) ?? []))
    // Another branch, or a restored etcd, uses the same revisions for other changes.
    return changes.filter(({ event }) => events.includes(event))
  }

  byKey(key: string): readonly Change[] {
    return this.#collect((ledger) => ledger.byKey(key))
  }

  /** The selected changes of each period that no later restore of etcd has undone, oldest first. */
  #collect(select: (ledger: Ledger) => readonly Change[]): readonly Change[] {
    const changes = new Map<number, Change>()
    let revisionMax = Infinity
    for (const [index, part] of this.#parts.entries()) {
      for (const change of select(part.ledger))
        if (isDuring(change.at, part) && change.revision <= revisionMax)
          changes.set(change.revision, this.#withRequest(change, index))
      for (const { at, revision } of part.ledger.restores)
        if (isDuring(at, part)) revisionMax = Math.min(revisionMax, revision)
    }
    return [...changes.values()].toSorted((a, b) => a.revision - b.revision)
  }

  /** A change's request is known once it has been answered, which may be in a later period, or not yet. */
  #withRequest(change: Change, partIndex: number): Change {
    for (const part of this.#parts.slice(0, partIndex + 1)) {
      const written = part.ledger.requestOf(change.revision)
      if (written && isDuring(written.answeredAt, part)) return { ...change, ...written }
    }
    return { ...change, event: nothing, user: "", answeredAt: undefined }
  }
}
