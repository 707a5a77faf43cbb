import { translateMessage } from "../../../messages/format.ts"
import { applyDraft } from "../../tools/editor/apply-draft.ts"
import { replaceDraft } from "../../tools/editor/draft.ts"
import { exampleNames } from "../../tools/editor/example-names.ts"
import { examples } from "../../tools/editor/examples.ts"
import { refuse } from "../../cluster/engine/world.ts"
import { createCluster } from "../../cluster/opening/open-cluster.ts"
import { showTab } from "../../view-state/settings.ts"
import { clusterScreen } from "./clusters.ts"
import type { DestinationOf } from "../../navigation/destination.ts"
import type { RouteContext } from "../../navigation/navigate.ts"
import type { SettledScreen } from "../../navigation/screen.ts"

/** Opens an example in the editor of a new cluster. The visitor's own cluster stays saved, and their text restorable. */
export async function routeExample(
  { name, applies }: DestinationOf<"example">,
  { signal, show, redirect }: RouteContext,
): Promise<SettledScreen> {
  const example = exampleNames.find((each) => each === name)
  if (!example) {
    const sandbox = await redirect({ type: "sandbox" })
    refuse({ message: translateMessage("share>unknownExample", { name: name.slice(0, 60) }) })
    return sandbox
  }
  show({ type: "sandbox", status: "opening" })
  await createCluster({ seed: 1, topology: {} }, signal)
  replaceDraft(examples[example])
  showTab("editor")
  if (applies) void applyDraft()
  return clusterScreen()
}
