// Stand-ins on every node need the same directory of the cluster's names, so it is kept with the state that all shards
// share. It is Orrery's own knowledge: no component of Kubernetes reads it, and no fault affects it.
import { emptyDirectory, hasEntry, type Directory, type DirectoryEntry } from "../../core/api/calls/directory.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { millis, plus } from "../../core/base/time.ts"
import type { ActorId, Context, State } from "../../core/sim/types.ts"
import { factOf, type FabricState } from "./places.ts"

declare module "../../core/sim/types.ts" {
  interface Messages {
    directory: { readonly type: "directory/entry"; readonly entry: DirectoryEntry }
  }
}

/** The time in which a message reaches all shards. */
const delay = millis(1)

/** False in a cluster before profile 7. */
export const standInsMakeCalls = (context: Context): boolean => factOf(context, "standInCalls") === true

export const directoryIn = (fabric: State): Directory => (fabric as FabricState).directory ?? emptyDirectory

export function addToDirectory(context: Context, entry: DirectoryEntry): void {
  if (hasEntry(directoryIn(context.fabric), entry)) return
  context.send(0 as ActorId, 0, plus(context.now, delay), deepFreeze({ type: "directory/entry", entry }))
}
