import { fingerprint } from "../../core/base/hash.ts"
import { equalJson } from "../../core/base/json.ts"
import { never, type Micros } from "../../core/base/time.ts"
import { snapshotFormat } from "../../world/cluster/snapshot-format.ts"
import type { Topology } from "../../world/cluster/topology.ts"
import type { SnapshotBytes } from "../protocol/snapshot.ts"
import type { Input } from "../../core/sim/recording.ts"
import { readSnapshot } from "../../core/sim/snapshot/read.ts"
import { writeSnapshot } from "../../core/sim/snapshot/write.ts"
import type { EventLogData } from "./event-log.ts"
import type { PortableCheckpoint } from "./history.ts"
import { clockSeconds, recordedSeconds, type CommitTime } from "../../core/sim/commit-times.ts"

/** Everything that determines a history. */
export interface Origin {
  readonly topology: Topology
  readonly epochMicros: number
  readonly inputs: readonly Input[]
}

/** A world at one time, with its event log. It is a cache: replaying its origin gives the same. */
export interface WorldSnapshot extends Omit<Origin, "inputs"> {
  /** Of the inputs that the checkpoint has received. */
  readonly inputsHash: string
  readonly checkpoint: PortableCheckpoint
  readonly eventLog: EventLogData
}

export const hashInputs = (inputs: readonly Input[]): string =>
  fingerprint(JSON.stringify(inputs.map(({ at, to, body }) => [at, to, body])), 1)

/** Whether replaying `origin` up to `until` passes through the snapshot's state. */
export function isOnTheWay(snapshot: WorldSnapshot, { topology, epochMicros, inputs }: Origin, until: Micros): boolean {
  const { kernel, inputCount } = snapshot.checkpoint
  return (
    kernel.now <= until &&
    kernel.now < (inputs[inputCount]?.at ?? never) &&
    snapshot.epochMicros === epochMicros &&
    equalJson(snapshot.topology, topology) &&
    snapshot.inputsHash === hashInputs(inputs.slice(0, inputCount))
  )
}

/** Whether a replay with these recorded times would give the snapshot's commits the same ids. */
export const hasCommitTimes = ({ checkpoint, epochMicros }: WorldSnapshot, recorded: readonly CommitTime[]): boolean =>
  (checkpoint.kernel.commits ?? []).every(
    ({ key, at, seconds }) => seconds === (recordedSeconds(recorded, key, at) ?? clockSeconds(epochMicros, at)),
  )

/** Serialises and compresses a snapshot. `yieldToTasks` is called every few milliseconds. */
export async function encodeSnapshot(
  snapshot: WorldSnapshot,
  yieldToTasks: () => Promise<void>,
): Promise<SnapshotBytes> {
  const writing = writeSnapshot(snapshot, snapshotFormat)
  let step = writing.next()
  for (; !step.done; step = writing.next()) await yieldToTasks()
  const compressed = new Blob([step.value]).stream().pipeThrough(new CompressionStream("gzip"))
  return new Uint8Array(await new Response(compressed).arrayBuffer())
}

/** Returns undefined if the bytes are damaged or another engine wrote them. */
export async function decodeSnapshot(bytes: SnapshotBytes): Promise<WorldSnapshot | undefined> {
  try {
    const text = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).text()
    return readSnapshot(text, snapshotFormat) as WorldSnapshot | undefined
  } catch {
    return undefined
  }
}
