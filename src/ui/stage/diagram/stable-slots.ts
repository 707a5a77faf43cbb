/** The owner of the slots of Pods that have no node. */
export const unscheduledId = "unscheduled"

/** A slot in the list of its owner, such as a node. */
export interface Position {
  readonly owner: string
  readonly slot: number
}

/** Where an item belongs now; `undefined` if it is no longer drawn. */
export type Move = readonly [key: string, owner: string | undefined]

/**
 * An item takes the first free slot of its owner and keeps it, whatever comes and goes around it. An owner's array is
 * replaced only when one of its slots changes.
 */
export class StableSlots {
  #byOwner: ReadonlyMap<string, readonly (string | undefined)[]> = new Map()
  readonly #positions = new Map<string, Position>()
  /** For each owner, a slot below which none is free. */
  readonly #searchFrom = new Map<string, number>()

  get byOwner(): ReadonlyMap<string, readonly (string | undefined)[]> {
    return this.#byOwner
  }

  positionOf(key: string): Position | undefined {
    return this.#positions.get(key)
  }

  /** How many items have a slot. */
  get size(): number {
    return this.#positions.size
  }

  clear(): void {
    this.#byOwner = new Map()
    this.#positions.clear()
    this.#searchFrom.clear()
  }

  /** Frees slots first, so that a replacement takes the slot of the item that it replaces. Returns whether any changed. */
  move(moves: Iterable<Move>): boolean {
    const changed = new Map<string, (string | undefined)[]>()
    const slotsOf = (owner: string): (string | undefined)[] => {
      const slots = changed.get(owner) ?? [...(this.#byOwner.get(owner) ?? [])]
      changed.set(owner, slots)
      return slots
    }
    const arriving: [string, string][] = []
    for (const [key, owner] of moves) {
      const position = this.#positions.get(key)
      if (position && position.owner === owner) continue
      if (position) {
        slotsOf(position.owner)[position.slot] = undefined
        this.#positions.delete(key)
        this.#searchFrom.set(position.owner, Math.min(this.#searchFrom.get(position.owner) ?? 0, position.slot))
      }
      if (owner !== undefined) arriving.push([key, owner])
    }
    for (const [key, owner] of arriving) {
      const slots = slotsOf(owner)
      let slot = this.#searchFrom.get(owner) ?? 0
      while (slots[slot] !== undefined) slot++
      slots[slot] = key
      this.#searchFrom.set(owner, slot + 1)
      this.#positions.set(key, { owner, slot })
    }
    if (changed.size === 0) return false
    const byOwner = new Map(this.#byOwner)
    for (const [owner, slots] of changed) {
      while (slots.length > 0 && slots.at(-1) === undefined) slots.pop()
      if (slots.length > 0) byOwner.set(owner, slots)
      else byOwner.delete(owner)
    }
    this.#byOwner = byOwner
    return true
  }
}
