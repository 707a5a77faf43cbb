import { inHistory, useWorld } from "../../cluster/engine/world.ts"
import { useCurrentCluster } from "../../cluster/saving/current-cluster.ts"

/** Whether the page shows the past. A cluster that is still being replayed does not count. */
export function useHistory(): boolean {
  const isOpening = useCurrentCluster(({ until }) => until !== undefined)
  return useWorld(inHistory) && !isOpening
}
