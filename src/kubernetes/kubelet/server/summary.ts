import { formatTime, instantAt, type Instant } from "../../../core/base/instant.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { milliValue, wholeValue } from "../../../core/base/quantity.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"
import { cgroupOf, nodeResourcesOf, sumOf, threadsOf } from "../../../machine/containers/resources/cgroups.ts"
import { lastSample, lastSampleAt, samplePeriod } from "../../../machine/containers/resources/counters.ts"
import { restingUsage, systemUsage } from "../../../machine/containers/resources/resting.ts"
import { podsIn, type RuntimeContainer } from "../../../machine/containers/runtime/records.ts"

const nanosPerMilli = 1_000_000

interface Usage {
  /**
   * `nanos` is the CPU usage in nanocores over the last sample period. `coreNanos` is the total CPU time since the
   * start, in core-nanoseconds.
   */
  readonly nanos: number
  readonly coreNanos: number
  readonly bytes: number
  readonly isBusy?: boolean
}

/**
 * The parts of `/stats/summary` that clients read: node and container usage at the kubelet's last sample. No sampling
 * is simulated; the figures are derived from the work that containers have done. Upstream: pkg/kubelet/server/stats.
 */
export function summaryOf({ config }: KubeletState, context: Context): JsonObject {
  const at = lastSampleAt(context.now)
  const timeOf = (time: Micros): string => formatTime(instantAt(context.epochMicros as Instant, time))
  const statsOf = ({ nanos, coreNanos, bytes }: Usage): JsonObject => ({
    cpu: { time: timeOf(at), usageNanoCores: nanos, usageCoreNanoSeconds: coreNanos },
    memory: { time: timeOf(at), usageBytes: bytes, workingSetBytes: bytes },
  })
  const found = podsIn(context.disk).flatMap(([uid, { sandboxes, containers }]) => {
    const running = containers.filter(({ state, startedAt }) => state === "running" && startedAt !== undefined)
    return sandboxes[0] && running.length > 0
      ? [
          {
            podRef: { name: sandboxes[0].name, namespace: sandboxes[0].namespace, uid },
            containers: running.map((container) => ({ container, used: usedBy(context, container, at) })),
          },
        ]
      : []
  })
  const all = found.flatMap(({ containers }) => containers.flatMap(({ used }) => used ?? []))
  const sum = (of: (used: Usage) => number): number => all.reduce((total, used) => total + of(used), 0)
  const fit = fitToNode(all, milliValue(config.size.cpu) * nanosPerMilli)
  const nodeUsage: Usage = {
    // Usage cannot exceed the node's capacity.
    nanos: Math.min(
      milliValue(config.size.cpu) * nanosPerMilli,
      sum(({ nanos }) => nanos) + systemUsage.milli * nanosPerMilli,
    ),
    coreNanos: sum(({ coreNanos }) => coreNanos) + systemUsage.milli * at,
    bytes: Math.min(wholeValue(config.size.memory), sum(({ bytes }) => bytes) + systemUsage.bytes),
  }
  return {
    node: { nodeName: context.hostName, ...statsOf(nodeUsage) },
    pods: found.map(({ podRef, containers }) => ({
      podRef,
      containers: containers.map(({ container, used }) => ({
        name: container.name,
        startTime: timeOf(container.startedAt ?? at),
        ...(used ? statsOf(fit(used)) : {}),
      })),
    })),
  }
}

/** A container's usage at the sample taken at time `at`. Undefined unless the container started before that sample. */
export function usedBy(
  context: { readonly disk: Pick<Context["disk"], "read">; readonly now: Micros },
  { id, image, startedAt = 0 as Micros }: RuntimeContainer,
  at: Micros,
): Usage | undefined {
  const since = Math.max(startedAt, at - samplePeriod)
  if (since >= at) return undefined
  const resting = restingUsage(image)
  const group = cgroupOf(context.disk, id)
  const { micros, microsBefore, bytes } = lastSample(context.disk, id, context.now)
  const nanos = Math.round(((micros - microsBefore) * 1e9) / (at - since)) + resting.milli * nanosPerMilli
  const milliMax = group?.settings.cpuLimitMilli ?? nodeResourcesOf(context.disk)?.cpuMilli ?? Infinity
  return {
    // Cap the usage at the container's CPU limit. Work is counted when it ends, so one period can include work that was
    // mostly done in an earlier one.
    nanos: Math.min(nanos, milliMax * nanosPerMilli),
    coreNanos: micros * 1_000 + resting.milli * (at - startedAt),
    bytes: (group?.restingBytes ?? resting.bytes) + bytes,
    isBusy: group !== undefined && threadsOf(group) > 0,
  }
}

/**
 * Returns a function that scales down the CPU usage of busy-looping containers to what the other containers leave free.
 * This is needed because their threads are counted as if they had the whole node.
 */
function fitToNode(all: readonly Usage[], cpuNanos: number): (used: Usage) => Usage {
  const busy = sumOf(all, ({ nanos, isBusy }) => (isBusy ? nanos : 0))
  const left = Math.max(0, cpuNanos - (sumOf(all, ({ nanos }) => nanos) - busy))
  return (used) => (used.isBusy && busy > left ? { ...used, nanos: Math.round((used.nanos * left) / busy) } : used)
}
