import { refuseExchange } from "../../net/exchange.ts"
import type { Context } from "../../sim/types.ts"
import type { Listen } from "./commands/contract.ts"
import { respondToRequest, bindPort, type PortRequest, type ProcessRequest, type ProcessConfig } from "./contract.ts"
import { completeCommand } from "./run-output.ts"
import type { Runs } from "./run-state.ts"
import { bindError } from "../security.ts"

/**
 * Makes the command of run `number` (a running shell, see run-state.ts) listen on a port of the Pod, as `nc -l` does.
 * The container's process binds the port the first time and keeps it.
 */
export function listen(
  runs: Runs,
  context: Context,
  config: ProcessConfig,
  number: number,
  { port, text }: Listen,
): void {
  const isFree = runs.ports.has(port)
    ? !runs.active.has(runs.ports.get(port)?.run ?? 0)
    : bindPort(context, config, port)
  if (!isFree)
    return completeCommand(runs, context, config, number, {
      code: 1,
      output: "",
      errors: `nc: bind: ${bindError(config.security, port)}\n`,
    })
  runs.ports.set(port, Object.freeze({ run: number, text }))
}

const isPortRequest = (request: ProcessRequest): request is ProcessRequest & PortRequest => "binding" in request

/**
 * Handles a request to a port on which a command listens or has listened. Returns false for any other request. The
 * command exits after its first connection.
 */
export function onPort(runs: Runs, context: Context, config: ProcessConfig, request: ProcessRequest): boolean {
  const listening =
    runs.ports.size > 0 && isPortRequest(request)
      ? runs.ports.get(Number(request.binding.slice(request.binding.lastIndexOf(":") + 1)))
      : undefined
  if (!listening) return false
  const { run, text } = listening
  if (!runs.active.has(run)) {
    if (request.passage) refuseExchange(context, { ...request, passage: request.passage })
    else respondToRequest(context, request, { type: "refused" })
    return true
  }
  const [, status = "200", page = text] = /^HTTP\/1\.\d (\d{3})[^]*?\r?\n\r?\n([^]*)$/.exec(text) ?? []
  respondToRequest(
    context,
    request,
    request.type === "container/get"
      ? { type: "http", status: Number(status), body: page }
      : request.type === "container/request" && request.protocol === "text"
        ? { type: "said", text }
        : { type: "connected" },
  )
  const received =
    request.type === "container/get"
      ? `GET ${request.path} HTTP/1.1\r\nUser-Agent: ${request.agent}\r\nConnection: close\r\n\r\n`
      : request.type === "container/request" && typeof request.message === "string"
        ? request.message
        : ""
  completeCommand(runs, context, config, run, { code: 0, output: received, errors: "" })
  return true
}
