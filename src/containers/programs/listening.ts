import { refuseExchange } from "../../net/exchange.ts"
import type { Context } from "../../sim/types.ts"
import type { Listen } from "./commands/contract.ts"
import { answerAsk, bindPort, type PortAsk, type ProcessAsk, type ProcessConfig } from "./contract.ts"
import { over } from "./run-output.ts"
import type { Runs } from "./run-state.ts"
import { bindError } from "../security.ts"

/** Starts a command listening on a port of the Pod. The process binds the port once and keeps it. */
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
    return over(runs, context, config, number, {
      code: 1,
      output: "",
      errors: `nc: bind: ${bindError(config.security, port)}\n`,
    })
  runs.ports.set(port, Object.freeze({ run: number, text }))
}

const isPortAsk = (ask: ProcessAsk): ask is ProcessAsk & PortAsk => "binding" in ask

/**
 * Handles a request to a port on which a command listens or has listened. Returns false for any other request. The
 * command exits after its first connection.
 */
export function onPort(runs: Runs, context: Context, config: ProcessConfig, ask: ProcessAsk): boolean {
  const listening =
    runs.ports.size > 0 && isPortAsk(ask)
      ? runs.ports.get(Number(ask.binding.slice(ask.binding.lastIndexOf(":") + 1)))
      : undefined
  if (!listening) return false
  const { run, text } = listening
  if (!runs.active.has(run)) {
    if (ask.passage) refuseExchange(context, { ...ask, passage: ask.passage })
    else answerAsk(context, ask, { type: "refused" })
    return true
  }
  const [, status = "200", page = text] = /^HTTP\/1\.\d (\d{3})[^]*?\r?\n\r?\n([^]*)$/.exec(text) ?? []
  answerAsk(
    context,
    ask,
    ask.type === "container/get"
      ? { type: "http", status: Number(status), body: page }
      : ask.type === "container/request" && ask.protocol === "text"
        ? { type: "said", text }
        : { type: "connected" },
  )
  const heard =
    ask.type === "container/get"
      ? `GET ${ask.path} HTTP/1.1\r\nUser-Agent: ${ask.agent}\r\nConnection: close\r\n\r\n`
      : ask.type === "container/request" && typeof ask.message === "string"
        ? ask.message
        : ""
  over(runs, context, config, run, { code: 0, output: heard, errors: "" })
  return true
}
