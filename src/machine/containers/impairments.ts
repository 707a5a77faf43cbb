// What injected faults change for one container: its clock, and the errors and speed of its volumes.
import { deepFreeze } from "../../core/base/freeze.ts"
import type { Context, Disk } from "../../core/sim/types.ts"
import { impairmentsKey } from "./files/disk-layout.ts"

/** `path` limits a fault to the files at or below it. `percent` is the share of accesses that it hits. */
interface VolumeScope {
  readonly path: string | undefined
  readonly percent: number
  readonly writesOnly: boolean
}

export type VolumeImpairment =
  /** `message` is the C library's. */
  | (VolumeScope & { readonly type: "volume error"; readonly message: string })
  | (VolumeScope & { readonly type: "volume latency"; readonly micros: number })

export type Impairment = VolumeImpairment | { readonly type: "clock"; readonly offsetMillis: number }

type Impairments = Readonly<Record<string, Impairment>>

const none: readonly Impairment[] = Object.freeze([])

export function impairmentsOf(disk: Pick<Disk, "read">, container: string): readonly Impairment[] {
  const stored = disk.read(impairmentsKey(container)) as Impairments | undefined
  return stored ? Object.values(stored) : none
}

/** Adds the impairment of that name or, without one, removes it. */
export function setImpairment(disk: Disk, container: string, name: string, impairment?: Impairment): void {
  const key = impairmentsKey(container)
  const { [name]: _before, ...others } = (disk.read(key) ?? {}) as Impairments
  const all = impairment ? { ...others, [name]: impairment } : others
  if (Object.keys(all).length === 0) disk.remove(key)
  else disk.write(key, deepFreeze(all))
}

export const clockOffsetMillis = ({ disk }: Context, container: string): number =>
  impairmentsOf(disk, container).reduce((sum, each) => sum + (each.type === "clock" ? each.offsetMillis : 0), 0)

/** The time that a container's programs read, in microseconds since 1970. */
export const containerClock = (context: Context, container: string): number =>
  context.epochMicros + context.now + clockOffsetMillis(context, container) * 1_000
