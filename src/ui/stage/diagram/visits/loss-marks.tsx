import type { ReactNode } from "react"
import { baseName } from "../../../../core/base/base-name.ts"
import type { Text } from "../../../../messages/format.ts"
import type { Itinerary, Loss } from "../../../../worker/protocol/visits.ts"
import { useCan } from "../../../cluster/engine/policy.ts"
import { showRequestPath, useCanShowPaths } from "../../../tools/actions/request-path.ts"
import { useText } from "../../../widgets/text.ts"
import type { Layout } from "../layout/layout.ts"
import { textWidth } from "../layout/text-width.ts"
import { labelSize } from "../layout/wire.ts"
import type { Point, Rect } from "../../../widgets/rect.ts"
import { firstFreePlace, placesAround } from "../../../widgets/wires/labels.ts"
import { segmentsAlong } from "../../../widgets/wires/terrain.ts"
import { useScene } from "../scene.ts"
import { courseOf, crossRadius, type Course } from "./course.ts"

interface LossMark extends Course, Point {
  readonly words: string
  /** Undefined if the words would cover a card wherever they stood. */
  readonly label: Rect | undefined
}

const noLosses: readonly Loss[] = []
const labelHeight = 16
const nameLengthMax = 30
/** Nearer marks count as one. */
const distanceMin = 24
/** Nearer marks share their words. */
const labelDistanceMin = 120

/** A cross stands in front of its card, and not on its text. */
function inFrontOf(tip: Point, before: Point): Point {
  const [dx, dy] = [tip.x - before.x, tip.y - before.y]
  return Math.abs(dy) >= Math.abs(dx) || dy > 0
    ? { ...tip, y: tip.y - 4 * Math.sign(dy) }
    : { ...tip, x: tip.x - 3 * Math.sign(dx) }
}

function wordsOf(t: Text, { name, failure, status, stops }: Loss, { end }: Course): string {
  if (status) return t("views>loss>status", { status })
  if (name) return t("views>loss>named", { name: name.slice(0, nameLengthMax) })
  // A Service that is drawn says this on its card.
  return t(`views>loss>${failure === "noEndpoint" && stops.at(-1) === end ? "refused" : failure}`)
}

function marksOf(t: Text, losses: readonly Loss[], layout: Layout): readonly LossMark[] {
  const wires = layout.wires.filter(({ isOnDemand }) => !isOnDemand)
  const taken = [...layout.routing.terrain.obstacles, ...wires.flatMap(({ labelPlace }) => labelPlace ?? [])]
  const lines = wires.flatMap(segmentsAlong)
  // The words have a background, so they may lie on a frame's border.
  const labelPlace = (point: Point, words: string): Rect | undefined => {
    const size = { width: textWidth(words, labelSize, "bold") + 8, height: labelHeight }
    // In a low gap between two rows, the words stand a little higher than the cross.
    const anchors = [point, { ...point, y: point.y - labelHeight / 2 + 2 }]
    const places = [crossRadius + 2, 3 * crossRadius].flatMap((gap) =>
      anchors.flatMap((anchor) => placesAround(anchor, size, gap)),
    )
    return firstFreePlace(places, { ...layout.routing.terrain, obstacles: taken, frames: [] }, lines)
  }
  const workloadOf = ({ end }: Course): string | undefined =>
    layout.boxes.find(({ id }) => id === end)?.object?.workload
  const marks: LossMark[] = []
  // The newest come first, because they have the first claim to room for their words.
  for (const loss of losses.toReversed()) {
    const course = courseOf(layout, loss, false)
    const [before, tip] = course?.points.slice(-2) ?? []
    if (!course || !before || !tip) continue
    const point = loss.stops.length === 0 ? tip : inFrontOf(tip, before)
    if (marks.some(({ x, y }) => Math.hypot(x - point.x, y - point.y) < distanceMin)) continue
    const words = wordsOf(t, loss, course)
    const alike = marks.filter((mark) => mark.words === words && mark.label)
    // All Pods of a workload fail to resolve the same name. One cross says so.
    const twin = loss.name
      ? marks.find((mark) => mark.words === words && workloadOf(mark) === workloadOf(course))
      : undefined
    if (twin) continue
    const isRepeated =
      alike.length > 1 || alike.some(({ x, y }) => Math.hypot(x - point.x, y - point.y) < labelDistanceMin)
    lines.push(...segmentsAlong({ points: course.lastLeg }))
    const label = isRepeated && !loss.name ? undefined : labelPlace(point, words)
    // Without its words, a Pod's failed lookup would be taken for a request that the Pod has lost.
    if (loss.name && !label) continue
    if (label) taken.push(label)
    marks.push({ ...course, ...point, words, label })
  }
  return marks
}

interface Props {
  readonly layout: Layout
  readonly asDrawn?: ((itinerary: Itinerary) => Itinerary | undefined) | undefined
}

/** On the map, the arrows and the closed cards show where calls fail. That leaves the losses at routes and inside open cards. */
const unshown = (losses: readonly Loss[], asDrawn: NonNullable<Props["asDrawn"]>): readonly Loss[] =>
  losses.flatMap((loss) => {
    const drawn = loss.source.includes("/") ? undefined : asDrawn(loss)
    return drawn && drawn.stops.at(-1) === loss.stops.at(-1) ? { ...loss, ...drawn } : []
  })

/** A red line and a cross where requests were lost in the last seconds. They stay when nothing moves. */
export function LossMarks({ layout, asDrawn }: Props): ReactNode {
  const t = useText()
  const losses = useScene(({ diagram }) => diagram.losses ?? noLosses)
  const [showsRequests, seesGates] = [useCanShowPaths(), useCan("seeGates")]
  const opensPath = showsRequests && seesGates
  if (losses.length === 0) return null
  return (
    <svg aria-hidden="true" width={layout.width} height={layout.height} fill="none" className="absolute z-4">
      {marksOf(t, asDrawn ? unshown(losses, asDrawn) : losses, layout).map(({ x, y, lastLeg, end, words, label }) => (
        <g
          key={`${x} ${y}`}
          data-testid="loss"
          data-end={end}
          {...(opensPath && {
            className: "pointer-events-auto cursor-pointer",
            onClick: () => showRequestPath({ lostAt: baseName(end) }, false),
          })}
        >
          {opensPath && <title>{t("requestPath>offer")}</title>}
          <polyline
            pointerEvents="none"
            points={lastLeg.map((each) => `${each.x},${each.y}`).join(" ")}
            stroke="var(--problem)"
            strokeWidth="2"
          />
          <circle cx={x} cy={y} r={crossRadius} fill="var(--problem)" />
          <path d={`M${x - 3} ${y - 3}l6 6m0-6l-6 6`} stroke="var(--canvas)" strokeWidth="2" strokeLinecap="round" />
          {label && (
            <>
              <rect {...label} rx="4" fill="var(--problem-fill)" />
              <text x={label.x + 4} y={label.y + 12} fontSize={labelSize} fontWeight="600" fill="var(--problem)">
                {words}
              </text>
            </>
          )}
        </g>
      ))}
    </svg>
  )
}
