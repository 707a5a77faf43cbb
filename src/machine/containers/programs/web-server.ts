import { hostHeaderOf, type WebRequest, type WebResponse } from "../../net/web.ts"
import type { Micros } from "../../../core/base/time.ts"
import { sourcePortOf } from "../../net/host-network.ts"
import type { Context, Program } from "../../../core/sim/types.ts"
import { stamps } from "../logs.ts"
import {
  asWorker,
  respondToRequest,
  exitWith,
  fileOf,
  filesOf,
  isProcessRequest,
  bindPort,
  loopbackMark,
  refuseRequest,
  portBinding,
  writeOutput,
  type Outcome,
  type ProcessRequest,
} from "./contract.ts"
import { onProcessEvent, onExec } from "./exec.ts"
import { noContainerProcesses, type ContainerProcesses } from "./process-table.ts"
import type { ServerConfig } from "./server-config.ts"
import { clientOf, http, loopback, portOf } from "./servers/handler.ts"
import { handlerOf } from "./servers/index.ts"
import { createNeededFiles } from "./servers/needed-files.ts"
import { acceptsHtml } from "./servers/sample-page.ts"
import { newHandlerState, ServerProcess, type HandlerState } from "./servers/process.ts"
import { serveFile, type DocumentRoot } from "./servers/static-files.ts"
import { normalizePath, parentOf } from "../files/filesystem.ts"
import { compute } from "./usage.ts"
import { competesForCpu, finishAt, type LightServer } from "../resources/cpu.ts"
import { mayBind } from "../security.ts"
import { takeIoWait } from "../files/impaired-volumes.ts"
import { isAttached } from "./attached.ts"

interface ServerState extends LightServer {
  readonly config: ServerConfig
  readonly processes: ContainerProcesses
  readonly startedAt: Micros
  /** The number of responses so far. */
  answers: number
  /** When its queued CPU work finishes. */
  busyUntil: Micros
  /** Set by an injected fault that simulates a lost dependency. HTTP requests then get a 503. */
  failing: boolean
  readonly handling: HandlerState
}

/** Fires when the CPU work and I/O for a response are done. */
interface WorkDone {
  readonly type: "server/worked"
  readonly ask: ProcessRequest
  readonly result: Outcome["result"]
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    webServer: WorkDone | { readonly type: "server/start" | "server/taken" }
  }
}

/**
 * The CPU time charged per response if the server sets no `workMicros`. Such a response is sent immediately, unless the
 * node is busy.
 */
const defaultCpuMicros = 500

/**
 * A generic simulated server, configured by its image. It serves its ports until it is terminated. With no ports it
 * only waits.
 */
export const webServer: Program<ServerState, ServerConfig> = {
  name: "web-server",
  graceful: true,
  start(context, config) {
    const { greeting = "", taken = "" } = config.server
    const free = config.ports.every((port) => bindPort(context, config, port))
    const denied = config.ports.find((port) => !mayBind(config.security, port))
    writeOutput(
      context,
      config,
      free ? greeting : denied === undefined ? taken : `cannot bind port ${denied}: Permission denied\n`,
    )
    const { needs } = config.server
    const unwritable = free && needs ? createNeededFiles(filesOf(context, config), needs) : undefined
    if (unwritable !== undefined) writeOutput(context, config, unwritable)
    if (free && config.server.isLoopbackOnly)
      for (const port of config.ports) context.bind(loopbackMark(portBinding(config.address, port)))
    if (config.server.anyPort) context.bind(portBinding(config.address, "*"))
    if (config.server.handler) context.timer("server/start", (context.now + 1) as Micros, { type: "server/start" })
    if (!free || unwritable !== undefined)
      context.timer("server/taken", (context.now + 1) as Context["now"], { type: "server/taken" })
    return {
      config,
      processes: noContainerProcesses(),
      startedAt: context.now,
      answers: 0,
      busyUntil: context.now,
      failing: false,
      handling: newHandlerState(),
    }
  },
  handle(state, body, context) {
    const { config, processes } = state
    if (!isProcessRequest(body) && serverOf(state, context)?.hear(body)) return
    if (body.type === "server/taken") exitWith(context, config, config.server.takenCode)
    else if (body.type === "signal/term") {
      if (config.server.ignoresTerm) return
      writeOutput(context, config, config.server.farewell ?? "")
      exitWith(context, config, config.server.termCode)
    } else if (body.type === "server/worked") {
      compute(context, config, config.server.workMicros ?? defaultCpuMicros)
      respondToRequest(context, body.ask, body.result)
    } else if (body.type === "process/impaired") state.failing = body.failing
    else if (!onProcessEvent(processes, context, config, body) && isProcessRequest(body))
      onRequest(state, context, body)
  },
}

/**
 * Wraps this process for its image-specific request handler (`config.server.handler`). Undefined if it has no handler.
 */
function serverOf(state: ServerState, context: Context): ServerProcess | undefined {
  const { handler } = state.config.server
  if (!handler) return undefined
  return new ServerProcess(handlerOf(handler), state, context, (request, result) => {
    state.answers++
    respond(state, context, request, result)
  })
}

function onRequest(state: ServerState, context: Context, request: ProcessRequest): void {
  const { config, processes, startedAt } = state
  if (request.type === "container/input" && config.reads && isAttached(context, config, request))
    serverOf(state, context)?.input(request.text)
  if (onExec(processes, context, config, request)) return
  if (config.server.isLoopbackOnly && "binding" in request && clientOf(request, config.address) !== loopback)
    return refuseRequest(context, request)
  if (request.type === "container/request" && (state.failing || !config.server.handler))
    return respondToRequest(context, request, http(400, ""))
  const server = state.failing && request.type === "container/get" ? undefined : serverOf(state, context)
  if (server && "binding" in request) return server.accept(request)
  if (request.type === "container/health")
    return respondToRequest(context, request, { type: config.server.health ? "serving" : "unimplemented" })
  if (request.type === "container/connect") return respondToRequest(context, request, { type: "connected" })
  if (request.type !== "container/get") return
  state.answers++
  const forBrowser = acceptsHtml(request) ? config.server.forBrowsers : undefined
  const path = request.path.replace(/[?#].*$/, "")
  const page = forBrowser === undefined ? pageAt(config, context, request, path) : http(200, forBrowser)
  const failing = context.now >= startedAt + (config.server.failsAfterMicros ?? Infinity)
  const response = state.failing
    ? http(503, "503 Service Unavailable\n")
    : failing
      ? http(500, `error: ${(context.now - startedAt) / 1_000_000}`)
      : page
  const { status, body } = response
  const uptime = (context.now - startedAt) / 1_000_000
  if (config.server.access === "bootcamp")
    writeOutput(
      context,
      config,
      `Running On: ${config.env["HOSTNAME"] ?? ""} | Total Requests: ${state.answers} | App Uptime: ${uptime.toFixed(3)} seconds | Log Time: ${stamps.milli}\n`,
    )
  else if (config.server.access === "path") writeOutput(context, config, `${stamps.error} Serving request: ${path}\n`)
  else if (config.server.access === "http-echo") {
    if (path !== "/health")
      writeOutput(context, config, httpEchoLine({ ...request, path }, config.address, status, body.length))
  } else if (config.server.access)
    writeOutput(
      context,
      config,
      accessLine(
        config.server.access,
        request.passage && request.client !== "127.0.0.1" ? { ...request, client: request.passage.client } : request,
        status,
        body.length,
      ),
    )
  respond(state, context, request, response)
}

function respond(state: ServerState, context: Context, request: ProcessRequest, result: Outcome["result"]): void {
  const { workMicros = competesForCpu(context, state, defaultCpuMicros) ? defaultCpuMicros : undefined } =
    state.config.server
  const ioWait = takeIoWait(context, state.config.container)
  if (workMicros === undefined && ioWait === 0) {
    compute(context, state.config, defaultCpuMicros)
    return respondToRequest(context, request, result)
  }
  state.busyUntil = finishAt(context, state.config, state.busyUntil, workMicros ?? defaultCpuMicros)
  const worked: WorkDone = { type: "server/worked", ask: request, result }
  context.timer(`answer/${state.answers}`, (state.busyUntil + ioWait) as Micros, worked)
}

function pageAt(config: ServerConfig, context: Context, request: WebRequest, path: string): WebResponse {
  const { pages, root, fileServer, otherwise, otherwiseStatus = 200 } = config.server
  const own = pages?.[path]
  if (own !== undefined) return http(200, own)
  const documents = root === undefined ? undefined : documentRoot(config, context, root)
  if (documents && fileServer) return serveFile(fileServer, documents, request)
  const text = documents?.read(path.endsWith("/") ? `${path}index.html` : path)
  if (text !== undefined) return http(200, text)
  return otherwise === undefined ? http(404, "404 page not found\n") : http(otherwiseStatus, otherwise)
}

function documentRoot(config: ServerConfig, context: Context, root: string): DocumentRoot {
  const { worker } = config.server
  // As in the real servers, ".." cannot lead above the root.
  const at = (path: string): string => root + normalizePath(path)
  function isForbidden(path: string): boolean {
    if (!worker) return false
    const files = filesOf(context, config)
    const { permissions } = filesOf(context, asWorker(config, worker))
    if (files.isDirectory(path)) return permissions?.allows(path, "read") === false
    if (files.size(path) !== undefined) return fileOf(context, asWorker(config, worker), path) === undefined
    // Apache cannot tell that a file is missing from a directory that it may not search.
    const directory = parentOf(path)
    return files.isDirectory(directory) && permissions?.allows(directory, "execute") === false
  }
  return {
    read: (path) => fileOf(context, worker ? asWorker(config, worker) : config, at(path)),
    isForbidden: (path) => isForbidden(normalizePath(at(path))),
    isDirectory: (path) => filesOf(context, config).isDirectory(at(path)),
    list: (path) => filesOf(context, config).list(at(path)),
  }
}

/** A line of http-echo's access log. The request's duration is a constant. */
function httpEchoLine(
  request: Extract<ProcessRequest, { type: "container/get" }>,
  address: string,
  status: number,
  bytes: number,
): string {
  const { host = hostHeaderOf(address, portOf(request)), method = "GET", path, agent, passage } = request
  const client = `${clientOf(request, address)}:${sourcePortOf(passage?.flow ?? 0)}`
  return `${stamps.error} ${host} ${client} "${method} ${path} HTTP/1.1" ${status} ${bytes} "${agent}" 20µs\n`
}

/** An access log line in the real servers' format. */
function accessLine(
  format: "combined" | "common",
  { method = "GET", path, agent, client }: Extract<ProcessRequest, { type: "container/get" }>,
  status: number,
  bytes: number,
): string {
  const common = `${client} - - [${stamps.access}] "${method} ${path} HTTP/1.1" ${status} ${bytes}`
  return format === "common" ? `${common}\n` : `${common} "-" "${agent}" "-"\n`
}
