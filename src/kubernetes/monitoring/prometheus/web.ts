// Prometheus' HTTP server.
import { parseQuery } from "../../../core/api/path.ts"
import type { Context } from "../../../core/sim/types.ts"
import { http, splitTarget, type IncomingHttp } from "../../../machine/containers/programs/servers/handler.ts"
import { metricsResponse, type WebResponse } from "../../../machine/net/web.ts"
import { notFound } from "../serve.ts"
import { serveApi } from "./api.ts"
import { ownMetrics } from "./own-metrics.ts"
import { reload } from "./reload.ts"
import { clockMs, type PrometheusState } from "./state.ts"

const interfacePaths = /^\/(|graph|query|alerts|targets|rules|config|flags|status|tsdb-status|service-discovery)$/

const homePage = `<!doctype html>
<html lang="en">
<title>Prometheus</title>
<body style="font: 16px/1.5 system-ui, sans-serif; max-width: 36em; margin: 2em auto; padding: 0 1em">
<h1>Prometheus is running</h1>
<p>Its web interface is not simulated. Open Orrery's <b>Metrics</b> view for graphs, queries, targets and alerts.</p>
<p>The HTTP API works:</p>
<ul>
<li><a href="api/v1/query?query=up">/api/v1/query?query=up</a></li>
<li><a href="api/v1/targets?state=active">/api/v1/targets?state=active</a></li>
<li><a href="api/v1/rules">/api/v1/rules</a></li>
<li><a href="api/v1/alerts">/api/v1/alerts</a></li>
</ul>
</body>
</html>
`

function serveReload(state: PrometheusState, context: Context, { method }: IncomingHttp): WebResponse {
  if (method !== "POST" && method !== "PUT") return http(405, "Only POST or PUT requests allowed")
  if (!state.options.hasLifecycleApi) return http(403, "Lifecycle API is not enabled.")
  context.changed()
  const error = reload(state, context)
  return error ? http(500, `failed to reload config: ${error}\n`) : http(200, "")
}

export function route(state: PrometheusState, context: Context, request: IncomingHttp): WebResponse {
  const { routePrefix } = state.options
  const [fullPath, query] = splitTarget(request.path)
  if (!fullPath.startsWith(`${routePrefix}/`))
    return fullPath === "/" || fullPath === routePrefix ? http(302, "", { location: `${routePrefix}/` }) : notFound
  const path = fullPath.slice(routePrefix.length)
  if (path === "/metrics") return metricsResponse(request, ownMetrics(state))
  if (path === "/-/healthy") return http(200, "Prometheus Server is Healthy.\n")
  if (path === "/-/ready") return http(200, "Prometheus Server is Ready.\n")
  if (path === "/-/reload") return serveReload(state, context, request)
  if (path.startsWith("/api/v1/")) {
    const parameters = { ...parseQuery(query), ...parseQuery(request.body ?? "") }
    return serveApi(path.slice("/api/v1/".length), { state, parameters, nowMs: clockMs(context) })
  }
  if (interfacePaths.test(path)) return http(200, homePage, { "content-type": "text/html; charset=utf-8" })
  return /^\/(federate|consoles|debug|-\/quit)\b/.test(path)
    ? http(501, `Orrery: ${path} is not simulated\n`)
    : notFound
}
