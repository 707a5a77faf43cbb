import { Table } from "../../../../core/base/table.ts"
import { seconds, type Micros } from "../../../../core/base/time.ts"
import { hasPrefix, type Context, type Program } from "../../../../core/sim/types.ts"
import { refuseExchange } from "../../../net/exchange.ts"
import { factOf } from "../../../net/places.ts"
import { newThreadPool } from "../../resources/thread-pool.ts"
import { mayBind } from "../../security.ts"
import { bindPort, exitWith, isProcessRequest, respondToRequest, type ProcessRequest } from "../contract.ts"
import { onExec, onProcessEvent } from "../exec.ts"
import { noContainerProcesses } from "../process-table.ts"
import { log } from "./access-log.ts"
import { connectionKey } from "./connections.ts"
import { metricsOf } from "./metrics.ts"
import type { TeachingConfig } from "./settings.ts"
import { isVersion2, newService, type ServerTimer, type TeachingServer } from "./state.ts"
import { admit, exitIfDrained, onCallEvent, onPoolTimer, runTasks, worked } from "./work.ts"

/**
 * A demo server that can be configured to be slow, limited in capacity, failing, slow to start, or dependent on
 * upstreams.
 */
export const teachingServer: Program<TeachingServer, TeachingConfig> = {
  name: "teaching-server",
  graceful: true,
  start(context, config) {
    const { startSeconds, crashSeconds, hangSeconds } = config.behaviour
    schedule(context, "listen", seconds(startSeconds))
    if (crashSeconds > 0) schedule(context, "crash", seconds(crashSeconds))
    if (hangSeconds > 0) schedule(context, "hang", seconds(hangSeconds))
    if (startSeconds > 0) log({ config }, context, "INFO", `starting, which takes ${startSeconds} s (START_SECONDS)`)
    const hasThreads = "THREADS" in config.env || factOf(context, "serverThreads") === true
    return {
      config,
      processes: noContainerProcesses(),
      unanswered: new Table(),
      work: new Table(),
      waiting: new Table(),
      calls: new Table(),
      stage: "starting",
      ...(hasThreads && { threads: newThreadPool(config.container, config.behaviour.threads) }),
      busyUntil: context.now,
      next: 1,
      failing: false,
      ...(config.service && { service: newService(config.service, config.behaviour.calls) }),
    }
  },
  handle(state, body, context) {
    if (hasPrefix(body, "teaching/")) return onTimer(state, context, body)
    if (body.type === "signal/term") return onTerm(state, context)
    if (body.type === "process/impaired") return void (state.failing = body.failing)
    if (body.type === "keep-alive/closed")
      return void state.service?.connections.delete(connectionKey(body.from, body.flow))
    if (onCallEvent(state, context, body)) return
    if (!onProcessEvent(state.processes, context, state.config, body) && isProcessRequest(body))
      onRequest(state, context, body)
  },
}

function schedule(context: Context, what: "listen" | "crash" | "hang", after: Micros): void {
  const timer: ServerTimer = { type: `teaching/${what}`, work: 0 }
  context.timer(what, (context.now + Math.max(1, after)) as Micros, timer)
}

function onTimer(state: TeachingServer, context: Context, { type, work }: ServerTimer): void {
  const { config } = state
  const { port, crashSeconds, hangSeconds } = config.behaviour
  if (type === "teaching/worked") return worked(state, context, work)
  if (type === "teaching/threads") return runTasks(state, context)
  if (type === "teaching/pool") return onPoolTimer(state, context, work)
  if (type === "teaching/crash") {
    log(state, context, "ERROR", `crashing after ${crashSeconds} s (CRASH_AFTER)`)
    return exitWith(context, config, 1)
  }
  if (type === "teaching/hang") {
    log(state, context, "ERROR", `hanging after ${hangSeconds} s (HANG_AFTER)`)
    state.stage = "hung"
  } else if (!bindPort(context, config, port)) {
    log(
      state,
      context,
      "ERROR",
      mayBind(config.security, port) ? `port ${port} is already in use` : `port ${port}: permission denied`,
    )
    exitWith(context, config, 1)
  } else {
    log(state, context, "INFO", `listening on port ${port}`)
    state.stage = "serving"
  }
}

function onTerm(state: TeachingServer, context: Context): void {
  const { config, unanswered } = state
  const { shutdown } = config.behaviour
  if (shutdown === "never") return
  log(
    state,
    context,
    "INFO",
    shutdown === "abrupt" || unanswered.size === 0
      ? "shutting down"
      : `shutting down: waiting for ${unanswered.size} in-flight requests`,
  )
  state.stage = "ending"
  if (shutdown === "abrupt") exitWith(context, config, 143)
  else exitIfDrained(state, context)
}

function onRequest(state: TeachingServer, context: Context, request: ProcessRequest): void {
  if (onExec(state.processes, context, state.config, request)) return
  if (request.type === "container/health")
    return respondToRequest(context, request, { type: state.stage === "hung" ? "unimplemented" : "serving" })
  if (request.type === "container/connect") return respondToRequest(context, request, { type: "connected" })
  if (request.type === "container/request")
    return respondToRequest(context, request, { type: "http", status: 400, body: "" })
  if (request.type !== "container/get") return
  // During shutdown, finish the requests in flight but refuse new connections.
  if (state.stage === "ending" && !request.passage?.established)
    return request.passage
      ? refuseExchange(context, { ...request, passage: request.passage })
      : respondToRequest(context, request, { type: "refused" })
  if (isVersion2(state) && request.path === "/metrics" && state.stage !== "hung")
    respondToRequest(context, request, metricsOf(state, context, request))
  else admit(state, context, request)
}
