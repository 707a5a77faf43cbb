// A container's usage counters. They change only when usage does, and cAdvisor's samples are derived from them.
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { usageKey } from "../files/disk-layout.ts"
import type { Reader } from "./cgroups.ts"

/** How often the kubelet samples usage. */
export const samplePeriod = seconds(15)

export const lastSampleAt = (now: Micros): Micros => (now - (now % samplePeriod)) as Micros

/** CPU time at a sample and at the one before it, and memory beyond the program's resting usage. */
export interface Sample {
  readonly micros: number
  readonly microsBefore: number
  readonly bytes: number
}

export interface Counters {
  /** The time at which the other values were recorded. */
  readonly at: Micros
  readonly micros: number
  readonly bytes: number
  /** How fast they grow from then on. */
  readonly cpuMilli: number
  readonly bytesPerSecond: number
  /** The last sample before `at`. */
  readonly sample: Sample
}

const unused: Counters = Object.freeze({
  at: 0 as Micros,
  micros: 0,
  bytes: 0,
  cpuMilli: 0,
  bytesPerSecond: 0,
  sample: Object.freeze({ micros: 0, microsBefore: 0, bytes: 0 }),
})

const stored = (disk: Reader, container: string): Counters =>
  (disk.read(usageKey(container)) as Counters | undefined) ?? unused

const microsAt = ({ micros, cpuMilli, at }: Counters, time: number): number =>
  micros + Math.round((cpuMilli * (time - at)) / 1_000)

const bytesAt = ({ bytes, bytesPerSecond, at }: Counters, time: number): number =>
  bytes + Math.floor((bytesPerSecond * (time - at)) / seconds(1))

function sampleOf(counters: Counters, now: Micros): Sample {
  const last = lastSampleAt(now)
  if (last <= counters.at) return counters.sample
  const before = last - samplePeriod
  const microsBefore = before <= counters.at ? counters.sample.micros : microsAt(counters, before)
  return Object.freeze({ micros: microsAt(counters, last), microsBefore, bytes: bytesAt(counters, last) })
}

export const lastSample = (disk: Reader, container: string, now: Micros): Sample =>
  sampleOf(stored(disk, container), now)

export const cpuMicrosOf = (disk: Reader, container: string, now: Micros): number =>
  microsAt(stored(disk, container), now)

export const countedBytes = (disk: Reader, container: string): number => stored(disk, container).bytes

/** Brings the counters up to now, adds CPU time and sets other values. */
export function count(
  { disk, now }: Pick<Context, "disk" | "now">,
  container: string,
  moreMicros: number,
  changes?: Partial<Pick<Counters, "bytes" | "bytesPerSecond" | "cpuMilli">>,
): void {
  const before = stored(disk, container)
  const after: Counters = {
    at: now,
    micros: microsAt(before, now) + moreMicros,
    bytes: changes?.bytes ?? bytesAt(before, now),
    cpuMilli: changes?.cpuMilli ?? before.cpuMilli,
    bytesPerSecond: changes?.bytesPerSecond ?? before.bytesPerSecond,
    sample: sampleOf(before, now),
  }
  disk.write(usageKey(container), Object.freeze(after))
}
