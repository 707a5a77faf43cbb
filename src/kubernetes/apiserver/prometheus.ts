import type { RequestInfo } from "../../core/api/path.ts"
import { first } from "../../core/api/path.ts"
import { metricText, type Sample } from "../../core/base/prometheus-text.ts"
import type { Table } from "../../core/base/table.ts"
import type { Resources } from "./resources.ts"
import type { ApiServerState } from "./state.ts"

// `/metrics`: the API server's own counters, in the Prometheus text format.

/** Clients choose the paths, so the number of series is bounded. */
const seriesMax = 2_000

const verbLabels: Readonly<Record<string, string>> = { create: "POST", update: "PUT", deletecollection: "DELETE" }

/** Counts a response to a request for a resource. */
export function countRequest(counts: Table<string, number>, info: RequestInfo, code: number): void {
  if (!info.isResourceRequest) return
  const scope =
    info.name !== "" || info.verb === "create" ? "resource" : info.namespace !== "" ? "namespace" : "cluster"
  const dryRun = first(info.query, "dryRun") === "All" ? "All" : ""
  const key = [info.resource, info.verb, code, info.subresource, info.apiGroup, info.apiVersion, scope, dryRun].join(
    "/",
  )
  const count = counts.get(key)
  if (count !== undefined || counts.size < seriesMax) counts.set(key, (count ?? 0) + 1)
}

function requestSample(key: string, count: number): Sample {
  const [resource = "", verb = "", code = "", subresource = "", group = "", version = "", scope = "", dryRun = ""] =
    key.split("/")
  const shownVerb = verbLabels[verb] ?? verb.toUpperCase()
  return [
    { code, component: "apiserver", dry_run: dryRun, group, resource, scope, subresource, verb: shownVerb, version },
    count,
  ]
}

export function metricsText({ audit, caches, inFlight }: ApiServerState, resources: Resources): string {
  const stored = Object.entries(caches).flatMap(([prefix, { objects }]): Sample[] => {
    const name = resources.under(prefix)[0]?.name
    return name ? [[{ group: name.group, resource: name.resource }, objects.size]] : []
  })
  return [
    "# Only these metrics are simulated. A real API server has several hundred.\n",
    metricText("apiserver_current_inflight_requests", "gauge", "Requests in progress, by kind.", [
      [{ request_kind: "mutating" }, inFlight.writing],
      [{ request_kind: "readOnly" }, inFlight.reading],
    ]),
    metricText(
      "apiserver_request_total",
      "counter",
      "Requests for resources since this API server started.",
      audit.counts.keys().map((key) => requestSample(key, audit.counts.get(key) ?? 0)),
    ),
    metricText("apiserver_resource_objects", "gauge", "Stored objects, by resource.", stored),
  ].join("")
}
