import { useMemo, type ReactNode } from "react"
import { useStore } from "zustand"
import { groupBy } from "../../../core/base/group.ts"
import { spanAt, dotsOf, tallyAt, type Scene, type ScenePod, type ScenePlan } from "../../../worker/protocol/scene.ts"
import type { Size } from "../rect.ts"
import { timeText } from "../run-chart/amounts.ts"
import { useSize } from "../use-size.ts"
import { versionColour } from "../version-colour.ts"
import { Bins } from "./bins.tsx"
import { GaugeCard, type Gauge } from "./gauges.tsx"
import { boxStyle, layoutScene, leastHeight, ownersIn, spanIn } from "./layout.ts"
import { Members } from "./members.tsx"
import { NodeFrames } from "./node-frames.tsx"
import type { Clock, Film, Playback } from "./playback.ts"
import { PodCard, PodTile } from "./pod-card.tsx"
import { RequestLayer } from "./request-layer.tsx"
import { legsAt, legsOf, recentLosses } from "./requests.ts"
import { lossText } from "./scene-text.ts"
import { Routes } from "./traffic.tsx"
import { wiresOf } from "./wires.ts"
import { WorkloadCard } from "./workload-card.tsx"

interface Props {
  readonly scene: Scene
  readonly plan: ScenePlan
  readonly gauges: readonly Gauge[]
  readonly film: Film
  readonly playback: Playback
  readonly natural: Size
}

const zoomMax = 1.45

/** One moment of one run, as things. The rows and the text alternative say the same in words. */
export function SceneView({ scene, plan, gauges, film, playback, natural }: Props): ReactNode {
  const [width, widthRef] = useSize("clientWidth")
  const [height, heightRef] = useSize("clientHeight")
  const at = useStore(playback.store, (state) => state.at) ?? film.moment
  const clock = useStore(playback.store, (state) => state.clock)
  const comfortable = Math.max(1, Math.min(zoomMax, width / natural.width, height / natural.height))
  const zoom = height > 0 ? Math.min(comfortable, height / leastHeight(scene, plan)) : 1
  const size = useMemo(() => ({ width: width / zoom, height: height / zoom }), [width, height, zoom])
  const colourAt = useMemo(() => coloursIn(scene), [scene])
  const colourOf = (pod: number): string => colourAt(pod, at)
  const drawn = (): ReactNode => {
    if (plan.subject === "members") return <Members members={scene.members ?? []} size={size} at={at} />
    if (plan.bins) return <Bins {...{ scene, plan, size, colourOf, at }} resource={plan.bins} />
    if (plan.subject !== "values") return <Workloads {...{ scene, plan, gauges, film, size, colourAt, at, clock }} />
    return (
      <div className="scene-values flex h-full flex-col items-center justify-center gap-2">
        {gauges.map((gauge) => (
          <GaugeCard key={gauge.row.key} {...gauge} at={at} />
        ))}
      </div>
    )
  }
  return (
    <div
      ref={widthRef}
      aria-hidden="true"
      className="scene"
      data-testid="scene"
      data-subject={plan.subject}
      data-moving={clock !== undefined || undefined}
      dir="ltr"
      translate="no"
    >
      <div ref={heightRef} className="h-full">
        <div className="absolute origin-top-left" style={{ ...size, scale: zoom }}>
          {height > 0 && drawn()}
        </div>
      </div>
    </div>
  )
}

/** A Pod has the colour of its version. Each workload counts its own versions, in the order in which they appear. */
function coloursIn({ pods }: Scene): (pod: number, at: number) => string {
  const versionsOf = (own: readonly ScenePod[]): readonly (string | undefined)[] => {
    const spans = own.flatMap((pod) => pod.spans).toSorted((a, b) => a.from - b.from)
    return [...new Set(spans.map(({ version }) => version))]
  }
  const versions = new Map([...groupBy(pods, ({ workload }) => workload)].map(([name, own]) => [name, versionsOf(own)]))
  return (index, at) => {
    const { workload = "", spans = [] } = pods[index] ?? {}
    const span = spans.findLast(({ from }) => from <= at) ?? spans[0]
    return versionColour(Math.max(0, versions.get(workload)?.indexOf(span?.version) ?? 0))
  }
}

interface WorkloadsProps extends Omit<Props, "playback" | "natural"> {
  readonly size: Size
  readonly colourAt: (pod: number, at: number) => string
  readonly at: number
  readonly clock: Clock | undefined
}

function Workloads({ scene, plan, gauges, film, size, colourAt, at, clock }: WorkloadsProps): ReactNode {
  const { axis } = film
  const { pace } = clock ?? film
  const layout = useMemo(() => layoutScene(scene, plan, size), [scene, plan, size])
  const dots = useMemo(() => dotsOf(scene.traffic, axis), [scene, axis])
  const wires = useMemo(() => (plan.hasRequests ? wiresOf(layout) : undefined), [plan.hasRequests, layout])
  const legs = useMemo(
    () => (wires ? legsOf(dots, { layout, wires, pace, colourAt }) : []),
    [dots, layout, wires, pace, colourAt],
  )
  const watched = pace.watchedAt(at)
  const drawn = legsAt(legs, watched)
  const losses = recentLosses(dots, pace, at)
  // A StatefulSet's Pod has the name of the one that it replaces, but not its requests.
  const createdAt = (pod: number): number =>
    scene.pods[pod]?.spans.findLast(({ from, look }) => from <= at && look === "starting")?.from ?? -Infinity
  const servedBy = (pod: number): number | undefined =>
    plan.countsServed && dots.length > 1
      ? tallyAt(
          dots.filter((dot) => dot.pod === pod && dot.sentAt >= createdAt(pod)),
          at,
        ).served
      : undefined
  const hasRules = plan.hasRequests && scene.traffic?.entrance?.hasRules === true
  const isCutOff = (name: string | undefined): boolean =>
    spanAt(scene.nodes.find((node) => node.name === name)?.failures, at) !== undefined
  return (
    <>
      <NodeFrames columns={layout.columns} at={at} />
      {wires && (
        <Routes
          {...{ scene, layout, wires, dots, drawn, at }}
          loss={lossText(losses.get(undefined))}
          time={timeText(at, axis.until - axis.from)}
        />
      )}
      {layout.gauges && (
        <div className="absolute flex justify-center gap-2" style={boxStyle(layout.gauges)}>
          {ownersIn(scene, plan).map((workload) => (
            <WorkloadCard
              key={workload.name}
              workload={workload}
              pods={scene.pods.filter((pod) => pod.workload === workload.name)}
              at={at}
            />
          ))}
          {gauges.map((gauge) => (
            <GaugeCard key={gauge.row.key} {...gauge} at={at} />
          ))}
        </div>
      )}
      {layout.seats.map((seat) => {
        const { pod: index, from, box } = seat
        const pod = scene.pods[index]
        const span = pod && spanIn(seat, pod, at, axis)
        if (!pod || !span) return null
        const shared = { pod, span, box, at, colour: colourAt(index, at) }
        const key = `${index} ${from}`
        return layout.isTiled ? (
          <PodTile
            key={key}
            {...shared}
            isUnrouted={hasRules && !spanAt(pod.routed, at)}
            isLosing={losses.has(index)}
          />
        ) : (
          <PodCard
            key={key}
            {...shared}
            level={plan.level}
            loss={lossText(losses.get(index))}
            served={servedBy(index)}
            hasOpenRequests={drawn.some((dot) => dot.pod === index && dot.shape === "ring")}
            isCutOff={isCutOff(span.node)}
          />
        )
      })}
      <RequestLayer {...{ legs, watched, clock }} />
    </>
  )
}
