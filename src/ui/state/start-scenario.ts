import type { JsonObject } from "../../base/json.ts"
import type { PlayInput } from "../../protocol/scenario.ts"
import { pace, tellPlay } from "../engine/connection.ts"
import { world, worldOpens, type World } from "../engine/world.ts"
import { isEmbedded } from "./is-embedded.ts"
import { begin, canReuseCluster } from "../keep/keeper.ts"
import { keeping } from "../keep/keeping.ts"

/** While the stage is set its reader sees it happen, but does not wait long. */
const settingSpeed = 30

interface Staged {
  /** The cluster's own seed, and what it is. */
  readonly seed: number
  readonly cluster: JsonObject
  readonly start: Extract<PlayInput, { type: "play/start" }>
  /** Hears the name of the new cluster before anything happens in it. */
  readonly opened?: (id: string) => void
}

/** Opens a new cluster, or takes the one that is open where that is as new as it would be, and has the stage set in it; false where another cluster was opened before that was done, or the play is refused. Then the play's clock has begun. */
export async function stagePlay({ seed, cluster, start, opened }: Staged): Promise<boolean> {
  const { booted: before } = world.getState()
  const isReady = canReuseCluster(cluster)
  if (!isReady) await begin(seed, cluster)
  opened?.(keeping.getState().id)
  if (!(await worldIs(({ booted }) => booted !== undefined && (isReady || booted !== before)))) return false
  // It stands after its first minute, so that a seed tells the same story on every machine, and from the command line.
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

/** A page that was just loaded is still opening its cluster, and does not know yet which one it has. An embed opens none but what is played. */
export const pageHasCluster = (): Promise<void> => (isEmbedded ? Promise.resolve() : worldOpens())

/** Waits until the world is so; false where another one has taken its place before. */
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
