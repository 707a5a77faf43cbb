import { seconds, type Micros } from "../../../core/base/time.ts"
import type { Host } from "../../../core/sim/host.ts"
import { cgroupsOf } from "./cgroups.ts"
import { hasRunQueue } from "./cpu.ts"
import { bandwidthOf } from "./quota.ts"

/** A container counts as throttled for this long after it last had to wait, so that the result does not flicker. */
const countsFor = seconds(10)

/** The containers on a machine that their CPU limit holds back, each with its Pod's UID. For observers only. */
export function throttledContainers(
  { disk }: Host,
  now: Micros,
): readonly { readonly uid: string; readonly name: string }[] {
  const files = {
    read: (key: string) => disk.view.get(key),
    entries: (from: string, below: string) => disk.view.entries(from, below),
  }
  return (hasRunQueue(files) ? cgroupsOf(files) : []).flatMap(({ container, uid, name }) => {
    const { throttledUntil } = bandwidthOf(files, container, now)
    return throttledUntil > 0 && throttledUntil + countsFor > now
      ? [{ uid, name: name.slice(name.indexOf("/") + 1) }]
      : []
  })
}
