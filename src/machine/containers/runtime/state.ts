import type { RuntimeName } from "../../config/runtimes.ts"
import type { Result } from "../../../core/base/result.ts"
import { Table } from "../../../core/base/table.ts"
import type { Micros } from "../../../core/base/time.ts"
import { noSockets, type Sockets } from "../../net/sockets.ts"
import type { Context, EventId } from "../../../core/sim/types.ts"
import { manifestDigestOf } from "../images/content.ts"
import { referenceOf } from "../images/index.ts"
import { digestOfName } from "../../../core/api/images/digests.ts"
import { standInDigest } from "../../../core/api/images/stand-in.ts"
import type { Credentials } from "../registry/credentials.ts"
import type { Manifest } from "../registry/protocol.ts"
import type { Caller, PulledImage } from "./cri.ts"
import { imageIn, imageKey, podIn, podKey, type RuntimePod, type StoredImage } from "./records.ts"

declare module "../../../core/sim/types.ts" {
  interface Messages {
    runtimeState: { readonly type: "runtime/synced" }
  }
}

export type RuntimeConfig = {
  /** The registry's address. */
  readonly registry?: string
  /**
   * If set, each pull takes this long regardless of the image's size, unless the node already has the image or the
   * registry takes longer to respond.
   */
  readonly pullMicros?: Micros
}

/** A container runtime's in-memory state. Its durable state is on the disk; see records.ts. */
export interface RuntimeState {
  readonly name: RuntimeName
  readonly config: RuntimeConfig
  readonly net: Sockets
  readonly puller: Puller
  /** Running containers, by process. */
  readonly running: Table<number, RunningContainer>
  /** `syncing` is whether a disk sync is running, and `unsynced` whether something was written during it. */
  syncing: boolean
  unsynced: boolean
}

export interface RunningContainer {
  readonly uid: string
  readonly id: string
}

/** Pulls images one at a time. */
interface Puller {
  next: number
  readonly queue: Table<number, Pull>
  /**
   * `current` is the queue number of the pull in progress, or 0. `since` is its start time, and `connection` its
   * connection to the registry.
   */
  current: number
  since: Micros
  connection: string
  manifest: Manifest
  /** The pull's result, held until its configured duration has passed. */
  outcome: Result<PulledImage> | undefined
}

/** A queued pull request. Frozen. */
interface Pull extends Caller {
  readonly reference: string
  readonly credentials?: readonly Credentials[]
  readonly requestedAt: Micros
  /**
   * The ID of the simulation event that requested the pull. It is recorded as the pull's cause, even if the pull first
   * waits for others.
   */
  readonly cause: EventId
}

export const newRuntime = (name: RuntimeName, config: RuntimeConfig): RuntimeState => ({
  name,
  config,
  net: noSockets(),
  puller: {
    next: 1,
    queue: new Table(),
    current: 0,
    since: 0 as Micros,
    connection: "",
    manifest: Object.freeze({ sizeBytes: 0 }),
    outcome: undefined,
  },
  running: new Table(),
  syncing: false,
  unsynced: false,
})

/** Updates a Pod's record. */
export function store(state: RuntimeState, context: Context, uid: string, fields: Partial<RuntimePod>): void {
  context.disk.write(podKey(uid, state.name), { ...podIn(context.disk, uid, state.name), ...fields })
  sync(state, context)
}

export function digestOfManifest(full: string, { content, standIn, declared }: Manifest): string {
  if (content) return manifestDigestOf(content)
  if (standIn) return standInDigest(full)
  return digestOfName((declared && referenceOf(declared.name)?.full) ?? full)
}

export function storeImage(state: RuntimeState, context: Context, full: string, manifest: Manifest): void {
  const { sizeBytes, declared, content, accepted } = manifest
  const digest = digestOfManifest(full, manifest)
  const before = imageIn(context.disk, full, state.name)
  const verified = before?.digest === digest ? (before.pulledWith ?? []) : []
  const image: StoredImage = {
    sizeBytes,
    digest,
    ...(declared ? { declared } : {}),
    ...(content ? { content } : {}),
    ...(accepted ? { pulledWith: [...new Set([...verified, accepted])] } : {}),
  }
  context.disk.write(imageKey(full, state.name), image)
  sync(state, context)
}

/** Syncs the disk. Writes made during a sync are batched into the next one. */
export function sync(state: RuntimeState, context: Context): void {
  state.unsynced = state.syncing
  if (state.syncing) return
  state.syncing = true
  context.disk.sync({ type: "runtime/synced" })
}

export function synced(state: RuntimeState, context: Context): void {
  state.syncing = false
  if (state.unsynced) sync(state, context)
}

export const hexadecimal = (context: Context): string =>
  Array.from({ length: 8 }, () =>
    context
      .draw("runtime ids", 2 ** 32)
      .toString(16)
      .padStart(8, "0"),
  ).join("")
