// Active health checks. Each opens a connection of its own, and the next begins `inter` after it has ended.
import { deepFreeze } from "../../core/base/freeze.ts"
import { plus, type Micros } from "../../core/base/time.ts"
import type { HttpRequest, HttpResponse } from "../../machine/net/http.ts"
import { call, hangUp, type Reply } from "../../machine/net/rpc.ts"
import { dial, type NetError } from "../../machine/net/sockets.ts"
import type { Context } from "../../core/sim/types.ts"
import { checkResults, initialHealth, scoreAfter, statusResult, type CheckResult } from "./health.ts"
import { closeClient } from "./relay.ts"
import type { Backend, Server } from "./settings.ts"
import { clientsOf, isUp, serverWithId, type Proxy } from "./state.ts"

export interface CheckTag {
  readonly type: "check"
  readonly connection: string
}

export type CheckTimer =
  | { readonly type: "balancer/check"; readonly server: string }
  | { readonly type: "balancer/check-connect"; readonly connection: string }

declare module "../../core/sim/types.ts" {
  interface Messages {
    haproxyChecks: CheckTimer
  }
}

const anonymous = deepFreeze({ name: "system:anonymous", groups: ["system:unauthenticated"] })

/** Forgets all earlier checks, and spreads the first ones over one interval. */
export function restartChecks({ state, context }: Proxy): void {
  for (const connection of state.checks.keys()) hangUp(context, state.net, connection)
  for (const id of state.health.keys()) context.cancel(`check/${id}`)
  state.checks.clear()
  state.health.clear()
  const checked = state.settings.backends
    .flatMap(({ servers }) => servers)
    .filter((each) => each.check && !each.disabled)
  for (const [i, server] of checked.entries()) {
    state.health.set(server.id, initialHealth(server))
    scheduleCheck(context, server, Math.max(1, Math.floor((server.inter * i) / checked.length)) as Micros)
  }
}

function scheduleCheck(context: Context, { id }: Server, delay: Micros): void {
  const body: CheckTimer = { type: "balancer/check", server: id }
  context.backgroundTimer(`check/${id}`, plus(context.now, delay), body)
}

export function onCheckTimer(proxy: Proxy, timer: CheckTimer): void {
  if (timer.type === "balancer/check") {
    const found = serverWithId(proxy.state, timer.server)
    if (found) beginCheck(proxy, ...found)
  } else if (proxy.state.net.connections.get(timer.connection)?.state === "opening")
    endCheck(proxy, timer.connection, checkResults.connectTimeout)
}

const sendsRequest = ({ checkUsesTls }: Server, { httpCheck }: Backend): boolean =>
  httpCheck !== undefined && (checkUsesTls || httpCheck.usesTls)

function beginCheck({ state, context }: Proxy, server: Server, backend: Backend): void {
  const connection = dial(context, state.net, server.address, server.checkPort || server.port)
  state.checks.set(connection, server.id)
  if (sendsRequest(server, backend)) {
    const request: HttpRequest = { method: "GET", path: backend.httpCheck?.path ?? "/", headers: {}, user: anonymous }
    const tag: CheckTag = { type: "check", connection }
    call(context, state.net, connection, deepFreeze(request), Object.freeze(tag), backend.checkTimeout)
  }
  // If the connection is still not open after one interval, the check fails.
  const body: CheckTimer = { type: "balancer/check-connect", connection }
  context.backgroundTimer(`check-connect/${server.id}`, plus(context.now, server.inter), body)
}

/** Ends the check on this connection if opening it was all there was to do. */
export function onCheckPacket(proxy: Proxy, connection: string): void {
  const { state } = proxy
  const found = serverWithId(state, state.checks.get(connection) ?? "")
  if (!found || sendsRequest(...found) || state.net.connections.get(connection)?.state !== "open") return
  // Every server that can be reached speaks TLS, and Go answers a plain HTTP request with status 400.
  endCheck(proxy, connection, found[1].httpCheck ? resultOfStatus(found[1], 400) : checkResults.connected)
}

const resultOfStatus = ({ httpCheck }: Backend, status: number): CheckResult =>
  statusResult(status, httpCheck?.statuses.some(([from, to]) => from <= status && status <= to) ?? false)

export function onCheckReply(proxy: Proxy, { connection }: CheckTag, reply: Reply): void {
  const found = serverWithId(proxy.state, proxy.state.checks.get(connection) ?? "")
  if (!found) return
  if (reply.type === "failed") return onCheckBroken(proxy, connection, reply.error)
  const status = reply.type === "response" ? (reply.payload as Partial<HttpResponse>).status : undefined
  endCheck(proxy, connection, status === undefined ? checkResults.closed : resultOfStatus(found[1], status))
}

const errorResults: Readonly<Partial<Record<NetError["code"], CheckResult>>> = {
  refused: checkResults.refused,
  unreachable: checkResults.unreachable,
  timeout: checkResults.connectTimeout,
  deadline: checkResults.responseTimeout,
  tls: checkResults.handshake,
}

export function onCheckBroken(proxy: Proxy, connection: string, { code }: NetError): void {
  const [server, backend] = serverWithId(proxy.state, proxy.state.checks.get(connection) ?? "") ?? []
  // A TCP check has already passed when the server rejects the handshake.
  const hasConnected = code === "tls" && !backend?.httpCheck && !server?.checkUsesTls
  endCheck(proxy, connection, hasConnected ? checkResults.connected : (errorResults[code] ?? checkResults.closed))
}

function endCheck(proxy: Proxy, connection: string, { passed, reason }: CheckResult): void {
  const { state, context } = proxy
  const [server, backend] = serverWithId(state, state.checks.get(connection) ?? "") ?? []
  if (!server || !backend) return
  state.checks.delete(connection)
  hangUp(context, state.net, connection)
  const wasUp = isUp(state, server)
  const before = state.health.get(server.id) ?? initialHealth(server)
  const score = scoreAfter(before.score, passed, server)
  if (score !== before.score || reason !== before.reason) state.health.set(server.id, Object.freeze({ score, reason }))
  context.cancel(`check-connect/${server.id}`)
  scheduleCheck(context, server, server.inter)
  if (isUp(state, server) !== wasUp) onStateChange(proxy, server, backend, reason)
}

function onStateChange(proxy: Proxy, server: Server, { name, servers }: Backend, reason: string): void {
  const { state, context, log } = proxy
  const up = servers.filter((each) => isUp(state, each))
  const backups = up.filter(({ backup }) => backup).length
  const counts = `${up.length - backups} active and ${backups} backup servers`
  const subject = `${server.backup ? "Backup " : ""}Server ${server.id}`
  if (up.includes(server))
    return log.change(context, "WARNING", `${subject} is UP, reason: ${reason}. ${counts} online.`)
  const clients = clientsOf(state, server)
  log.change(
    context,
    "WARNING",
    `${subject} is DOWN, reason: ${reason}. ${counts} left. ${clients.length} sessions active.`,
  )
  if (up.length === 0) log.change(context, "ALERT", `backend '${name}' has no server available!`)
  if (server.closesWhenDown) for (const client of clients) closeClient(proxy, client, "D-")
}
