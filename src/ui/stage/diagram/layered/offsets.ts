// The third step of a layered layout: where each item stands across its rank, so that lines are short and level.

export interface Slot {
  readonly id: string
  /** With the free room on both its sides. */
  readonly size: number
  /** How hard it pulls towards its neighbours. */
  readonly weight: number
}

/** The slots of one rank in one area, in order, and the stretch that they must stay in. */
export interface Strip {
  readonly slots: readonly Slot[]
  readonly start: number
  readonly end: number
}

export const lengthOf = (slots: readonly Slot[]): number => slots.reduce((sum, { size }) => sum + size, 0)

/**
 * The centres that are nearest to the desired ones without any overlap. Slots that would collide form a run, which moves
 * as one to the mean of their wishes ("pool adjacent violators").
 */
function settle({ slots, start, end }: Strip, desired: (id: string) => number): readonly number[] {
  const packedCentres = slots.map(({ size }, i) => lengthOf(slots.slice(0, i + 1)) - size / 2)
  const runs: { shift: number; weight: number; count: number }[] = []
  for (const [i, { id, weight }] of slots.entries()) {
    let run = { shift: desired(id) - (packedCentres[i] ?? 0), weight, count: 1 }
    for (let last = runs.at(-1); last && last.shift > run.shift; last = runs.at(-1)) {
      runs.pop()
      const total = last.weight + run.weight
      run = {
        shift: (last.shift * last.weight + run.shift * run.weight) / total,
        weight: total,
        count: last.count + run.count,
      }
    }
    runs.push(run)
  }
  const shiftMax = end - lengthOf(slots)
  const shifts = runs.flatMap(({ shift, count }) =>
    Array.from({ length: count }, () => Math.max(start, Math.min(shiftMax, shift))),
  )
  return packedCentres.map((centre, i) => centre + (shifts[i] ?? 0))
}

const sweepCount = 6

/** The centre of each slot. `strips` are in the order of their ranks, and a hop leads from one rank to the next. */
export function centresOf(
  strips: readonly Strip[],
  hops: readonly (readonly [string, string])[],
): ReadonlyMap<string, number> {
  const centres = new Map<string, number>()
  const [before, after] = [new Map<string, string[]>(), new Map<string, string[]>()]
  for (const [from, to] of hops) {
    before.set(to, [...(before.get(to) ?? []), from])
    after.set(from, [...(after.get(from) ?? []), to])
  }
  const sweep = (order: readonly Strip[], neighbours: (id: string) => readonly string[]): void => {
    for (const strip of order) {
      const desired = (id: string): number => {
        const known = neighbours(id).flatMap((each) => centres.get(each) ?? [])
        if (known.length > 0) return known.reduce((sum, each) => sum + each, 0) / known.length
        return centres.get(id) ?? (strip.start + strip.end) / 2
      }
      for (const [i, centre] of settle(strip, desired).entries()) centres.set(strip.slots[i]?.id ?? "", centre)
    }
  }
  const both = (id: string): readonly string[] => [...(before.get(id) ?? []), ...(after.get(id) ?? [])]
  // A lane runs level with the card that it leads to, so that its line bends once.
  const isLane = (id: string): boolean => id.startsWith("lane ")
  sweep(strips, () => [])
  for (let i = 0; i < sweepCount; i++)
    sweep(i % 2 === 0 ? strips : strips.toReversed(), (id) => (isLane(id) ? (after.get(id) ?? []) : both(id)))
  // The ends of chains line up with their only neighbours.
  sweep(strips, (id) => (after.has(id) ? [] : (before.get(id) ?? [])))
  sweep(strips.toReversed(), (id) => (isLane(id) || !before.has(id) ? (after.get(id) ?? []) : []))
  return centres
}
