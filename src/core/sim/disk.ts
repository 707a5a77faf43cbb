import { deepFreeze } from "../base/freeze.ts"
import { prefixEnd, Table } from "../base/table.ts"
import type { Body, Context, Disk, DiskReader, HostSpec } from "./types.ts"

type Files = Table<string, unknown>

/** The state of a host's disk. */
export interface DiskState {
  /** The files that processes see, including unsynced writes. */
  view: Files
  /** The files that survive a crash. */
  durable: Files
  /** The files as they were when each running sync started, by sync number. */
  syncing: Table<number, Files>
  syncs: number
  /** Injected delays, added to every sync. Frozen. */
  delays: readonly DiskDelay[]
  /** When the latest sync completes. No sync overtakes an earlier one. */
  busyUntil: number
}

/** Adds `micros` to every sync of a host's disk, until the same `id` is sent with 0. Reboots do not end it. */
export interface DiskDelay {
  readonly type: "disk/delay"
  readonly id: string
  readonly micros: number
}

export const isDiskDelay = (body: Body): body is DiskDelay => body.type === "disk/delay"

/** Adds, replaces or removes a delay. */
export function setDelay(disk: DiskState, delay: DiskDelay): void {
  const others = disk.delays.filter(({ id }) => id !== delay.id)
  disk.delays = Object.freeze(delay.micros > 0 ? [...others, delay] : others)
}

/** Arrives when a sync is done; the kernel makes the writes durable, then delivers `done`. */
export interface DiskSynced {
  readonly type: "disk/synced"
  readonly sync: number
  readonly done: Body
}

declare module "./types.ts" {
  interface Messages {
    disk: DiskDelay | DiskSynced
  }
}

/** Creates a disk with these files, already synced. */
export function newDisk(files: Readonly<Record<string, unknown>> = {}): DiskState {
  const durable = new Table<string, unknown>(Object.entries(files).map(([key, value]) => [key, deepFreeze(value)]))
  return { view: durable.clone(), durable, syncing: new Table(), syncs: 0, delays: Object.freeze([]), busyUntil: 0 }
}

/** Moves a file so that the move survives a crash at once, without a sync. Returns false if the file does not exist. */
export function moveFile({ view, durable, syncing }: DiskState, from: string, to: string): boolean {
  const value = view.get(from)
  if (value === undefined) return false
  // Clone the running syncs' tables first, because checkpoints share them.
  for (const [sync, files] of syncing.clone().entries()) syncing.set(sync, files.clone())
  for (const table of [view, durable, ...syncing.values()]) {
    table.delete(from)
    table.set(to, value)
  }
  return true
}

export const cloneDisk = (disk: DiskState): DiskState => ({
  ...disk,
  view: disk.view.clone(),
  durable: disk.durable.clone(),
  syncing: disk.syncing.clone(),
})

/** Simulates a power loss by discarding unsynced writes, and the files under the `volatile` prefixes. */
export function loseUnsynced(disk: DiskState, volatile: readonly string[] = []): void {
  disk.view = disk.durable.clone()
  for (const prefix of volatile) for (const key of disk.view.keys(prefix, prefixEnd(prefix))) disk.view.delete(key)
  disk.syncing = new Table()
  disk.busyUntil = 0
}

/** Completes a sync, making all writes before it durable. Does nothing if power was lost in the meantime. */
export function makeDurable(disk: DiskState, sync: number): void {
  const synced = disk.syncing.get(sync)
  if (!synced) return
  disk.durable = synced.clone()
  for (const number of disk.syncing.keys(undefined, sync + 1)) disk.syncing.delete(number)
}

/** Builds the Disk that processes use. `host` and `context` return the current host and context. */
export function diskOf(
  host: () => { readonly disk: DiskState; readonly spec: Pick<HostSpec, "fsyncMicros"> },
  context: () => Context,
  onWrite?: (key: string) => void,
): Disk {
  const put = (key: string, value: unknown): void => {
    const { disk } = host()
    onWrite?.(key)
    if (value === undefined) disk.view.delete(key)
    else disk.view.set(key, deepFreeze(value))
  }
  return {
    read: (key) => host().disk.view.get(key),
    entries: (from, below) => host().disk.view.entries(from, below),
    write: put,
    remove: (key) => put(key, undefined),
    sync(done) {
      const { disk, spec } = host()
      const { now, self, incarnation: life } = context()
      disk.syncing.set(++disk.syncs, disk.view.clone())
      const body: DiskSynced = { type: "disk/synced", sync: disk.syncs, done }
      const doneAt = disk.delays.reduce((sum, { micros }) => sum + micros, now + spec.fsyncMicros)
      disk.busyUntil = Math.max(disk.busyUntil, doneAt)
      context().send(self, life, disk.busyUntil as typeof now, body)
    },
  }
}

export const diskReaderOf = (host: { readonly disk: DiskState } | undefined): DiskReader => ({
  read: (key) => host?.disk.view.get(key),
  entries: (from, below) => host?.disk.view.entries(from, below) ?? [],
})
