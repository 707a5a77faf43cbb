import type { JsonObject } from "../../base/json.ts"
import type { PlayInput } from "../../protocol/scenario.ts"
import { pace, tellPlay } from "../engine/connection.ts"
import { world, worldOpens, type World } from "../engine/world.ts"
import { isEmbedded } from "./is-embedded.ts"
import { begin, canReuseCluster } from "../keep/keeper.ts"
import { keeping } from "../keep/keeping.ts"

/** The speed during setup: slow enough to see, but short to wait for. */
const settingSpeed = 30

interface Staged {
  /** The cluster's seed and topology. */
  readonly seed: number
  readonly cluster: JsonObject
  readonly start: Extract<PlayInput, { type: "play/start" }>
  /** Called with the new cluster's ID before anything happens in it. */
  readonly opened?: (id: string) => void
}

/**
 * Opens a new cluster, or reuses an untouched one, and runs the scenario's setup. Resolves once the scenario's clock
 * has started. False if another cluster is opened first, or if the scenario is refused.
 */
export async function stagePlay({ seed, cluster, start, opened }: Staged): Promise<boolean> {
  const { booted: before } = world.getState()
  const isReady = canReuseCluster(cluster)
  if (!isReady) await begin(seed, cluster)
  opened?.(keeping.getState().id)
  if (!(await worldIs(({ booted }) => booted !== undefined && (isReady || booted !== before)))) return false
  // Pause after the first minute, so that a seed gives the same run on every machine and from the command line.
  if (!isReady) pace(false, 1)
  if (!(await worldIs(({ skipping, now }) => !skipping && now > 0))) return false
  const { refused: known } = world.getState()
  tellPlay(start)
  pace(true, settingSpeed)
  const isRefused = ({ play, refused }: World): boolean =>
    play === undefined && refused !== undefined && refused !== known
  if (!(await worldIs((state) => isRefused(state) || (state.play !== undefined && state.play.status !== "setting"))))
    return false
  pace(true, 1)
  return !isRefused(world.getState())
}

/**
 * Waits until a freshly loaded page has opened its cluster. An embed need not wait, since it opens only the scenario's
 * cluster.
 */
export const pageHasCluster = (): Promise<void> => (isEmbedded ? Promise.resolve() : worldOpens())

/** Waits until a predicate holds for the world. False if another cluster replaces it first. */
function worldIs(holds: (state: World) => boolean): Promise<boolean> {
  const { id } = keeping.getState()
  return new Promise((resolve) => {
    const look = (state: World): void => {
      const isHere = keeping.getState().id === id
      if (isHere && !holds(state)) return
      stop()
      resolve(isHere)
    }
    const stop = world.subscribe(look)
    look(world.getState())
  })
}
