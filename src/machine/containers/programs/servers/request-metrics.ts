import type { Exposition, MetricFamily } from "../../../../core/base/exposition.ts"
import { deepFreeze } from "../../../../core/base/freeze.ts"
import { derived, memoised } from "../../../../core/base/memo.ts"
import { noRequests, requestLabels, requestValues, type RequestCounts } from "../../../net/request-counts.ts"

const names = {
  counter: "http_requests_total",
  histogram: "http_request_duration_seconds",
  counterLabels: ["method", "code"],
}

const families: readonly MetricFamily[] = [
  [names.counter, "counter", "Requests answered since the process started, without health checks and scrapes."],
  [names.histogram, "histogram", "The time taken to answer a request."],
]

/** These series exist from the start, so that `rate` sees their first increase. */
export const initialCounts: RequestCounts = deepFreeze({ ...noRequests, totals: { "GET 200": 0, "GET 500": 0 } })

const labelsFor = memoised((keys) => requestLabels(names, keys.split(",")))

export const requestMetrics = derived((counts: RequestCounts): Exposition =>
  deepFreeze({ families, labels: labelsFor(Object.keys(counts.totals).join()), values: requestValues(counts) }),
)
