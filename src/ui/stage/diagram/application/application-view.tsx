import { useMemo, type ReactNode } from "react"
import { useText } from "../../../widgets/text.ts"
import { Canvas } from "../canvas/canvas.tsx"
import { useAppearances } from "../cards/appearance.ts"
import { useDisplay } from "../direction.ts"
import { Empty } from "../empty.tsx"
import { useHasManyPods } from "../request.ts"
import { useGraph, useVisits } from "../scene.ts"
import { JourneyLayer } from "../visits/journey-layer.tsx"
import { applicationSubject, shownGraph } from "./layout.ts"
import { withSampledPods } from "./table.ts"

/** How an application's objects refer to each other, whichever nodes they run on. */
export function ApplicationView(): ReactNode {
  const t = useText()
  const whole = useGraph()
  const isSampled = useHasManyPods()
  const display = useDisplay()
  const graph = useMemo(
    () => shownGraph(isSampled ? withSampledPods(whole) : whole, display),
    [whole, isSampled, display],
  )
  const appearances = useAppearances(whole)
  const visits = useVisits()
  const subject = useMemo(
    () => applicationSubject({ graph, appearances, visits, isSampled }),
    [graph, appearances, visits, isSampled],
  )
  const isEmpty = graph.objects.every(({ key }) => key === "services/default/kubernetes")
  return isEmpty ? (
    <Empty text={t("views>application>empty")} />
  ) : (
    <Canvas subject={subject}>{(_, layout) => <JourneyLayer layout={layout} />}</Canvas>
  )
}
