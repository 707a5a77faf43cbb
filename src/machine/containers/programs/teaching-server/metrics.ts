import { expositionText } from "../../../../core/base/exposition.ts"
import type { Context } from "../../../../core/sim/types.ts"
import { metricsHeaders, metricsResponse, type WebResponse } from "../../../net/web.ts"
import { filesOf } from "../contract.ts"
import { pathExporter, withResponse, zeroCounts, type Gauge } from "../../../net/path-counts.ts"
import { openConnections } from "./connections.ts"
import { queuedCount, routeOf, type Get, type Service, type Version2 } from "./state.ts"

/** Scripts add metrics by writing `.prom` files here, as for the node exporter's textfile collector. */
const textfileDirectory = "/tmp/metrics"

const initialCounts = zeroCounts([200, 500, 502, 503, 504])

const expositionOf = pathExporter(
  ["http_requests_total", "counter", "Requests answered since the process started, without health checks and scrapes."],
  ["http_request_duration_seconds", "histogram", "The time taken to answer a request."],
)

export function countRequest(service: Service, request: Get, status: number, micros: number): void {
  // Clients choose the path, so unknown ones share their series.
  const path = routeOf(service, request) ?? "other"
  service.counts.set(path, withResponse(service.counts.get(path) ?? initialCounts, status, micros))
}

function gaugesOf(server: Version2, { now }: Context): readonly Gauge[] {
  const { service, work, threads } = server
  const upstreams = Object.values(service.upstreams)
  const slots = upstreams.length * service.settings.poolSize
  const freeSlots = upstreams.reduce((sum, { pool }) => sum + pool.free.size, 0)
  const pool: readonly Gauge[] = [
    ["upstream_pool_size", "The most connections that the pools may hold.", slots],
    ["upstream_pool_in_use", "Connections that have been taken from the pools and not returned.", slots - freeSlots],
  ]
  return [
    ["http_requests_in_flight", "Requests that are being handled.", work.size - (threads?.waiting.size ?? 0)],
    ["http_requests_queued", "Requests that wait for a worker.", queuedCount(server)],
    ["http_open_connections", "Keep-alive connections from clients.", openConnections(service, now)],
    ...(slots > 0 ? pool : []),
  ]
}

export function metricsOf(state: Version2, context: Context, request: Get): WebResponse {
  const { settings, counts } = state.service
  const paths = [...new Set([...settings.paths, ...counts.keys()])]
  const exposition = expositionOf(
    paths.map((path) => [{ path }, counts.get(path) ?? initialCounts]),
    gaugesOf(state, context),
  )
  const files = filesOf(context, state.config)
  const names = files.list(textfileDirectory).filter((name) => name.endsWith(".prom"))
  if (names.length === 0) return metricsResponse(request, exposition)
  const texts = names.map((name) => `${files.read(`${textfileDirectory}/${name}`)?.trimEnd() ?? ""}\n`)
  return { type: "http", status: 200, headers: metricsHeaders, body: expositionText(exposition) + texts.join("") }
}
