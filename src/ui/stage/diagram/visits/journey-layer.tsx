import { use, useEffect, useEffectEvent, useRef, type ReactNode } from "react"
import { ViewportPortal } from "reactflow"
import type { Itinerary, Journey } from "../../../../worker/protocol/visits.ts"
import { onFrame, onJourneys } from "../../../cluster/engine/connection.ts"
import { world } from "../../../cluster/engine/world.ts"
import { isResting } from "../../../view-state/presence.ts"
import { useDirection } from "../direction.ts"
import type { Layout } from "../layout/layout.ts"
import { OtherBranchContext } from "../scene.ts"
import { Dots } from "./dots.ts"
import { LossMarks } from "./loss-marks.tsx"

/** A frame brings the requests of this long at most, and they start as far apart as they were sent. */
const spreadMillisMax = 500

interface Props {
  readonly layout: Layout
  /** For a view whose cards stand for several stops. Undefined for a request that it does not draw. */
  readonly asDrawn?: ((itinerary: Itinerary) => Itinerary | undefined) | undefined
}

/** The requests that travel through a view, and the places where some were lost. */
export function JourneyLayer({ layout, asDrawn }: Props): ReactNode {
  const isShown = useDirection(({ display }) => display.parts.includes("users"))
  if (use(OtherBranchContext) || !isShown) return null
  return (
    <ViewportPortal>
      <LossMarks layout={layout} asDrawn={asDrawn} />
      <DotLayer layout={layout} asDrawn={asDrawn} />
    </ViewportPortal>
  )
}

function DotLayer({ layout, asDrawn }: Props): ReactNode {
  const layer = useRef<HTMLDivElement>(null)
  const shown = useRef<Dots>(undefined)
  useEffect(() => shown.current?.reroute(layout), [layout])
  const show = useEffectEvent((dots: Dots, journeys: readonly Journey[], since: number): void => {
    const span = Math.max(1, world.getState().now - since)
    const spread = Math.min(spreadMillisMax, span / 1_000)
    for (const journey of journeys) {
      // At rest no dot sets out, but one that waits still gets its outcome.
      if (isResting() && !dots.has(journey.id)) continue
      const itinerary = asDrawn ? asDrawn(journey) : journey
      if (!itinerary) continue
      // On the map, one cross marks where a failure begins. A cross for each request would cover the cards that pass it on.
      const endsInside = itinerary.stops.at(-1) !== journey.stops.at(-1)
      if (endsInside && journey.outcome === "waiting") continue
      const isPassedOn = endsInside && journey.outcome === "lost"
      const drawn: Journey = { ...journey, ...itinerary, ...(isPassedOn && { outcome: "unknown" }) }
      dots.show(drawn, layout, (Math.max(0, journey.sentAt - since) / span) * spread)
    }
  })
  useEffect(() => {
    if (!layer.current) return undefined
    const dots = new Dots(layer.current)
    shown.current = dots
    const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)")
    const subscriptions = [
      onFrame(() => dots.sweep()),
      onJourneys((journeys, since) => reducedMotion.matches || show(dots, journeys, since)),
      // The requests on screen do not belong to the moment that a seek has led to, and a level may hide them.
      world.subscribe(({ now, branch, booted, playing, end, policy }, before) => {
        const hasJumped = now < before.now || (!playing && !before.playing && now !== before.now && now < end)
        if (hasJumped || branch !== before.branch || booted !== before.booted || policy.level !== before.policy.level)
          dots.clear()
      }),
    ]
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe()
      dots.clear()
    }
  }, [])
  return <div ref={layer} aria-hidden="true" className="absolute z-1" data-testid="request-dots" data-no-export />
}
