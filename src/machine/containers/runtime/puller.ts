import { refusal, success, type Result } from "../../../core/base/result.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { call, hangUp, type Delivery } from "../../net/rpc.ts"
import { dial } from "../../net/sockets.ts"
import type { Context } from "../../../core/sim/types.ts"
import { baseDownloadBytes } from "../images/content.ts"
import { registryPort, type Manifest, type RegistryResponse, type RegistryRequest } from "../registry/protocol.ts"
import { respondToCall, type PulledImage, type RuntimeCall } from "./cri.ts"
import { missingImageError, unreachableRegistryError } from "./errors.ts"
import { imageIn, imagesIn } from "./records.ts"
import { digestOfManifest, storeImage, type RuntimeState } from "./state.ts"

interface PullTag {
  readonly pull: number
}

interface PullTimer {
  readonly type: "pull/done"
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    imagePuller: PullTimer
  }
}

const requestTimeout = seconds(300)

const isPullTag = (tag: unknown): tag is PullTag => typeof tag === "object" && tag !== null && "pull" in tag

/** Queues an image pull. Pulls are serialized, which is the kubelet's default. */
export function pull(
  state: RuntimeState,
  context: Context,
  { from, tag, image: reference, credentials }: Extract<RuntimeCall, { type: "cri/PullImage" }>,
): void {
  const { puller } = state
  puller.queue.set(
    puller.next++,
    Object.freeze({
      from,
      tag,
      reference,
      ...(credentials && { credentials }),
      requestedAt: context.now,
      cause: context.cause,
    }),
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
  const { reference, credentials, cause } = first[1]
  context.onBehalf(cause, () => {
    puller.connection = dial(context, net, config.registry ?? "", registryPort)
    send(state, context, { type: "manifest", reference, ...(credentials && { credentials }) })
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
    // layers. A tag that was pushed again has another digest.
    const stored = imageIn(context.disk, reference, state.name)
    if (stored && (!response.content || stored.digest === digestOfManifest(reference, response)))
      return finish(state, context, pulled(state, context))
    if (config.pullMicros === undefined)
      return send(state, context, { type: "layers", bytes: missingBytes(state, context, response) })
  }
  settle(
    state,
    context,
    response.type === "manifest" || response.type === "layers"
      ? pulled(state, context)
      : refusal(missingImageError(state.name, reference, response.type)),
  )
}

/** The base image's layers are not downloaded again. */
function missingBytes({ name }: RuntimeState, { disk }: Context, { sizeBytes, content }: Manifest): number {
  const hasBase = content && imagesIn(disk, name).some(([full, each]) => (each.content?.from ?? full) === content.from)
  return sizeBytes - (hasBase ? baseDownloadBytes(content) : 0)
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
