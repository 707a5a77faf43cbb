// `/metrics/cadvisor`. The real one also has series for pause containers and for the node's control groups.
import { seriesLabels, type Exposition, type MetricFamily } from "../../../core/base/exposition.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { groupBy } from "../../../core/base/group.ts"
import { derived } from "../../../core/base/memo.ts"
import { milliValue, wholeValue } from "../../../core/base/quantity.ts"
import { seconds } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { nodeDisk } from "../../../machine/containers/files/mount-table.ts"
import { cgroupOf, nodeResourcesOf, sumOf } from "../../../machine/containers/resources/cgroups.ts"
import { cpuMicrosOf } from "../../../machine/containers/resources/counters.ts"
import { bandwidthOf, quotaPeriod } from "../../../machine/containers/resources/quota.ts"
import { memoryOf } from "../../../machine/containers/resources/memory.ts"
import { restingUsage } from "../../../machine/containers/resources/resting.ts"
import { nodeStorageOf } from "../../../machine/containers/resources/storage.ts"
import { podsIn, type RuntimePod } from "../../../machine/containers/runtime/records.ts"
import type { KubeletState } from "../kubelet-state.ts"

const machineFamilies: readonly MetricFamily[] = [
  ["machine_cpu_cores", "gauge", "The machine's logical CPU cores."],
  ["machine_memory_bytes", "gauge", "The machine's memory."],
]
const usageFamilies: readonly MetricFamily[] = [
  ["container_cpu_usage_seconds_total", "counter", "CPU time that the container has used."],
  ["container_memory_working_set_bytes", "gauge", "Memory that the container uses and the kernel cannot reclaim."],
]
const throttlingFamilies: readonly MetricFamily[] = [
  ["container_cpu_cfs_periods_total", "counter", "Periods of 100 ms in which a container with a CPU limit had work."],
  ["container_cpu_cfs_throttled_periods_total", "counter", "Periods of 100 ms in which it reached its CPU limit."],
  ["container_cpu_cfs_throttled_seconds_total", "counter", "Time that it has waited because of its CPU limit."],
]
const diskFamilies: readonly MetricFamily[] = [
  ["container_fs_usage_bytes", "gauge", "The used space of the node's file system."],
  ["container_fs_limit_bytes", "gauge", "The size of the node's file system."],
]
const families = [...usageFamilies, ...throttlingFamilies, ...diskFamilies, ...machineFamilies]

/** An idle program wakes up about this often, which counts as a period with work. */
const wakeUpInterval = seconds(10)

const containersIn = derived(({ sandboxes, containers }: RuntimePod) => {
  const { name: pod = "", namespace = "" } = sandboxes[0] ?? {}
  return containers.map(({ id, name, image, state, startedAt, finishedAt }) => {
    const labels = { container: name, image, name: id.replace(/^.*\/\//, ""), namespace, pod }
    const isRunning = state === "running"
    const seriesOf = (all: readonly MetricFamily[]) =>
      isRunning ? all.map(([metric]) => seriesLabels(metric, labels)) : []
    return {
      id,
      isRunning,
      startedAt,
      finishedAt,
      resting: restingUsage(image),
      usage: seriesOf(usageFamilies),
      throttling: seriesOf(throttlingFamilies),
    }
  })
})

/**
 * The series of a Pod's own control group, which have no `container`. Their CPU time falls when the kubelet removes an
 * exited container. They then get another `id`, because `rate` would take the fall for a restart from zero.
 */
const totalsOf = derived(({ sandboxes, containers }: RuntimePod) => {
  const { name: pod = "", namespace = "" } = sandboxes[0] ?? {}
  const restarts = sumOf([...groupBy(containers, ({ name }) => name).values()], (runs) =>
    Math.min(...runs.map(({ restartCount }) => restartCount)),
  )
  const id = `/kubepods/${namespace}_${pod}${restarts > 0 ? `_${restarts}` : ""}`
  return usageFamilies.map(([metric]) => seriesLabels(metric, { id, namespace, pod }))
})

export function cadvisorMetrics({ config: { size } }: KubeletState, { disk, now }: Context): Exposition {
  const labels = machineFamilies.map(([name]) => seriesLabels(name))
  const values = [milliValue(size.cpu) / 1_000, wholeValue(size.memory)]
  const node = nodeResourcesOf(disk)
  if (node) {
    labels.push(...diskFamilies.map(([name]) => seriesLabels(name, { device: nodeDisk, id: "/" })))
    values.push(Math.min(node.diskBytes, nodeStorageOf(disk, node)), node.diskBytes)
  }
  for (const [, pod] of podsIn(disk)) {
    const containers = containersIn(pod)
    if (!containers.some(({ isRunning }) => isRunning)) continue
    let [podMicros, podBytes] = [0, 0]
    for (const { id, isRunning, startedAt = now, finishedAt = now, resting, usage, throttling } of containers) {
      const age = Math.max(0, finishedAt - startedAt)
      const group = cgroupOf(disk, id)
      const limitMilli = group?.settings.cpuLimitMilli
      // A period whose quota was used up leaves nothing for the resting usage.
      const fullPeriods = limitMilli === undefined ? 0 : bandwidthOf(disk, id, now).throttledPeriods
      const restingAge = Math.max(0, age - fullPeriods * quotaPeriod)
      const restingMilli = Math.min(resting.milli, limitMilli ?? Infinity)
      const cpuMicros = cpuMicrosOf(disk, id, now) + Math.round((restingMilli * restingAge) / 1_000)
      podMicros += cpuMicros
      if (!isRunning) continue
      const bytes = group ? memoryOf(group, now) : resting.bytes
      podBytes += bytes
      labels.push(...usage)
      values.push(cpuMicros / 1e6, bytes)
      if (limitMilli === undefined) continue
      const { periods = 0, throttledPeriods, throttledMicros } = bandwidthOf(disk, id, now)
      labels.push(...throttling)
      values.push(periods + Math.ceil(age / wakeUpInterval), throttledPeriods, throttledMicros / 1e6)
    }
    labels.push(...totalsOf(pod))
    values.push(podMicros / 1e6, podBytes)
  }
  return deepFreeze({ families, labels, values })
}
