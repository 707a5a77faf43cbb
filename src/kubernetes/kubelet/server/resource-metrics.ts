import { listAt, numberAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { metricText, type Sample } from "../../../core/base/prometheus-text.ts"

/** Labels, and the part of the summary that has their `cpu` and `memory`. */
type Subject = readonly [labels: Sample[0], parts: readonly JsonObject[]]

/** `/metrics/resource`: the figures of `/stats/summary` in the form that metrics-server scrapes. */
export function resourceMetrics(summary: JsonObject): string {
  const pods = listAt(summary, "pods").map((pod) => ({
    labels: { namespace: textAt(pod, "podRef", "namespace"), pod: textAt(pod, "podRef", "name") },
    containers: listAt(pod, "containers").filter((container) => "cpu" in container),
  }))
  const containers = pods.flatMap(({ labels, containers: all }) =>
    all.map((container): Subject => [{ container: textAt(container, "name"), ...labels }, [container]]),
  )
  return (
    usageOf("container", containers) +
    usageOf("node", [[{}, [summary["node"] as JsonObject]]]) +
    usageOf(
      "pod",
      pods.map(({ labels, containers: all }): Subject => [labels, all]),
    )
  )
}

function usageOf(scope: string, subjects: readonly Subject[]): string {
  const samples = (divisor: number, ...path: readonly string[]): readonly Sample[] =>
    subjects.map(([labels, parts]) => [
      labels,
      parts.reduce<number>((sum, part) => sum + numberAt(part, ...path), 0) / divisor,
    ])
  return (
    metricText(
      `${scope}_cpu_usage_seconds_total`,
      "counter",
      `CPU time that the ${scope} has used, in core-seconds`,
      samples(1e9, "cpu", "usageCoreNanoSeconds"),
    ) +
    metricText(
      `${scope}_memory_working_set_bytes`,
      "gauge",
      `The working set of the ${scope}, in bytes`,
      samples(1, "memory", "workingSetBytes"),
    )
  )
}
