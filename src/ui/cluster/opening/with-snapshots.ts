import type { EngineHandle } from "../../../worker/protocol/protocol.ts"
import { needsNoWorld } from "../../../worker/protocol/needs-no-world.ts"
import { bootKey, type SnapshotBytes } from "../../../worker/protocol/snapshot.ts"
import { loadBootSnapshot, loadSnapshot } from "./boot-snapshots.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { findSnapshot, openingPrefix, storeSnapshot } from "../saving/snapshot-store.ts"

type SentRequest = Parameters<EngineHandle["send"]>[0]

/** After this long, running the cluster from its start is likely to be faster than waiting. */
const timeoutMillis = 3_000

/**
 * Adds a snapshot to each request that opens a world, if there is one, and stores those that the engine writes. Later
 * requests wait for it, so that the engine gets them in order. The site's snapshots are downloaded after
 * `engineDownload`: the engine then has the connection to itself, and compiles while they arrive.
 */
export function withSnapshots(engine: EngineHandle, engineDownload: Promise<void> = Promise.resolve()): EngineHandle {
  let waiting = 0
  let queue: Promise<void> = Promise.resolve()
  engine.listen((response) => {
    if (response.type === "snapshot") void storeSnapshot(response.key, response.snapshot)
  })
  return {
    ...engine,
    send(request) {
      const loading = addSnapshot(request, engineDownload)
      if (!loading && (waiting === 0 || needsNoWorld(request.type))) return engine.send(request)
      waiting++
      queue = queue.then(async () => {
        const complete = (await loading) ?? request
        waiting--
        engine.send(complete)
      })
    },
  }
}

/** Returns undefined for a request that takes no snapshot. */
function addSnapshot(request: SentRequest, engineDownload: Promise<void>): Promise<SentRequest> | undefined {
  if (request.type === "boot") {
    const path = request.prepared?.snapshotPath
    const { seed, topology, scenario } = request
    const openingSnapshotKey = scenario && !isEmbedded ? openingPrefix + bootKey(seed, topology, scenario) : undefined
    const loadBooted = (): Promise<SnapshotBytes | undefined> => loadBootSnapshot(seed, topology, scenario)
    const load = async (): Promise<SnapshotBytes | undefined> => {
      if (openingSnapshotKey !== undefined) return (await findSnapshot(openingSnapshotKey)) ?? loadBooted()
      return path === undefined ? loadBooted() : loadSnapshot(path).catch(loadBooted)
    }
    return engineDownload.then(() => inTime(load())).then((snapshot) => ({ ...request, snapshot, openingSnapshotKey }))
  }
  if (request.type === "open" && request.from.type === "saved" && request.from.snapshotKey !== undefined)
    return inTime(findSnapshot(request.from.snapshotKey)).then((snapshot) => ({ ...request, snapshot }))
  return undefined
}

const inTime = (loading: Promise<SnapshotBytes | undefined>): Promise<SnapshotBytes | undefined> =>
  new Promise((resolve) => {
    setTimeout(resolve, timeoutMillis)
    loading.then(resolve, () => resolve(undefined))
  })
