import { unreachable } from "../../core/base/assert.ts"
import type { Json } from "../../core/base/json.ts"
import { plus } from "../../core/base/time.ts"
import type { Registry } from "../../core/api/registry.ts"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import { fabricOf } from "../../machine/net/places.ts"
import { listen, receive, type Delivery } from "../../machine/net/rpc.ts"
import type { HttpRequest } from "../../machine/net/http.ts"
import { resume, type FlowTimer } from "../../core/sim/flows.ts"
import type { Context, Program } from "../../core/sim/types.ts"
import { onConnectionBroken } from "../etcd/client.ts"
import { loadAdmissionConfiguration } from "./admission/configuration.ts"
import { admissionPlugins } from "./admission/index.ts"
import type { AdmissionPlugin } from "./admission/plugin.ts"
import { availabilityTask, updateAvailability } from "./aggregation/availability.ts"
import { sendBookmarks } from "./cache/bookmarks.ts"
import { feedNext, onFeed, type FeedTag } from "./cache/feed.ts"
import { onWatchTimer, type WatchTimer } from "./cache/open-watch.ts"
import { readConfig } from "./config.ts"
import {
  driverOf,
  drawUid,
  onCacheWaitTimeout,
  onProgress,
  onEtcdResponse,
  type ApiDriver,
  type EtcdTag,
} from "./driver.ts"
import { reconcileDefinitions, onDefinitionResponse, onDefinitionTimer } from "./crd-controller.ts"
import { onBackend } from "./nodes/backend.ts"
import { onKubelet, onUpload, type ProxyTag } from "./nodes/proxy.ts"
import { definitionTask } from "./origin.ts"
import { resourcesOf, withDefined, type Resources } from "./resources.ts"
import { newState, type ApiServerState } from "./state.ts"
import { accept, cancelled } from "./submit.ts"
import { onBootstrapResponse, reconcileBootstrapRoles, type BootstrapTag } from "./upkeep/bootstrap-roles.ts"
import { armCompaction, onCompactionResponse, takeCompactionTurn, type CompactionTag } from "./upkeep/compaction.ts"
import { identityOf, identityTask, nextIdentityStep, onIdentityResponse } from "./upkeep/identity.ts"
import { onRepairResponse, repairAddresses, repairTask } from "./upkeep/repair-addresses.ts"
import { onPortsResponse, repairPorts, type PortsTag } from "./upkeep/repair-ports.ts"
import { checkDefaultCidr, ensureSystemObjects, onSystemObjectResponse } from "./upkeep/system-objects.ts"
import { serveTls } from "../../machine/net/sockets.ts"
import { awaitEtcd, log, logEtcdError, onEtcdDeadline } from "./log.ts"
import { onConversionTimer } from "./cache/convert-events.ts"
import type { ConversionTimer } from "./cache/watchers.ts"
import type { ProcessConfig } from "../../machine/containers/programs/contract.ts"
import { configure } from "../../machine/containers/programs/startup.ts"
import { ensureLogFile } from "./audit-log/log-file.ts"
import { armEncryptionReload, reloadEncryption } from "./encryption/reload.ts"
import { onOverdue, onQueueTimer } from "./load/queue.ts"

type Tag = BootstrapTag | EtcdTag | ProxyTag | FeedTag | CompactionTag | PortsTag

type TimerBody =
  | FlowTimer
  | WatchTimer
  | ConversionTimer
  | { readonly type: "apiserver/until" | "apiserver/overdue"; readonly flow: number }
  | { readonly type: "apiserver/definition"; readonly name: string }
  | {
      readonly type:
        | "apiserver/feed"
        | "apiserver/queue"
        | "apiserver/minute"
        | "apiserver/service-cidrs"
        | "apiserver/system-objects"
        | "apiserver/bootstrap-roles"
        | "apiserver/identity"
        | "apiserver/compaction"
        | "apiserver/ports"
        | "apiserver/etcd-deadline"
        | "apiserver/encryption"
    }

declare module "../../core/sim/types.ts" {
  interface Messages {
    apiServer: TimerBody
  }
}

/**
 * Creates the API server program for the given kinds and admission plugins. The program's config is a partial
 * `ApiServerConfig`. It connects to the etcd members in `config.etcd`, or by default to the one on its own host.
 */
function createApiServer({
  registry,
  admission = admissionPlugins,
}: {
  readonly registry: Registry
  readonly admission?: readonly AdmissionPlugin[]
}): Program<ApiServerState> {
  const resources = resourcesOf(registry)
  const driver: ApiDriver = driverOf({ resources, admission }, (state, context, task, code) =>
    onLoopbackResponse(driver, state, context, task, code),
  )
  return {
    name: "kube-apiserver",
    start,
    handle(state, body, context) {
      const deliveries = receive(context, state.net, body)
      if (!deliveries && onBackend(driver, state, context, body)) return
      if (!deliveries) return onTimer(driver, resources, state, context, body as TimerBody)
      // Handle broken connections first, so that etcd retries use a new connection.
      for (const delivery of deliveries) if (delivery.type === "broken") onBroken(state, context, delivery)
      for (const delivery of deliveries) onDelivery(driver, resources, state, context, delivery)
    },
  }
}

export const apiServer: Program<ApiServerState> = createApiServer({ registry: builtinRegistry })

function start(context: Context, config: Json): ApiServerState {
  const own = fabricOf(context).places[context.host - 1]?.address ?? ""
  const settings = Object.freeze({
    ...readConfig(config, own),
    ...loadAdmissionConfiguration(context, config),
  })
  const identity = identityOf(context.hostName)
  const state = newState(
    settings,
    settings.etcd.length > 0 ? settings.etcd : [own],
    identity,
    `${identity}_${drawUid(context)}`,
  )
  const { securePort, certificate, audit, encryption } = settings
  const process = config as ProcessConfig
  if (audit || encryption) state.process = process
  if (audit) configure(context, process, () => ensureLogFile(context, process, audit))
  armEncryptionReload(state, context)
  if (!listen(context, securePort)) context.exit(1)
  if (certificate !== "") serveTls(state.net, securePort, { certificate })
  awaitEtcd(state, context)
  feedNext(state, context)
  return state
}

function onBroken(
  state: ApiServerState,
  context: Context,
  { connection, error }: Extract<Delivery, { type: "broken" }>,
): void {
  if (onConnectionBroken(state.etcd, connection)) logEtcdError(state, context, error)
  else if (error.code === "tls") log(state, context, "I", `log.go:245] http: TLS handshake error: ${error.message}`)
}

function onDelivery(
  driver: ApiDriver,
  resources: Resources,
  state: ApiServerState,
  context: Context,
  delivery: Delivery,
): void {
  if (delivery.type === "request")
    return accept(driver, state, context, delivery.handle, delivery.payload as HttpRequest)
  if (delivery.type === "cancelled") return cancelled(driver, state, context, delivery.handle)
  if (delivery.type === "upload") return onUpload(state, context, delivery.handle, delivery.items)
  if (delivery.type === "broken") return
  const tag = delivery.tag as Tag
  if (tag.type === "kubelet") return onKubelet(driver, state, context, tag, delivery)
  if (tag.type === "feed") {
    const first = !state.feed.filled && state.upkeep.step === "none"
    const { definitions, access } = state
    if (onFeed(state, context, resources, delivery)) onProgress(driver, state, context)
    if (state.access !== access) updateAvailability(driver, state, context)
    if (first && state.feed.filled) startBackgroundTasks(driver, state, context)
    if (state.definitions !== definitions && (state.definitions.length > 0 || definitions.length > 0))
      reconcileDefinitions(driver, state, context)
    return
  }
  if (delivery.type === "chunk" || delivery.type === "ended") return
  if (tag.type === "store") onEtcdResponse(driver, state, context, tag, delivery)
  else if (tag.type === "bootstrap-roles") onBootstrapResponse(context, delivery)
  else if (tag.type === "ports") onPortsResponse(state, context, tag, delivery)
  else onCompactionResponse(state, context, tag, delivery)
}

/** Starts the server's background tasks once the caches are filled. */
function startBackgroundTasks(driver: ApiDriver, state: ApiServerState, context: Context): void {
  log(state, context, "I", `secure_serving.go:211] Serving securely on [::]:${state.config.securePort}`)
  checkDefaultCidr(state, context)
  reconcileBootstrapRoles(state, context)
  ensureSystemObjects(driver, state, context)
  nextIdentityStep(driver, state, context)
  armBookmarkTimer(state, context)
  armCompaction(state, context)
  repairPorts(state, context)
}

function armBookmarkTimer({ config }: ApiServerState, context: Context): void {
  context.backgroundTimer("minute", plus(context.now, config.bookmarkMicros), { type: "apiserver/minute" })
}

function onTimer(
  driver: ApiDriver,
  resources: Resources,
  state: ApiServerState,
  context: Context,
  body: TimerBody,
): void {
  switch (body.type) {
    case "flow/wake":
      return resume(driver, state, context, body.flow, null)
    case "apiserver/until":
      return onCacheWaitTimeout(driver, state, context, body.flow)
    case "apiserver/queue":
      return onQueueTimer(driver, state, context)
    case "apiserver/overdue":
      return onOverdue(driver, state, context, body.flow)
    case "apiserver/watch":
      return onWatchTimer(state, context, body.watch)
    case "apiserver/convert":
      return onConversionTimer(driver, state, context, body.watch)
    case "apiserver/feed":
      return feedNext(state, context)
    case "apiserver/minute":
      sendBookmarks(state, context, withDefined(resources, state.definitions))
      return armBookmarkTimer(state, context)
    case "apiserver/definition":
      return onDefinitionTimer(driver, state, context, body.name)
    case "apiserver/system-objects":
      return ensureSystemObjects(driver, state, context)
    case "apiserver/service-cidrs":
      return repairAddresses(driver, state, context)
    case "apiserver/bootstrap-roles":
      return reconcileBootstrapRoles(state, context)
    case "apiserver/identity":
      return nextIdentityStep(driver, state, context)
    case "apiserver/compaction":
      return takeCompactionTurn(state, context)
    case "apiserver/etcd-deadline":
      return onEtcdDeadline(state, context)
    case "apiserver/encryption":
      return reloadEncryption(state, context)
    case "apiserver/ports":
      return repairPorts(state, context)
    default:
      return unreachable(body)
  }
}

function onLoopbackResponse(
  driver: ApiDriver,
  state: ApiServerState,
  context: Context,
  task: string,
  code: number,
): void {
  if (task === availabilityTask) return
  if (task === repairTask) return onRepairResponse(driver, state, context)
  if (task.startsWith(definitionTask))
    return onDefinitionResponse(driver, state, context, task.slice(definitionTask.length), code)
  if (task !== identityTask) return onSystemObjectResponse(driver, state, context, Number(task.split("/")[1]), code)
  onIdentityResponse(driver, state, context, code)
  // Run the other periodic tasks along with each renewal of the server's identity Lease. A real server also runs them
  // every ten seconds, but on separate timers.
  if (state.upkeep.step !== "renew") return
  ensureSystemObjects(driver, state, context)
  repairAddresses(driver, state, context)
  updateAvailability(driver, state, context)
}
