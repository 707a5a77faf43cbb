import { refusal, success, type Result } from "../../base/result.ts"
import { seconds, type Micros } from "../../base/time.ts"
import { call, hangUp, type Delivery } from "../../net/rpc.ts"
import { dial } from "../../net/sockets.ts"
import type { Body, Context } from "../../sim/types.ts"
import { registryPort, type RegistryResponse, type RegistryRequest } from "../registry.ts"
import { respondToCall, type Caller, type PulledImage } from "./cri.ts"
import { missingImageError, unreachableRegistryError } from "./errors.ts"
import { imageIn } from "./records.ts"
import { storeImage, type RuntimeState } from "./state.ts"

interface PullTag {
  readonly pull: number
}

interface PullTimer extends Body {
  readonly type: "pull/done"
}

const requestTimeout = seconds(300)

const isPullTag = (tag: unknown): tag is PullTag => typeof tag === "object" && tag !== null && "pull" in tag

/** Queues an image pull. Pulls are serialized, which is the kubelet's default. */
export function pull(state: RuntimeState, context: Context, { from, tag }: Caller, reference: string): void {
  const { puller } = state
  puller.queue.set(
    puller.next++,
    Object.freeze({ from, tag, reference, requestedAt: context.now, cause: context.cause }),
  )
  if (puller.current === 0) begin(state, context)
}

function begin(state: RuntimeState, context: Context): void {
  const { puller, net, config } = state
  const first = puller.queue.first()
  if (!first) return
  puller.current = first[0]
  puller.since = context.now
  puller.outcome = undefined
  const { reference, cause } = first[1]
  context.onBehalf(cause, () => {
    puller.connection = dial(context, net, config.registry ?? "", registryPort)
    send(state, context, { type: "manifest", reference })
  })
}

function send({ net, puller }: RuntimeState, context: Context, request: RegistryRequest): void {
  const tag: PullTag = Object.freeze({ pull: puller.current })
  call(context, net, puller.connection, Object.freeze(request), tag, requestTimeout)
}

/** Handles a network delivery for the current pull. */
export function onPullDelivery(state: RuntimeState, context: Context, delivery: Delivery): void {
  const { puller, config } = state
  if (!("tag" in delivery) || !isPullTag(delivery.tag) || delivery.tag.pull !== puller.current) return
  const reference = puller.queue.get(puller.current)?.reference ?? ""
  if (delivery.type === "failed")
    return settle(state, context, refusal(unreachableRegistryError(state.name, reference, delivery.error.message)))
  if (delivery.type !== "response") return
  const response = delivery.payload as RegistryResponse
  if (response.type === "manifest") {
    puller.manifest = response
    // If the node already has the image, for example from a pull that was ahead in the queue, skip downloading the
    // layers.
    if (imageIn(context.disk, reference, state.name)) return finish(state, context, pulled(state, context))
    if (config.pullMicros === undefined) return send(state, context, { type: "layers", bytes: response.sizeBytes })
  }
  settle(
    state,
    context,
    response.type === "manifest" || response.type === "layers"
      ? pulled(state, context)
      : refusal(missingImageError(state.name, reference, response.type)),
  )
}

function pulled({ puller }: RuntimeState, { now }: Context): Result<PulledImage> {
  const requestedAt = puller.queue.get(puller.current)?.requestedAt ?? now
  return success({
    sizeBytes: puller.manifest.sizeBytes,
    micros: (now - puller.since) as Micros,
    waitedMicros: (now - requestedAt) as Micros,
  })
}

function settle(state: RuntimeState, context: Context, outcome: Result<PulledImage>): void {
  const { puller, config } = state
  const due = puller.since + (config.pullMicros ?? 0)
  if (context.now >= due) return finish(state, context, outcome)
  puller.outcome = Object.freeze(outcome)
  const timer: PullTimer = { type: "pull/done" }
  context.timer("pull", due as Micros, timer)
}

/** Finishes a pull once its configured duration has passed. */
export function onPullTimer(state: RuntimeState, context: Context): void {
  const { outcome } = state.puller
  if (outcome) finish(state, context, outcome.ok ? pulled(state, context) : outcome)
}

function finish(state: RuntimeState, context: Context, outcome: Result<PulledImage>): void {
  const { puller, net } = state
  const done = puller.queue.get(puller.current)
  puller.queue.delete(puller.current)
  puller.current = 0
  hangUp(context, net, puller.connection)
  const { manifest } = puller
  begin(state, context)
  if (!done) return
  if (outcome.ok) storeImage(state, context, done.reference, manifest)
  respondToCall(context, done, outcome)
}
