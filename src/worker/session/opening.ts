import type { Delays } from "../../world/cluster/recording/retiming/delays.ts"
import { findTimes } from "../../world/cluster/recording/retiming/retime.ts"
import { readTopology } from "../../world/cluster/topology.ts"
import { awaitSlices } from "../history/await-slices.ts"
import type { LinkContents } from "../history/link.ts"
import type { WorkerEnvironment } from "./environment.ts"

/** Saved work that is ready to be replayed. `delays` says how its times were moved. */
export interface Opening extends LinkContents {
  readonly delays?: Delays | undefined
}

/** Retimes the work of another engine, unless its cluster is too large for one worker. */
export async function prepareOpening({ saved, view }: LinkContents, env: WorkerEnvironment): Promise<Opening> {
  const topology = readTopology(saved.topology)
  if ("error" in topology || env.workers(topology) > 1) return { saved, view }
  return { ...(await awaitSlices(findTimes(saved), () => new Promise(env.soon))), view }
}
