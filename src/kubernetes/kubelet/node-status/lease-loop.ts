import type { Json, JsonObject } from "../../../core/base/json.ts"
import { millis, seconds, type Micros } from "../../../core/base/time.ts"
import { goQuote } from "../../../core/api/go-text.ts"
import { formatMicroTime, instantAt, type Instant } from "../../../core/base/instant.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { sendRequest, type ApiReply } from "../../client/api-client.ts"
import { nothing, type Context } from "../../../core/sim/types.ts"
import { log } from "../journal.ts"
import type { KubeletState, LeaseLoop } from "../kubelet-state.ts"
import { denialIn } from "../../client/failures.ts"

/** The kubelet's nodeLeaseDurationSeconds. The Lease is renewed every quarter of it. */
export const leaseDurationSeconds = 40
const renewInterval = seconds(10)
/** Up to 4% jitter, so that a cluster's kubelets do not all renew at once. */
const jitterMax = millis(400)
const triesMax = 5
const waitFirst = millis(200)
const waitMax = seconds(7)
/** The heartbeat client's timeout equals the renewal interval. */
const timeout = renewInterval
const namespace = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"

export const newLeaseLoop = (): LeaseLoop => ({ lease: undefined, call: undefined, cause: nothing, tries: 0, waits: 0 })

/**
 * Renews the Lease. A cached Lease is updated directly, since only this kubelet writes it. If none is cached, the Lease
 * is read first.
 */
export function renewLease(state: KubeletState, context: Context): void {
  if (state.lease.call !== undefined) return
  if (state.lease.cause === nothing) state.lease.cause = context.cause
  if (state.lease.lease) update(state, context)
  else send(state, context, "get")
}

/** Handles the response to a request of the lease loop. */
export function onLeaseResponse(state: KubeletState, context: Context, event: ApiReply): void {
  const { lease: loop } = state
  const { call } = loop
  loop.call = undefined
  const status = event.type === "answer" ? event.response.status : 0
  const body = event.type === "answer" ? event.response.body : null
  if (event.type === "failed") logFailure(state, context, call, event.error.message)
  const denial = event.type === "answer" ? denialIn(event.response) : undefined
  if (denial) logError(context, call, denial)
  if (call === "update") return afterUpdate(state, context, status, body)
  if (status === 200 && call === "get") {
    loop.lease = body as ApiObject
    return update(state, context)
  }
  if (status === 404 && call === "get") return send(state, context, "node")
  // The Node owns the Lease, so none is created without a Node. The next renewal tries again.
  if (call === "node")
    return status === 200 ? create(state, context, body as JsonObject) : scheduleRenewal(state, context)
  if (status === 201) {
    loop.lease = body as ApiObject
    return scheduleRenewal(state, context)
  }
  const wait = Math.min(waitMax, waitFirst * (1 << Math.min(loop.waits++, 10)))
  context.timer("kubelet/lease", (context.now + wait) as Micros, { type: "kubelet/lease" })
}

function logFailure({ config }: KubeletState, context: Context, call: LeaseLoop["call"], why: string): void {
  const url = `${config.credentials?.url ?? `https://${config.server}:6443`}${namespace}${call === "create" ? "" : `/${context.hostName}`}?timeout=10s`
  const err = `${call === "update" ? "Put" : call === "create" ? "Post" : "Get"} ${goQuote(url)}: ${why}`
  logError(context, call, err)
}

function logError(context: Context, call: LeaseLoop["call"], err: string): void {
  log(
    context,
    "E",
    call === "update"
      ? `controller.go:195] "Failed to update lease" err=${goQuote(err)}`
      : `controller.go:145] "Failed to ensure lease exists, will retry" err=${goQuote(err)}`,
  )
}

function afterUpdate(state: KubeletState, context: Context, status: number, body: Json): void {
  const { lease: loop } = state
  if (status === 200) {
    loop.lease = body as ApiObject
    return scheduleRenewal(state, context)
  }
  // On Conflict or NotFound, read the Lease again. On any other error, try the update up to five times, then read the
  // Lease and try five more times.
  if (status === 409 || status === 404) {
    loop.lease = undefined
    return send(state, context, "get")
  }
  loop.tries++
  if (loop.tries % triesMax !== 0) return update(state, context)
  loop.lease = undefined
  if (loop.tries === triesMax) send(state, context, "get")
  else scheduleRenewal(state, context)
}

function scheduleRenewal(state: KubeletState, context: Context): void {
  state.lease.tries = 0
  state.lease.waits = 0
  const jitter = context.draw("lease jitter", jitterMax)
  context.onBehalf(state.lease.cause, () =>
    context.backgroundTimer("kubelet/lease", (context.now + renewInterval + jitter) as Micros, {
      type: "kubelet/lease",
    }),
  )
}

function update(state: KubeletState, context: Context): void {
  const lease = state.lease.lease as unknown as JsonObject
  send(state, context, "update", {
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata: lease["metadata"] ?? {},
    spec: specAt(context),
  })
}

function create(state: KubeletState, context: Context, node: JsonObject): void {
  const { name, uid } = node["metadata"] as JsonObject
  const ownerReferences = [{ apiVersion: "v1", kind: "Node", name: name ?? "", uid: uid ?? "" }]
  const metadata = { name: context.hostName, namespace: "kube-node-lease", ownerReferences }
  send(state, context, "create", {
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata,
    spec: specAt(context),
  })
}

const specAt = (context: Context): JsonObject => ({
  holderIdentity: context.hostName,
  leaseDurationSeconds,
  renewTime: formatMicroTime(instantAt(context.epochMicros as Instant, context.now)),
})

function send(state: KubeletState, context: Context, call: NonNullable<LeaseLoop["call"]>, body?: JsonObject): void {
  state.lease.call = call
  const method = call === "create" ? "POST" : call === "update" ? "PUT" : "GET"
  const path =
    call === "node"
      ? `/api/v1/nodes/${context.hostName}`
      : call === "create"
        ? namespace
        : `${namespace}/${context.hostName}`
  sendRequest(
    context,
    state.net,
    state.client,
    state.requester,
    { method, path, timeout, ...(body ? { body } : {}) },
    "lease",
  )
}
