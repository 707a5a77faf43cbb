// HAProxy as the service of the load balancer's machine: its configuration, its reloads and its logs.
import { isProcessRequest, respondToRequest, type ProcessRequest } from "../../machine/containers/programs/contract.ts"
import { noteError } from "../../machine/containers/programs/startup.ts"
import { formatMessage, type Message } from "../../kubernetes/haproxy/config/parse.ts"
import {
  applySettings,
  newProxyState,
  onProxyEvent,
  reloadBinding,
  type Proxy,
  type ProxyLog,
} from "../../kubernetes/haproxy/proxy.ts"
import { fixedSettings, haproxyLogPath, type Listener } from "../../kubernetes/haproxy/settings.ts"
import { logService } from "../../machine/containers/host/journal.ts"
import { ownAddress } from "../../machine/net/host-network.ts"
import { isLoopback } from "../../machine/net/routing.ts"
import { clockText } from "../../machine/containers/host/clock.ts"
import { hasHaproxy, loadConfiguration } from "../../commands/node-shell/haproxy.ts"
import { pidOf } from "../../machine/containers/host/units.ts"
import type { Context, Program } from "../../core/sim/types.ts"

/** The unit's settings on a machine that has no configuration file. */
type FixedConfig = {
  readonly port: number
  readonly servers: readonly string[]
}

const unit = "haproxy"
const logLinesMax = 200

const ownPid = ({ self, incarnation }: Context): number => pidOf({ id: self, life: incarnation })

const journal = (context: Context, message: Message): void =>
  logService(context, unit, "plain", formatMessage(message, ownPid(context)))

function appendToLog(context: Context, text: string): void {
  const stored = context.disk.read(haproxyLogPath)
  const lines = (typeof stored === "string" ? stored : "").split("\n").slice(-logLinesMax, -1)
  const line = `${clockText("%b %d %T", context, context.now)} ${context.hostName} ${unit}[${ownPid(context)}]: ${text}`
  context.disk.write(haproxyLogPath, `${[...lines, line].join("\n")}\n`)
}

const log: ProxyLog = {
  change(context, level, text) {
    if (!hasHaproxy(context)) return
    journal(context, { level, text })
    appendToLog(context, text)
  },
  // The timers and byte counts of `option tcplog` are left out.
  connection(context, { listener, client, server }, termination) {
    if (listener.logs) appendToLog(context, `${client} ${listener.frontend} ${server} ${termination}`)
  },
}

export const haproxy: Program<Proxy["state"]> = {
  name: unit,
  start(context, config) {
    const state = newProxyState()
    if (hasHaproxy(context)) startService({ state, context, log })
    else {
      const { port, servers } = config as FixedConfig
      applySettings({ state, context, log }, fixedSettings(port, servers))
    }
    return state
  },
  handle(state, body, context) {
    if (body.type === reloadBinding) reload({ state, context, log })
    else if (isProcessRequest(body)) respondWithoutTls(context, body)
    else onProxyEvent({ state, context, log }, body)
  },
}

function startService(proxy: Proxy): void {
  const { context } = proxy
  const error = configure(proxy)
  noteError(context, error)
  if (error === undefined) return void context.bind(reloadBinding)
  logService(context, unit, "systemd", `${unit}.service: Main process exited, code=exited, status=1/FAILURE`)
  context.exit(1)
}

/** After an error, the earlier configuration stays in use. */
function reload(proxy: Proxy): void {
  const outcome = configure(proxy) === undefined ? "Reloaded" : "Reload failed for"
  logService(proxy.context, unit, "systemd", `${outcome} ${unit}.service - HAProxy Load Balancer.`)
}

/** Reads and applies the configuration file. Returns its first error. */
function configure(proxy: Proxy): string | undefined {
  const { context } = proxy
  const { settings, messages } = loadConfiguration(context)
  const isForeign = ({ address }: Listener): boolean =>
    !["", ownAddress(context)].includes(address) && !isLoopback(address)
  const foreign = settings?.listeners.find(isForeign)
  const taken = settings && !foreign ? applySettings(proxy, settings) : undefined
  const all = [
    ...messages,
    ...(foreign ? [bindError(foreign, "Cannot assign requested address")] : []),
    ...(taken ? [bindError(taken, "Address already in use")] : []),
  ]
  for (const message of all) journal(context, message)
  return all.find(({ level }) => level === "ALERT")?.text
}

const bindError = ({ frontend, address, port }: Listener, error: string): Message => ({
  level: "ALERT",
  text: `Binding for frontend ${frontend}: cannot bind socket (${error}) for [${address || "0.0.0.0"}:${port}]`,
})

/** A connection opens, as `nc` tests it. Plain HTTP is not relayed. */
function respondWithoutTls(context: Context, request: ProcessRequest): void {
  const body = "Orrery: only TLS connections are relayed; plain HTTP and the statistics page are not simulated\n"
  if (request.type === "container/connect") respondToRequest(context, request, { type: "connected" })
  if (request.type === "container/get") respondToRequest(context, request, { type: "http", status: 501, body })
}
