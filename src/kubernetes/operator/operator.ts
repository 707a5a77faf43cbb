// The process of the image orrery.dev/operator: a controller whose `reconcile` is the learner's JavaScript. It follows
// controller-runtime: informers queue keys, one worker reconciles them, and errors are retried with backoff.
import { deepFreeze } from "../../core/base/freeze.ts"
import { Table } from "../../core/base/table.ts"
import { millis, minutes, plus } from "../../core/base/time.ts"
import { apiClient, requester, receiveReplies } from "../client/api-client.ts"
import { addDue, emptyQueue } from "../client/workqueue.ts"
import { fileOf, type ProcessConfig } from "../../machine/containers/programs/contract.ts"
import { noSockets } from "../../machine/net/sockets.ts"
import type { Context, Program } from "../../core/sim/types.ts"
import { clockOf, crash, errorText, limitText, log, logConsole } from "./log.ts"
import { callDiscoveryTag, callTag, onResponse, reconcileNext, rejectCall, scheduleWork } from "./reconcile.ts"
import { runScript } from "./sandbox/run.ts"
import type { OperatorState } from "./state.ts"
import { parseWatchSpec } from "./watch-spec.ts"
import { discover, onDiscovery, onInformerEvent, unsynced, watchDiscoveryTag } from "./watches.ts"

declare module "../../core/sim/types.ts" {
  interface Messages {
    operator: { readonly type: "operator/start" | "operator/sync-timeout" | "operator/discover" }
  }
}

const accountDirectory = "/var/run/secrets/kubernetes.io/serviceaccount"
const startupTime = millis(50)
/** controller-runtime's default. */
const cacheSyncTimeout = minutes(2)
const rateLimit = { qps: 20, burst: 30 }
/** The token alone identifies the process. */
const noCertificate = { name: "", groups: [] }

export const operator: Program<OperatorState, ProcessConfig> = {
  name: "operator",
  start(context, config) {
    const path = config.argv[1] ?? ""
    const filename = path.slice(path.lastIndexOf("/") + 1)
    const name = filename.replace(/\.m?js$/, "")
    const { KUBERNETES_SERVICE_HOST: host = "", KUBERNETES_SERVICE_PORT: port = "443" } = config.env
    context.timer("start", plus(context.now, startupTime), { type: "operator/start" })
    return {
      config,
      script: deepFreeze({ filename, source: fileOf(context, config, path) ?? "" }),
      name,
      namespace: fileOf(context, config, `${accountDirectory}/namespace`) ?? "",
      net: noSockets(),
      client: apiClient([`${host}:${port}`], true, config.address),
      requester: requester({ name, user: noCertificate, ...rateLimit }),
      watch: undefined,
      resources: new Table(),
      informers: {},
      started: false,
      queue: emptyQueue(),
      changedChildren: new Table(),
      current: undefined,
    }
  },
  handle(state, body, context) {
    reloadToken(state, context)
    if (body.type === "operator/start") return load(state, context)
    if (body.type === "operator/discover") return discover(state, context)
    if (body.type === "operator/sync-timeout") {
      const kinds = unsynced(state).map(({ kind }) => kind)
      return crash(state, context, `timed out waiting for cache to be synced for ${kinds.join(", ")}`)
    }
    if (body.type === "operator/invalid-call") rejectCall(state, context, body)
    if (body.type === "operator/work") {
      addDue(state.queue, context.now)
      reconcileNext(state, context)
    }
    const received = receiveReplies(context, state.net, state.client, body)
    if (body.type === "informer/retry") onInformerEvent(state, context, body)
    for (const event of received?.replies ?? []) {
      if (event.tag === watchDiscoveryTag) onDiscovery(state, context, event)
      else if (event.tag === callTag || event.tag === callDiscoveryTag) onResponse(state, context, event)
      else onInformerEvent(state, context, event)
    }
    scheduleWork(state, context)
  },
}

/** The kubelet replaces the token before it expires. */
function reloadToken(state: OperatorState, context: Context): void {
  const token = fileOf(context, state.config, `${accountDirectory}/token`)
  if (token === undefined || token === state.requester.token) return
  state.requester = requester({ ...state.requester, token })
  for (const [key, informer] of Object.entries(state.informers))
    state.informers[key] = { ...informer, requester: state.requester }
}

/** Evaluates the file, and starts to watch what it exports as `watch`. */
function load(state: OperatorState, context: Context): void {
  const path = state.config.argv[1] ?? ""
  if (fileOf(context, state.config, path) === undefined)
    return crash(state, context, `cannot read ${path}; mount the operator's code there from a ConfigMap`)
  if (state.requester.token === undefined)
    return crash(state, context, `cannot read ${accountDirectory}/token; is automountServiceAccountToken false?`)
  const { messages, exceeded } = runScript(state.script, { seed: 1, startedAt: clockOf(context), responses: [] })
  for (const message of messages) logConsole(state, context, message)
  if (exceeded !== undefined) return crash(state, context, limitText(exceeded))
  const end = messages.find(({ type }) => type === "returned" || type === "failed")
  if (end?.["type"] !== "returned")
    return crash(state, context, end ? errorText(state, end) : "the file awaits a promise that is never settled")
  const watch = parseWatchSpec(end["value"])
  if (!watch.ok) return crash(state, context, watch.error)
  state.watch = deepFreeze(watch.value)
  log(state, context, "INFO", `Starting controller ${state.name}`)
  context.backgroundTimer("sync-timeout", plus(context.now, cacheSyncTimeout), { type: "operator/sync-timeout" })
  discover(state, context)
}
