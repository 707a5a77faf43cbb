import { goQuote } from "../../../core/api/go-text.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { millis, seconds, type Micros } from "../../../core/base/time.ts"
import { instantAt, type Instant } from "../../../core/base/instant.ts"
import { sendRequest, type ApiReply } from "../../client/api-client.ts"
import type { Context } from "../../../core/sim/types.ts"
import { log } from "../journal.ts"
import { okBody, recordNoPressureEvents, type KubeletState, type Registration } from "../kubelet-state.ts"
import { csiNodeOf, initialNode } from "./node-status.ts"
import { reconcileSoon } from "../volumes/csi-volumes.ts"
import { statusChanged } from "./status-loop.ts"
import { failureText } from "../../client/failures.ts"
import { structured } from "../../../machine/config/klog.ts"

interface RegistrationTag {
  readonly registration: "node" | "known node" | "csinode" | "new csinode"
}

interface RegistrationTimer {
  readonly type: "kubelet/register"
  readonly step: "node" | "csinode"
  readonly node?: JsonObject
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    nodeRegistration: RegistrationTimer
  }
}

/** The first registration attempt comes after `waitFirst`. The wait doubles after each failure, up to `waitMax`. */
const waitFirst = millis(100)
const waitMax = seconds(7)
/** The CSINode is created after the plugin manager has run, 150 to 250 ms after the Node. */
const csiNodeMin = millis(150)
const csiNodeSpread = millis(100)

export const newRegistration = (): Registration => ({ registered: false, tries: 0 })

export const isRegistrationTag = (tag: unknown): tag is RegistrationTag =>
  typeof tag === "object" && tag !== null && "registration" in tag

/** Records the initial condition Events and schedules the first registration attempt. */
export function beginRegistration(state: KubeletState, context: Context): void {
  recordNoPressureEvents(state, context)
  scheduleAttempt(state, context)
}

export function attemptRegistration(state: KubeletState, context: Context, { step, node }: RegistrationTimer): void {
  if (step === "csinode" && node)
    return send(state, context, "new csinode", "POST", "/apis/storage.k8s.io/v1/csinodes", csiNodeOf(node))
  recordNoPressureEvents(state, context)
  const initial = initialNode(
    context,
    state.config,
    state.status.readiness,
    instantAt(context.epochMicros as Instant, context.now),
  )
  send(state, context, "node", "POST", "/api/v1/nodes", initial)
}

export function onRegistrationResponse(
  state: KubeletState,
  context: Context,
  event: ApiReply,
  tag: RegistrationTag,
): void {
  const status = event.type === "answer" ? event.response.status : 0
  const body = okBody(event)
  const node = isObject(body) ? body : undefined
  switch (tag.registration) {
    case "node":
      if (status === 409) return send(state, context, "known node", "GET", `/api/v1/nodes/${context.hostName}`)
      if (!node && state.client.failure) {
        const fields = { err: failureText(state.client.failure), node: context.hostName }
        log(context, "E", structured("kubelet_node_status.go:107", "Unable to register node with API server", fields))
      }
      return node ? registered(state, context, node) : scheduleAttempt(state, context)
    case "known node":
      return node ? registered(state, context, node) : scheduleAttempt(state, context)
    case "csinode":
      if (node) return onCsiNodeReady(state, context)
      statusChanged(state, context)
      return waitForCsiNode(context, state)
    default:
      return node || status === 409 ? onCsiNodeReady(state, context) : waitForCsiNode(context, state)
  }
}

function registered(state: KubeletState, context: Context, node: JsonObject): void {
  state.registration.registered = true
  log(context, "I", `kubelet_node_status.go:78] "Successfully registered node" node=${goQuote(context.hostName)}`)
  state.status.node = node
  send(state, context, "csinode", "GET", `/apis/storage.k8s.io/v1/csinodes/${context.hostName}`)
}

function onCsiNodeReady(state: KubeletState, context: Context): void {
  state.status.readiness = { ...state.status.readiness, csiNode: true }
  reconcileSoon(context)
  statusChanged(state, context)
}

function waitForCsiNode(context: Context, state: KubeletState): void {
  const timer: RegistrationTimer = {
    type: "kubelet/register",
    step: "csinode",
    ...(state.status.node ? { node: state.status.node } : {}),
  }
  context.timer("kubelet/csinode", (context.now + csiNodeMin + context.draw("csinode", csiNodeSpread)) as Micros, timer)
}

function scheduleAttempt(state: KubeletState, context: Context): void {
  const wait = Math.min(waitMax, waitFirst * (1 << Math.min(state.registration.tries++, 10)))
  const timer: RegistrationTimer = { type: "kubelet/register", step: "node" }
  context.timer("kubelet/register", (context.now + wait) as Micros, timer)
}

function send(
  state: KubeletState,
  context: Context,
  registration: RegistrationTag["registration"],
  method: "GET" | "POST",
  path: string,
  body?: JsonObject,
): void {
  sendRequest(
    context,
    state.net,
    state.client,
    state.requester,
    { method, path, ...(body ? { body } : {}) },
    Object.freeze({ registration }),
  )
}
