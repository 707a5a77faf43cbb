import { exponential, naturalLog } from "../../../core/base/logarithm.ts"
import type { Context } from "../../../core/sim/types.ts"
import { cgroupOf } from "./cgroups.ts"
import { cpuMicrosOf } from "./counters.ts"
import { bandwidthOf, quotaOf, quotaPeriod } from "./quota.ts"
import { memoryOf } from "./memory.ts"

const [sharesPerCpu, sharesMin, sharesMax] = [1_024, 2, 262_144]

/** The kubelet turns a request into shares. runc maps those to 1 to 10,000, so that one CPU has the default of 100. */
function cpuWeightOf(requestMilli: number): number {
  const shares = Math.min(sharesMax, Math.max(sharesMin, Math.floor((requestMilli * sharesPerCpu) / 1_000)))
  const log = naturalLog(shares) / Math.LN2
  const weight = exponential(Math.LN10 * ((log * log + 125 * log) / 612 - 7 / 34))
  // A rounding error must not turn 100 into 101.
  return Math.ceil(weight - 1e-9)
}

/** The files that a container can read about its own control group. */
export function cgroupFiles({ disk, now }: Context, container: string): Readonly<Record<string, string>> {
  const group = cgroupOf(disk, container)
  if (!group) return {}
  const { cpuRequestMilli, cpuLimitMilli, memoryLimitBytes, oomScoreAdjust } = group.settings
  const { periods = 0, throttledPeriods, throttledMicros } = bandwidthOf(disk, container, now)
  const usage = cpuMicrosOf(disk, container, now)
  return {
    "/proc/1/oom_score_adj": `${oomScoreAdjust}\n`,
    "/proc/self/oom_score_adj": `${oomScoreAdjust}\n`,
    "/sys/fs/cgroup/cpu.max": `${cpuLimitMilli === undefined ? "max" : quotaOf(cpuLimitMilli)} ${quotaPeriod}\n`,
    "/sys/fs/cgroup/cpu.stat": `usage_usec ${usage}\nnr_periods ${periods}\nnr_throttled ${throttledPeriods}\nthrottled_usec ${throttledMicros}\n`,
    "/sys/fs/cgroup/cpu.weight": `${cpuWeightOf(cpuRequestMilli)}\n`,
    "/sys/fs/cgroup/memory.current": `${memoryOf(group, now)}\n`,
    "/sys/fs/cgroup/memory.max": `${memoryLimitBytes ?? "max"}\n`,
  }
}
