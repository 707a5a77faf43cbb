import type { IMetricSpec } from "kubernetes-models/autoscaling/v2"
import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { fromObject, selectorText, type SelectorObject } from "../../../core/api/selectors.ts"
import { queryText } from "../../../core/api/path.ts"
import { isFailure } from "../../../core/api/status.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import type { Json } from "../../../core/base/json.ts"
import type { Reply } from "../runtime/contract.ts"

/** The metrics API request for one metric, and the error to report if that API is not served. */
export interface MetricRequest {
  readonly path: string
  readonly unserved: string
}

const notFound = (what: string): string => `the server could not find the requested resource (get ${what})`
const textOf = (selector: SelectorObject = {}): string => {
  const read = fromObject(selector)
  return read.ok ? selectorText(read.value) : ""
}

/**
 * The request for a metric; undefined for an unknown metric type. Upstream: the clients in
 * pkg/controller/podautoscaler/metrics.
 */
export function metricRequestOf(
  { type, pods, object, external }: IMetricSpec,
  namespace: string,
  labelSelector: string,
): MetricRequest | undefined {
  const custom = (what: string, metric: string, query: Record<string, string>): MetricRequest => ({
    path: `/apis/custom.metrics.k8s.io/v1beta2/namespaces/${namespace}/${what}/${encodeURIComponent(metric)}${queryText(query)}`,
    unserved: "no custom metrics API (custom.metrics.k8s.io) registered",
  })
  switch (type) {
    case "Resource":
    case "ContainerResource":
      return {
        path: `/apis/metrics.k8s.io/v1beta1/namespaces/${namespace}/pods${queryText({ labelSelector })}`,
        unserved: notFound("pods.metrics.k8s.io"),
      }
    case "Pods":
      return (
        pods && custom("pods/*", pods.metric.name, { labelSelector, metricLabelSelector: textOf(pods.metric.selector) })
      )
    case "Object":
      return (
        object &&
        custom(objectPathOf(object.describedObject), object.metric.name, {
          metricLabelSelector: textOf(object.metric.selector),
        })
      )
    case "External":
      return (
        external && {
          path: `/apis/external.metrics.k8s.io/v1beta1/namespaces/${namespace}/${encodeURIComponent(external.metric.name)}${queryText({ labelSelector: textOf(external.metric.selector) })}`,
          unserved: notFound(`${external.metric.name}.external.metrics.k8s.io`),
        }
      )
    default:
      return undefined
  }
}

function objectPathOf({ apiVersion = "", kind, name }: NonNullable<IMetricSpec["object"]>["describedObject"]): string {
  const { plural, group } = builtinRegistry.byKind(apiVersion, kind) ?? { plural: kind.toLowerCase(), group: "" }
  return `${group ? `${plural}.${group}` : plural}/${encodeURIComponent(name)}`
}

/** The body of a response, or the error that upstream's client would return. */
export function parseResponse({ status, body }: Reply, unserved: string): Result<Json> {
  if (isFailure(body)) return refusal(body.message ?? "")
  if (status === 404) return refusal(unserved)
  return status === 200 ? success(body) : refusal("the server is currently unable to handle the request")
}
