import { expect, test } from "vitest"
import { assert } from "../../../src/core/base/assert.ts"
import type { Micros } from "../../../src/core/base/time.ts"
import { encodeSnapshot } from "../../../src/worker/history/world-snapshot.ts"
import { ObservedHistory } from "../../../src/worker/session/observed-history.ts"
import { openWorld, savedWorldOptions } from "../../../src/worker/session/open-world.ts"
import { headStart } from "../../../src/world/cluster/epoch.ts"
import { inputsOf } from "../../../src/world/cluster/recording/branch-inputs.ts"
import { parseSaved } from "../../../src/world/cluster/recording/read.ts"
import type { Topology } from "../../../src/world/cluster/topology.ts"
import type { SnapshotBytes } from "../../../src/worker/protocol/snapshot.ts"
import type { Saved } from "../../../src/core/sim/recording.ts"
import { recordingNamed } from "./files.ts"

const oneWorker = { workers: () => 1, openRemoteShards: () => [] }
const resolved = (): Promise<void> => Promise.resolve()
const restoresMax = 6
/** Long enough after an input for its command to have requests in flight. */
const inFlightMicros = 3_000

/** Compares the replay of each recording with a run that is written to a snapshot and restored several times. */
export function testSnapshots(names: readonly string[]): void {
  test.each(names)("%s has the same history and event log when it is restored from snapshots", async (name) => {
    const read = parseSaved(recordingNamed(name).text)
    assert(read.ok, "the recording is valid")
    const saved = read.value
    const replayed = (await open(saved)).observed
    let { observed, topology } = await open(saved)
    for (const at of restoreTimes(saved)) {
      await runTo(replayed, at)
      await runTo(observed, at)
      const snapshot = observed.snapshot({ topology, epochMicros: saved.epochMicros })
      // There is none while etcd is down.
      if (snapshot) ({ observed, topology } = await open(saved, await encodeSnapshot(snapshot, resolved)))
      expect(observed.history.now).toBe(at)
    }
    await runTo(replayed, saved.now)
    await runTo(observed, saved.now)
    expect(await observed.history.hash()).toBe(await replayed.history.hash())
    expect(observed.eventFeed.eventLog.toData()).toEqual(replayed.eventFeed.eventLog.toData())
  })
}

/** The end of the boot, and times just after some of the inputs. */
function restoreTimes(saved: Saved): readonly Micros[] {
  const inputs = inputsOf(saved, saved.branch)
  const stride = Math.ceil(inputs.length / restoresMax)
  const times = inputs.filter((_, i) => (inputs.length - 1 - i) % stride === 0).map(({ at }) => at + inFlightMicros)
  return [headStart, ...times.filter((at) => at > headStart && at <= saved.now)] as Micros[]
}

async function open(
  saved: Saved,
  snapshot?: SnapshotBytes,
): Promise<{ observed: ObservedHistory; topology: Topology }> {
  const world = await openWorld({ ...savedWorldOptions(saved), snapshot }, oneWorker)
  assert(!("error" in world), "the topology is valid")
  const observed = new ObservedHistory(world.history, resolved)
  if (world.snapshot) await observed.restore(world.snapshot)
  return { observed, topology: world.topology }
}

async function runTo(observed: ObservedHistory, at: Micros): Promise<void> {
  while (await observed.history.advance(at, 200)) observed.poll(false)
  observed.poll(true)
}
