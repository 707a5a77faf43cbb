// What the shop's two programs share: startup, health checks, logs, calls to other tiers and graceful shutdown.
import { seconds } from "../../../../core/base/time.ts"
import { metricsResponse, type WebResponse } from "../../../net/web.ts"
import { stamps } from "../../logs.ts"
import { errnoOf, type Call, type CallResult } from "../calls.ts"
import {
  goListenError,
  http,
  parameterOf,
  splitTarget,
  type Handler,
  type IncomingHttp,
  type Server,
} from "../servers/handler.ts"
import { commonSettings, helpFor, readSettings, type Setting, type Settings } from "./settings.ts"
import { withRequest, type RequestCounts } from "../../../net/request-counts.ts"
import { initialCounts, requestMetrics } from "../servers/request-metrics.ts"

const levels = ["debug", "info", "warn", "error", "fatal"] as const
type Level = (typeof levels)[number]

/**
 * Work that calls other servers. A generator is not plain data, so only the results of its calls are stored, and it
 * runs again from its start after each. It must therefore depend on nothing but its scope and those results.
 */
export type Work<T> = Generator<Call, T, CallResult>

export interface Scope {
  readonly settings: Settings
  readonly version: string
  readonly hostName: string
  /** Different for each request. */
  readonly requestId: string
  readonly log: (level: Level, text: string) => void
}

export interface Service {
  readonly name: string
  readonly settings: (version: string) => Readonly<Record<string, Setting>>
  /** The dependencies, for the first line of the log. */
  readonly describe: (settings: Settings) => string
  /** Runs after startup, and again with a backoff until it returns true. */
  readonly prepare?: (scope: Scope) => Work<boolean>
  /** Whether the next tier answers, for `/readyz?deep=1`. */
  readonly checkDependency: (scope: Scope) => Work<boolean>
  /** How long a request waits before it is handled, if at all. */
  readonly delayMicros?: (version: string, request: IncomingHttp, draw: (below: number) => number) => number | undefined
  readonly route: (scope: Scope, request: IncomingHttp) => Work<WebResponse>
}

interface Memory {
  readonly settings: Settings
  readonly phase: "starting" | "serving" | "terminating" | "draining"
  readonly openRequests: number
  readonly counts: RequestCounts
}

type Task = {
  readonly type: "task"
  readonly startedAt: number
  readonly results: readonly CallResult[]
} & ({ readonly request: IncomingHttp } | { readonly attempt: number })

type Tag = Task | { readonly type: "listen" | "drain" }
type Process = Server<Memory, Tag>

const backoffSeconds = [1, 2, 4, 8, 16]
const backoffSecondsMax = 30

const versionOf = ({ config }: Process): string => config.env["SHOP_VERSION"] ?? ""
const logLine = (level: Level, text: string): string => `${stamps.milli} ${level.toUpperCase().padEnd(5)} ${text}\n`

function log(server: Process, level: Level, text: string): void {
  const least = levels.indexOf(server.memory.settings["LOG_LEVEL"] as Level)
  if (levels.indexOf(level) >= least) server.log(logLine(level, text))
}

/** Why a call brought no reply in the expected protocol, for the log. */
export function failureOf(result: CallResult, { host, limitMicros = 0 }: Call): string {
  if (result.type === "done") return `unexpected reply from ${result.address}: it speaks another protocol`
  if (result.why === "unresolved") return `cannot resolve host ${host}`
  if (result.why === "timeout") return `no response from ${result.address} within ${limitMicros / 1_000} ms`
  return `${errnoOf(result.why).text.toLowerCase()} (${result.address})`
}

export function shopHandler(service: Service): Handler<Memory, Tag> {
  return {
    start: (server) => start(service, server),
    accepts(server) {
      return server.memory.phase !== "draining"
    },
    http(server, request) {
      if (splitTarget(request.path)[0] === "/metrics")
        return server.respond(request, metricsResponse(request, requestMetrics(server.memory.counts)))
      server.tally({ ...server.memory, openRequests: server.memory.openRequests + 1 })
      const task: Task = { type: "task", request, startedAt: server.now, results: [] }
      const delay = service.delayMicros?.(versionOf(server), request, (below) => server.draw(below))
      if (delay === undefined) advance(service, server, task)
      else server.after(`delay/${request.from}/${request.tag}/${server.now}`, delay, task)
    },
    called(server, tag, result) {
      if (tag.type === "task") advance(service, server, { ...tag, results: [...tag.results, result] })
    },
    timer(server, tag) {
      if (tag.type === "task") advance(service, server, tag)
      else if (tag.type === "listen") listen(service, server)
      else drain(server)
    },
    terminate(server) {
      const { phase, settings } = server.memory
      if (phase === "terminating" || phase === "draining") return
      const delay = phase === "starting" ? 0 : Number(settings["SHUTDOWN_DELAY_SECONDS"])
      log(server, "info", `received SIGTERM${delay > 0 ? `; accepting requests for another ${delay} s` : ""}`)
      server.memory = { ...server.memory, phase: "terminating" }
      if (delay > 0) server.after("drain", seconds(delay), { type: "drain" })
      else drain(server)
    },
  }
}

function start(service: Service, server: Process): void {
  const { argv, env } = server.config
  const known = { ...service.settings(versionOf(server)), ...commonSettings }
  const [, argument] = argv
  if (argument === "--help" || argument === "-h") return server.exit(0, helpFor(known))
  if (argument !== undefined) return server.exit(2, logLine("fatal", `unknown argument ${argument}; see --help`))
  const read = readSettings(known, env, server.files)
  if ("error" in read) return server.exit(1, logLine("fatal", read.error))
  server.memory = { settings: read.values, phase: "starting", openRequests: 0, counts: initialCounts }
  log(server, "info", `starting ${service.name} ${versionOf(server)} ${service.describe(read.values)}`)
  const warmUp = Number(read.values["STARTUP_SECONDS"])
  if (warmUp === 0) return listen(service, server)
  log(server, "info", `warming up, which takes about ${warmUp} s`)
  server.after("listen", seconds(warmUp), { type: "listen" })
}

const isLoopbackOnly = ({ memory }: Process): boolean =>
  /^(127\.|localhost$)/.test(memory.settings["LISTEN_ADDRESS"] ?? "")

function listen(service: Service, server: Process): void {
  const { LISTEN_ADDRESS: address = "", PORT: port } = server.memory.settings
  if (!/^(0\.0\.0\.0|::|127\.[\d.]+|localhost)$/.test(address) && address !== server.config.address)
    return server.exit(1, logLine("fatal", `listen tcp ${address}:${port}: bind: cannot assign requested address`))
  if (server.listen([Number(port)], isLoopbackOnly(server)) !== undefined)
    return server.exit(1, logLine("fatal", goListenError(server.config, Number(port)).trimEnd()))
  server.memory = { ...server.memory, phase: "serving" }
  log(server, "info", `listening on ${address}:${port}`)
  advance(service, server, { type: "task", attempt: 0, startedAt: server.now, results: [] })
}

function drain(server: Process): void {
  server.memory = { ...server.memory, phase: "draining" }
  log(server, "info", `stopped accepting connections; open requests: ${server.memory.openRequests}`)
  exitIfDrained(server)
}

function exitIfDrained(server: Process): void {
  if (server.memory.phase !== "draining" || server.memory.openRequests > 0) return
  log(server, "info", "shutdown complete")
  server.exit(0)
}

/** Runs a task up to its next call or its end. */
function advance(service: Service, server: Process, task: Task): void {
  let resultsLeft = task.results.length
  const hostName = server.config.env["HOSTNAME"] ?? ""
  const scope: Scope = {
    settings: server.memory.settings,
    version: versionOf(server),
    hostName,
    requestId: `${hostName} ${task.startedAt}`,
    // The lines before the latest result were logged by earlier runs.
    log: (level, text) => (resultsLeft === 0 ? log(server, level, text) : undefined),
  }
  function resume<T>(work: Work<T>, finish: (value: T) => void): void {
    let step = work.next()
    for (const result of task.results) {
      resultsLeft--
      step = work.next(result)
    }
    if (step.done) finish(step.value)
    else server.call(step.value, task)
  }
  if ("request" in task)
    resume(answer(service, server, scope, task), (response) => respond(server, scope, task, response))
  else if (service.prepare)
    resume(service.prepare(scope), (isPrepared) => {
      const backoff = seconds(backoffSeconds[task.attempt] ?? backoffSecondsMax)
      if (!isPrepared) server.after("prepare", backoff, { ...task, attempt: task.attempt + 1, results: [] })
    })
}

type RequestTask = Extract<Task, { readonly request: IncomingHttp }>

function* answer(
  service: Service,
  server: Process,
  scope: Scope,
  { request, results }: RequestTask,
): Work<WebResponse> {
  const [path, query] = splitTarget(request.path)
  if (path === "/healthz") return http(200, "ok\n")
  if (path === "/version") return http(200, `${service.name} ${scope.version} on ${scope.hostName}\n`)
  if (path !== "/readyz") return yield* service.route(scope, request)
  if (results.length === 0 && server.memory.phase !== "serving") return http(503, "shutting down\n")
  const isReady = parameterOf(query, "deep") === "" || (yield* service.checkDependency(scope))
  return isReady ? http(200, "ready\n") : http(503, "a dependency is unavailable\n")
}

function respond(server: Process, scope: Scope, { request, startedAt }: RequestTask, response: WebResponse): void {
  const { status } = response
  const isRoutine = /^\/(healthz|readyz|static\/)/.test(request.path)
  const took = `${Math.round((server.now - startedAt) / 1_000)}ms`
  log(
    server,
    status >= 500 ? "error" : isRoutine && status < 400 ? "debug" : "info",
    `${request.method ?? "GET"} ${request.path} ${status} ${took} client=${server.clientOf(request)}`,
  )
  const headers = { ...response.headers, "x-served-by": scope.hostName, "x-version": scope.version }
  server.respond(request, { ...response, headers })
  const { openRequests, counts } = server.memory
  const isHealthCheck = /^\/(healthz|readyz)/.test(request.path)
  server.tally({
    ...server.memory,
    openRequests: openRequests - 1,
    counts: isHealthCheck ? counts : withRequest(counts, request.method ?? "GET", status, server.now - startedAt),
  })
  exitIfDrained(server)
}
