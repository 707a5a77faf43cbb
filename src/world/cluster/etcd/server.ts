// etcd as a process of a cluster: its flags, certificates, log and health endpoints, and `kubectl exec`.
import { deepFreeze } from "../../../core/base/freeze.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { isObject, type Json } from "../../../core/base/json.ts"
import { StartupError } from "../../../machine/config/startup.ts"
import { noteError } from "../../../machine/containers/programs/startup.ts"
import {
  respondToRequest,
  exitWith,
  isProcessRequest,
  type ProcessConfig,
} from "../../../machine/containers/programs/contract.ts"
import { etcd } from "../../../kubernetes/etcd/etcd.ts"
import { pageAt } from "../../../kubernetes/etcd/http.ts"
import { noLogLines } from "../../../kubernetes/etcd/log-line.ts"
import type { MemberState } from "../../../kubernetes/etcd/member.ts"
import { isPacket, sendClose, serveTls } from "../../../machine/net/sockets.ts"
import type { ServerTls } from "../../../machine/net/tls.ts"
import type { Body, Context, Program } from "../../../core/sim/types.ts"
import { component } from "../component.ts"
import { connectionError } from "./connections.ts"
import { type Executions, forwardExec } from "./exec.ts"
import { type Launch, print, printLog } from "./launch.ts"
import { type EtcdSettings, readSettings, readTls } from "./settings.ts"

/** `settings` is absent where init runs the whole control plane: then etcd reads no files and writes no log. */
type ServerState = MemberState & Executions & { process?: Launch; settings?: EtcdSettings }

const usageErrorCode = 2

const member = component(etcd, {
  ports: [2381],
  paths: { "/livez": () => true, "/readyz": ({ leader, group }) => leader !== "" && group.isVoter },
}) as Program<ServerState>

export const etcdServer: Program = { name: etcd.name, start, handle }

function start(context: Context, config: Json): object {
  const { container, service } = isObject(config) ? config : {}
  const process = container === undefined ? undefined : (config as ProcessConfig)
  return service || process ? startWithFlags(context, process) : member.start(context, config)
}

function startWithFlags(context: Context, process: Launch): object {
  noteError(context, undefined)
  try {
    const settings = deepFreeze(readSettings(context, process))
    // A missing certificate stops etcd before it touches its data directory.
    const [peer] = [settings.peer, settings.client].map((listener) => readTls(context, process, listener))
    for (const flag of settings.unsimulated)
      printLog(context, process, { level: "warn", msg: `${flag} is not simulated and has no effect`, fields: {} })
    const state = member.start(context, {
      ...settings.config,
      address: process?.address ?? null,
      ...(peer && { peerTls: asPeer(peer) }),
    } as Json)
    Object.assign(state, { process, settings })
    loadCertificates(state, context)
    flushLog(state, context)
    return state
  } catch (error) {
    if (!(error instanceof StartupError)) throw error
    if (error.isUsage) print(context, process, error.message)
    else printLog(context, process, { level: "fatal", msg: "discovery failed", fields: { error: error.message } })
    noteError(context, error.message)
    const code = error.isUsage ? usageErrorCode : 1
    if (process) exitWith(context, process, code)
    else context.exit(code)
    return {}
  }
}

function handle(given: object, body: Body, context: Context): void {
  const state = given as ServerState
  if (isPacket(body) && body.frame.type === "open") {
    loadCertificates(state, context)
    const error = state.settings && connectionError(state.settings, state.net, context, body.frame)
    if (error) return sendClose(context, body.connection, body.source, body.sourceIncarnation, error)
  } else if (body.type === "etcd/purge") loadCertificates(state, context)
  else if (body.type === "process/ended") return
  else if (isProcessRequest(body) && body.type === "container/get" && /^\/(health|metrics)(\?|$)/.test(body.path))
    return respondToRequest(context, body, { type: "http", ...pageAt(state, body.path) })
  else if (state.process && isProcessRequest(body) && forwardExec(state, context, state.process, body)) return
  member.handle(state, body, context)
  if (state.logLines.length > 0) flushLog(state, context)
}

const asPeer = ({ certificate, clientAuthority = "" }: ServerTls) =>
  Object.freeze({ certificate, authority: clientAuthority })

/** etcd reads its certificates for each handshake, so renewing them needs no restart. */
function loadCertificates(state: ServerState, context: Context): void {
  const { process, settings } = state
  if (!settings) return
  try {
    for (const listener of [settings.client, settings.peer]) {
      const tls = readTls(context, process, listener)
      if (!tls) continue
      for (const port of listener.securePorts) serveTls(state.net, port, tls)
      if (listener === settings.peer) state.peerTls = asPeer(tls)
    }
  } catch (error) {
    // Files that have become unreadable leave the loaded ones in use.
    if (!(error instanceof StartupError)) throw error
  }
}

function flushLog(state: ServerState, context: Context): void {
  for (const line of state.logLines) printLog(context, state.process, line)
  const last = state.logLines.at(-1)
  if (last && state.exitCode !== undefined) noteError(context, textAt(last.fields, "error") || last.msg)
  state.logLines = noLogLines
}
