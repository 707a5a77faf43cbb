// The Pods that fail requests or are slow, by their own metrics. Kubernetes reports such a Pod as healthy.
import { labelOf } from "../../../core/promql/labels.ts"
import type { RunningPrometheus } from "../../../kubernetes/monitoring/contract.ts"
import type { Fact } from "../../protocol/diagram.ts"
import { statusLabels } from "./queries.ts"

const failedShareMin = 0.05
const slowSeconds = 0.5

/** The last two samples, so that a card follows a change within one scrape. */
const rateOf = (selector: string, by = ""): string => `sum by (namespace, pod${by}) (irate(${selector}[2m]))`

/** By the Pod's key. */
export function podStrain(prometheus: RunningPrometheus): Readonly<Record<string, Fact>> {
  const valuesOf = (query: string): readonly (readonly [string, number])[] => {
    const result = prometheus.query(query)
    const samples = result.ok && result.value.type === "vector" ? result.value.samples : []
    return samples.map(({ labels, value }) => [`pods/${labelOf(labels, "namespace")}/${labelOf(labels, "pod")}`, value])
  }
  const failed = statusLabels.map((label) => rateOf(`http_requests_total{${label}=~"5.."}`)).join(" or ")
  const failing = valuesOf(`(${failed}) / ${rateOf("http_requests_total")} >= ${failedShareMin}`)
  const buckets = rateOf("http_request_duration_seconds_bucket", ", le")
  const slow = valuesOf(`histogram_quantile(0.95, ${buckets}) > ${slowSeconds}`)
  return Object.fromEntries([
    ...slow.map(([key, value]) => [key, { say: "isSlow", about: { seconds: Number(value.toFixed(1)) } }] as const),
    ...failing.map(
      ([key, share]) => [key, { say: "failsRequests", about: { percent: Math.round(100 * share) } }] as const,
    ),
  ])
}
