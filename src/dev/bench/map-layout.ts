// The page's part of the map's benchmarks. It imports JSX, so it runs only as a bundle.
import { en } from "../../messages/en.ts"
import { initMessages, translateMessage as t } from "../../messages/format.ts"
import { mapFactsOf } from "../../ui/stage/diagram/fixtures/systems.ts"
import { layOut } from "../../ui/stage/diagram/layout/layout.ts"
import type { Size } from "../../ui/widgets/rect.ts"
import { callsOf, isStore, workloadNames } from "./map-system.ts"

initMessages(en)
// The map adds its own messages as it loads.
const [{ mapSubject }, { modelOf }] = await Promise.all([
  import("../../ui/stage/diagram/map/layout.ts"),
  import("../../ui/stage/diagram/map/model.ts"),
])

/** Returns a function that lays out the system of a seed. Every call after the first starts from the layout before. */
export function layoutOf(seed: number, pane: Size): () => void {
  const facts = mapFactsOf({
    workloads: workloadNames.map((name, i) => ({
      name,
      namespace: "default",
      replicas: 2,
      isStore: isStore(i),
      entrance: i === 0 ? "visited" : undefined,
    })),
    calls: callsOf(seed).map((call) => ({ ...call, kind: "needed" })),
  })
  let previous: ReturnType<typeof layOut> | undefined
  return () => {
    previous = layOut(mapSubject(modelOf(facts)), previous, { t, display: facts.display, pane })
  }
}
