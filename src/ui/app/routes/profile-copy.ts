import type { JsonObject } from "../../../core/base/json.ts"
import { translateMessage } from "../../../messages/format.ts"
import { latestProfile } from "../../../worker/protocol/time.ts"
import { refuse, world } from "../../cluster/engine/world.ts"
import { createCluster } from "../../cluster/opening/open-cluster.ts"
import { saveCluster } from "../../cluster/saving/save.ts"
import { manifestOfObjects } from "../../cluster/sharing/object-manifest.ts"
import { readSandboxObjects } from "../../cluster/sharing/sandbox-objects.ts"
import type { RouteContext } from "../../navigation/navigate.ts"
import type { SettledScreen } from "../../navigation/screen.ts"
import { errorText } from "../../platform/error-text.ts"
import { applyDraft } from "../../tools/editor/apply-draft.ts"
import { replaceDraft } from "../../tools/editor/draft.ts"
import { showTab } from "../../view-state/settings.ts"
import { clusterScreen } from "./clusters.ts"

/** The copy gets the workers that exist now. It is set up automatically, so that it has an API server for the objects. */
export function topologyOfCopy(original: JsonObject, workers: number): JsonObject {
  const { setup: _setup, prepared: _prepared, nodesPerZone: _nodesPerZone, ...kept } = original
  return { ...kept, nodes: workers, profile: latestProfile }
}

/** Applies the user's objects from the editor of a new cluster, where an error has its line. The original stays saved. */
export async function routeProfileCopy({ signal, openPrevious }: RouteContext): Promise<SettledScreen> {
  try {
    const [objects, saved] = await Promise.all([readSandboxObjects(), saveCluster()])
    if (!saved || objects.length === 0) throw new Error(translateMessage("traffic>note>copyFailed"))
    const workers = [...world.getState().hosts.values()].filter(({ role }) => role === "worker")
    await createCluster({ seed: saved.seed, topology: topologyOfCopy(saved.topology, workers.length) }, signal)
    replaceDraft(manifestOfObjects(objects))
  } catch (error) {
    const screen = await openPrevious()
    refuse({ message: errorText(error) })
    return screen
  }
  showTab("editor")
  void applyDraft()
  return clusterScreen()
}
