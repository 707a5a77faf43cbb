import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { bootIdOf } from "../../../machine/containers/host/boots.ts"
import { millis, minutes, nextOnGrid, seconds, type Micros } from "../../../core/base/time.ts"
import { instantAt, type Instant } from "../../../core/base/instant.ts"
import { sendRequest, type ApiReply } from "../../client/api-client.ts"
import { hasCniConfig } from "../../../machine/config/cni.ts"
import type { Context } from "../../../core/sim/types.ts"
import { okBody, recordNodeEvent, type KubeletState, type StatusLoop } from "../kubelet-state.ts"
import { conditionsOf, extendedResourcesOf, nodeStatus, statusDiffers, underPressure } from "./node-status.ts"
import { volumesInUse } from "../volumes/csi-volumes.ts"
import { runtimeErrors } from "../kuberuntime/runtime-client.ts"

/**
 * nodeStatusUpdateFrequency: how often the kubelet computes its status. Upstream adds up to 4% jitter to each interval;
 * here the offset is chosen once.
 */
const updatePeriod = seconds(10)
/** nodeStatusReportFrequency: how often the kubelet reports an unchanged status. */
const reportPeriod = minutes(5)
/**
 * The delay before the status check that follows the creation of the CSINode. A real kubelet checks its status at this
 * interval until the node is first ready.
 */
const fastPeriod = millis(100)
/** The delay from the first report until the runtime reports that its network is ready. */
const networkMicros = millis(5)

export const newStatusLoop = (): StatusLoop => ({
  readiness: Object.freeze({
    network: false,
    csiNode: false,
    runtime: Object.freeze({ answers: true, errors: Object.freeze([]) }),
  }),
  node: undefined,
  origin: 0 as Micros,
  reportedAt: undefined,
  delay: 0,
  busy: false,
  recheck: false,
  unschedulable: false,
})

/**
 * Called when an input of the node's status has changed. Sends the first report if there has been none. Later, provided
 * that the network and the CSINode are ready, schedules a status check: after `fastPeriod` if the last report said that
 * the CSINode was missing, otherwise at once.
 */
export function statusChanged(state: KubeletState, context: Context): void {
  const { status } = state
  if (!state.registration.registered) return
  if (status.reportedAt === undefined) return status.busy ? undefined : report(state, context)
  if (isReady(status)) {
    const wait = status.readiness.csiNode && wasMissing(status) ? fastPeriod : 1
    arm(context, (context.now + wait) as Micros)
  }
}

/**
 * Called when the Node has changed in the API server. If its status differs from the kubelet's, or it was cordoned or
 * uncordoned, schedules a check for the next 10 s tick.
 */
export function nodeChanged(state: KubeletState, context: Context): void {
  const { status } = state
  const node: JsonObject | undefined = state.nodes.cache.get(context.hostName)
  if (!node) return
  status.node = node
  if (status.reportedAt === undefined || status.busy) return
  if (isCordoned(status) !== status.unschedulable || statusDiffers(statusNow(state, context), node))
    armEarlier(context, nextOnGrid(status.origin, updatePeriod, context.now))
}

/** Reports the status if it has changed or a periodic report is due. */
export function syncNodeStatus(state: KubeletState, context: Context): void {
  const { status } = state
  if (!state.registration.registered) return
  if (status.busy) {
    status.recheck = true
    return
  }
  recordSchedulableEvent(state, context)
  const due = status.reportedAt === undefined || context.now >= status.reportedAt + reportPeriod + status.delay
  if (due || statusDiffers(statusNow(state, context), status.node)) report(state, context)
  else armReport(state, context)
}

export function onStatusResponse(state: KubeletState, context: Context, event: ApiReply): void {
  const { status } = state
  const body = okBody(event)
  status.busy = false
  if (!isObject(body)) return arm(context, nextOnGrid(status.origin, updatePeriod, context.now))
  const first = status.reportedAt === undefined
  status.node = body
  status.reportedAt = context.now
  if (first) begin(state, context)
  else if (status.recheck || isCordoned(status) !== status.unschedulable) arm(context, (context.now + 1) as Micros)
  else armReport(state, context)
  status.recheck = false
}

/** After the first report, the runtime's network becomes ready and the regular ticks start. */
function begin(state: KubeletState, context: Context): void {
  const { status } = state
  status.origin = (context.now + context.draw("status grid", updatePeriod)) as Micros
  status.readiness = Object.freeze({ ...status.readiness, network: true })
  if (isReady(status)) arm(context, (context.now + networkMicros) as Micros)
  else armReport(state, context)
}

export const isCniReady = ({ config }: KubeletState, { disk }: Context): boolean =>
  !config.checksCni || hasCniConfig(disk)

const isReady = ({ readiness }: StatusLoop): boolean => readiness.network && readiness.csiNode

const wasMissing = ({ node }: StatusLoop): boolean =>
  conditionsOf(node).some(({ message }) => message.includes("CSINode"))

function statusNow(state: KubeletState, context: Context): JsonObject {
  const at = instantAt(context.epochMicros as Instant, context.now)
  const runtime = { answers: state.runtime.lostAt === undefined, errors: runtimeErrors(state, context.now) }
  const status = nodeStatus(
    context,
    state.config,
    {
      ...state.status.readiness,
      network: state.status.readiness.network && isCniReady(state, context),
      runtime,
      pressures: Object.keys(state.pressures),
    },
    conditionsOf(state.status.node),
    at,
    extendedResourcesOf(state.status.node),
  )
  const inUse = volumesInUse(state, context)
  if (inUse.length > 0) return { ...status, volumesInUse: inUse }
  // In the status patch, null removes `volumesInUse` from the Node.
  const known = state.status.node?.["status"]
  return isObject(known) && known["volumesInUse"] ? { ...status, volumesInUse: null } : status
}

function report(state: KubeletState, context: Context): void {
  const { status } = state
  const next = statusNow(state, context)
  const changed = statusDiffers(next, status.node)
  recordReboot(state, context)
  recordTransitionEvents(state, context, next)
  status.busy = true
  // After a report that changed something, shift the next periodic report by a random -50% to +50% of the period, as
  // the real kubelet does.
  status.delay = changed ? context.draw("report delay", reportPeriod) - reportPeriod / 2 : 0
  const body = patchOf(next, status.node)
  sendRequest(
    context,
    state.net,
    state.client,
    state.requester,
    {
      method: "PATCH",
      path: `/api/v1/nodes/${context.hostName}/status`,
      body,
      contentType: "application/strategic-merge-patch+json",
      timeout: updatePeriod,
    },
    "status",
  )
}

const isCordoned = ({ node }: StatusLoop): boolean => isObject(node?.["spec"]) && node["spec"]["unschedulable"] === true

/** Upstream: recordNodeSchedulableEvent. */
function recordSchedulableEvent(state: KubeletState, context: Context): void {
  const { status } = state
  if (isCordoned(status) === status.unschedulable) return
  status.unschedulable = !status.unschedulable
  recordNodeEvent(state, context, status.unschedulable ? "NodeNotSchedulable" : "NodeSchedulable")
}

/** Upstream: the MachineInfo setter of nodestatus. */
function recordReboot(state: KubeletState, context: Context): void {
  const [known, bootId] = [textAt(state.status.node ?? {}, "status", "nodeInfo", "bootID"), bootIdOf(context)]
  if (known !== "" && known !== bootId)
    recordNodeEvent(
      state,
      context,
      "Rebooted",
      `Node ${context.hostName} has been rebooted, boot id: ${bootId}`,
      "Warning",
    )
}

function recordTransitionEvents(state: KubeletState, context: Context, next: JsonObject): void {
  const before = conditionsOf(state.status.node)
  const statusOf = (type: string): string | undefined => before.find((condition) => condition.type === type)?.status
  for (const { type, status, reason } of conditionsOf({ status: next })) {
    if (type === "Ready" || status === statusOf(type)) continue
    const event = status === "True" ? underPressure[type]?.event : undefined
    recordNodeEvent(state, context, event ?? reason.replace(/^Kubelet/, "Node"))
  }
  const ready = conditionsOf({ status: next }).find(({ type }) => type === "Ready")
  if (ready && ready.status !== statusOf("Ready"))
    recordNodeEvent(state, context, ready.status === "True" ? "NodeReady" : "NodeNotReady")
}

/**
 * Builds a patch of the changed fields. Conditions, which merge by type, are always sent in full because their
 * heartbeat times differ.
 */
function patchOf(next: JsonObject, node: JsonObject | undefined): JsonObject {
  const known = isObject(node?.["status"]) ? node["status"] : {}
  const differing = Object.entries(next).filter(
    ([key, value]) => key === "conditions" || JSON.stringify(value) !== JSON.stringify(known[key]),
  )
  const status = Object.fromEntries(differing)
  // A merge patch keeps keys that it omits, so a resource that is no longer allocatable must be set to null.
  const [before, after] = [known["allocatable"], status["allocatable"]]
  if (isObject(before) && isObject(after))
    status["allocatable"] = {
      ...Object.fromEntries(
        Object.keys(before)
          .filter((name) => !(name in after))
          .map((name) => [name, null]),
      ),
      ...after,
    }
  return {
    metadata: { uid: (node?.["metadata"] as JsonObject | undefined)?.["uid"] ?? "" },
    status,
  }
}

/** Schedules a status check for the next tick, after the runtime's health or a pressure condition has changed. */
export function scheduleStatusCheck({ status }: KubeletState, context: Context): void {
  if (status.reportedAt === undefined) return
  if (!status.busy) armEarlier(context, nextOnGrid(status.origin, updatePeriod, context.now))
  else status.recheck = true
}

function armReport(state: KubeletState, context: Context): void {
  const { status } = state
  // The errors for an unresponsive runtime change over time, so check on every tick.
  if (state.runtime.lostAt !== undefined) return arm(context, nextOnGrid(status.origin, updatePeriod, context.now))
  const due = ((status.reportedAt ?? context.now) + reportPeriod + status.delay) as Micros
  arm(context, nextOnGrid(status.origin, updatePeriod, Math.max(due - 1, context.now) as Micros))
}

const arm = (context: Context, at: Micros): void =>
  context.backgroundTimer("kubelet/status", at, { type: "kubelet/status" })

function armEarlier(context: Context, at: Micros): void {
  const armed = context.armed("kubelet/status")
  if (armed === undefined || at < armed) arm(context, at)
}
