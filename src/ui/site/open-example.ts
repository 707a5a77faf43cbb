import { translateMessage } from "../../messages/format.ts"
import { latestProfile } from "../../worker/protocol/time.ts"
import { applyDraft } from "../editor/draft.ts"
import { exampleNames } from "../editor/example-names.ts"
import { loadExample } from "../editor/load-example.ts"
import { refuse, world, worldOpens } from "../engine/world.ts"
import { canReuseCluster, createCluster } from "../saved-clusters/autosave.ts"
import { showTab } from "../state/settings.ts"
import { sandboxActivity } from "../saved-clusters/cluster-store.ts"
import { savedClusters } from "../saved-clusters/state.ts"

/** Opens an example in the editor of a new cluster. The visitor's own cluster stays saved, and their text restorable. */
export async function openExample(
  { name, applies }: { readonly name: string; readonly applies: boolean },
  clusterReady: Promise<void>,
): Promise<void> {
  await clusterReady.then(worldOpens)
  const example = exampleNames.find((each) => each === name)
  if (!example) return refuse({ message: translateMessage("share>unknownExample", { name: name.slice(0, 60) }) })
  if (!canReuseCluster({ profile: latestProfile })) await openNewCluster()
  savedClusters.setState({ activity: sandboxActivity })
  await loadExample(example)
  showTab("editor")
  if (applies) await applyDraft()
}

/** Resolves once it has replaced the open cluster, which abandons the commands in progress. */
async function openNewCluster(): Promise<void> {
  const { booted: before } = world.getState()
  await createCluster(1, {})
  await new Promise<void>((resolve) => {
    const stop = world.subscribe(({ booted }) => {
      if (booted === before) return
      stop()
      resolve()
    })
  })
}
