// Alertmanager receives alerts from Prometheus, groups them, and notifies receivers.
import { metricText } from "../../../core/base/prometheus-text.ts"
import { refusal } from "../../../core/base/result.ts"
import { Table } from "../../../core/base/table.ts"
import type { Context, Program } from "../../../core/sim/types.ts"
import {
  exitWith,
  fileOf,
  filesOf,
  isProcessRequest,
  writeOutput,
  type ProcessConfig,
} from "../../../machine/containers/programs/contract.ts"
import { onProcessEvent } from "../../../machine/containers/programs/exec.ts"
import { noContainerProcesses } from "../../../machine/containers/programs/process-table.ts"
import { http, loopback, splitTarget, type IncomingHttp } from "../../../machine/containers/programs/servers/handler.ts"
import type { WebResponse } from "../../../machine/net/web.ts"
import { onCallEvent } from "../calls.ts"
import { log } from "../log.ts"
import { clockMs } from "../prometheus/state.ts"
import { listenOn, notFound, serve } from "../serve.ts"
import { serveApi } from "./api.ts"
import { readConfiguration } from "./configuration.ts"
import { loadData, maintain } from "./data-files.ts"
import { regroup } from "./groups.ts"
import { deliver, flush, onResponse } from "./notify.ts"
import { readOptions } from "./options.ts"
import { overviewOf } from "./overview.ts"
import { afterMs, version, type AlertmanagerState } from "./state.ts"

const maintenanceIntervalMs = 15 * 60_000

export const alertmanager: Program<AlertmanagerState, ProcessConfig> = {
  name: "alertmanager",
  graceful: true,
  start(context, config) {
    const state: AlertmanagerState = {
      config,
      processes: noContainerProcesses(),
      calls: new Table(),
      options: readOptions(config),
      startedAtMs: clockMs(context),
      configuration: undefined,
      hasReloadFailed: false,
      alerts: new Table(),
      groups: new Table(),
      silences: new Table(),
      lastSent: new Table(),
      notifications: new Table(),
      nextDelivery: 0,
    }
    startUp(state, context)
    return state
  },
  handle(state, body, context) {
    if (isProcessRequest(body)) serve(state, context, body, (request) => route(state, context, request), state.options)
    else if (body.type === "alertmanager/flush") flush(state, context, body.group)
    else if (body.type === "alertmanager/retry") deliver(state, context, body.delivery)
    else if (body.type === "signal/hup") reload(state, context)
    else if (body.type === "alertmanager/maintain") {
      maintain(state, context)
      scheduleMaintenance(context)
    } else if (body.type === "signal/term") {
      log(context, state.config, "INFO", "Received SIGTERM, exiting gracefully...")
      maintain(state, context)
      exitWith(context, state.config, 0)
    } else {
      const call = onCallEvent(state, context, body)
      if (!call) onProcessEvent(state.processes, context, state.config, body)
      else if (call !== "pending") onResponse(state, context, call)
    }
  },
}

function startUp(state: AlertmanagerState, context: Context): void {
  const { config, options } = state
  writeOutput(context, config, options.notice)
  log(context, config, "INFO", "Starting Alertmanager", { version })
  const err = loadData(state, context)
  if (err) log(context, config, "ERROR", "Unable to load the data directory", { path: options.dataDirectory, err })
  if (options.port === 0) log(context, config, "ERROR", "Listen error", { err: "missing port in address" })
  if (err || options.port === 0 || reload(state, context) !== undefined) return exitWith(context, config, 1)
  if (!listenOn(context, config, options.port)) return
  log(context, config, "INFO", "Listening on", {
    address: `${options.isLoopbackOnly ? loopback : "[::]"}:${options.port}`,
  })
  scheduleMaintenance(context)
}

const scheduleMaintenance = (context: Context): void =>
  context.backgroundTimer("maintain", afterMs(context, maintenanceIntervalMs), { type: "alertmanager/maintain" })

/** If the file is invalid, returns the error and keeps the current configuration. */
function reload(state: AlertmanagerState, context: Context): string | undefined {
  const { config } = state
  const file = state.options.configFile
  const text = fileOf(context, config, file)
  const unreadable =
    filesOf(context, config).size(file) === undefined ? "no such file or directory" : "permission denied"
  const loaded = text === undefined ? refusal(`open ${file}: ${unreadable}`) : readConfiguration(text)
  const fields = { component: "configuration", file }
  state.hasReloadFailed = !loaded.ok
  if (!loaded.ok) {
    log(context, config, "ERROR", "Loading configuration file failed", { ...fields, err: loaded.error })
    return loaded.error
  }
  for (const name of loaded.value.ignored)
    writeOutput(context, config, `Orrery: ${name} is not simulated, and is ignored\n`)
  log(context, config, "INFO", "Completed loading of configuration file", fields)
  state.configuration = loaded.value
  regroup(state, context)
  return undefined
}

function route(state: AlertmanagerState, context: Context, request: IncomingHttp): WebResponse {
  const { routePrefix } = state.options
  if (!request.path.startsWith(routePrefix)) return notFound
  const [path] = splitTarget(request.path.slice(routePrefix.length))
  if (path.startsWith("/api/v2/")) return serveApi(state, context, path.slice("/api/v2".length), request)
  if (path.startsWith("/api/v1/")) return http(410, "API v1 was removed in Alertmanager 0.27. Use /api/v2.\n")
  if (path === "/-/healthy" || path === "/-/ready") return http(200, "OK")
  if (path === "/metrics") return http(200, ownMetrics(state, context), { "content-type": "text/plain; version=0.0.4" })
  if (path === "/" || path === "") {
    return http(
      200,
      "Orrery: Alertmanager's web interface is not simulated. Use the Metrics view, amtool or /api/v2/alerts.\n",
    )
  }
  if (path !== "/-/reload") return notFound
  if (request.method !== "POST") return http(405, "Method Not Allowed\n")
  context.changed()
  const error = reload(state, context)
  return error === undefined ? http(200, "") : http(500, `failed to reload config: ${error}\n`)
}

function ownMetrics(state: AlertmanagerState, context: Context): string {
  const overview = overviewOf(state, clockMs(context))
  const byState = (kind: "alerts" | "silences", names: readonly string[]): string => {
    const states = overview[kind].map(({ status }) => status.state)
    const samples = names.map((name) => [{ state: name }, states.filter((each) => each === name).length] as const)
    return metricText(`alertmanager_${kind}`, "gauge", `How many ${kind} by state.`, samples)
  }
  const reloadHelp = "Whether the last configuration reload attempt was successful."
  return (
    byState("alerts", ["active", "suppressed"]) +
    metricText("alertmanager_config_last_reload_successful", "gauge", reloadHelp, [
      [{}, state.hasReloadFailed ? 0 : 1],
    ]) +
    byState("silences", ["active", "expired", "pending"])
  )
}
