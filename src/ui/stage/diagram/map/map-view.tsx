import { use, useCallback, useMemo, useState, type ReactNode } from "react"
import { useCan, useShowsOnlyListed } from "../../../cluster/engine/policy.ts"
import { useScreen } from "../../../navigation/navigate.ts"
import { sendTo } from "../../../tools/actions/send-traffic.ts"
import { chooseCall, useOpenedCards } from "../../../view-state/opened-cards.ts"
import { useText } from "../../../widgets/text.ts"
import { Canvas } from "../canvas/canvas.tsx"
import type { Gestures } from "../canvas/use-cards.ts"
import { useAppearances } from "../cards/appearance.ts"
import { useDisplay } from "../direction.ts"
import { Empty } from "../empty.tsx"
import { useNamedKeys } from "../named.ts"
import { OtherBranchContext, useGraph, useScene, useVisits } from "../scene.ts"
import { JourneyLayer } from "../visits/journey-layer.tsx"
import { addCall, useCanEditCalls } from "./edit-calls.ts"
import { systemOfGraph } from "./facts.ts"
import { itineraryOn } from "./itinerary.ts"
import { mapSubject } from "./layout.ts"
import { MapBar } from "./map-bar.tsx"
import { modelOf, type MapModel } from "./model.ts"
import { isAboutInside } from "./units.ts"
import { LayoutReport, useClosing, type Closing } from "./use-closing.ts"

/** Undefined until the engine has sent the calls. */
function useModel(startsClosed: boolean): MapModel | undefined {
  const graph = useGraph()
  const appearances = useAppearances(graph)
  const [visits, display, named] = [useVisits(), useDisplay(), useNamedKeys()]
  const hasOnlyListed = useShowsOnlyListed()
  const sent = useScene(({ diagram }) => diagram.map)
  const { toggled, inside, chosenCall } = useOpenedCards((state) => state)
  const openPod = useScene(({ diagram: { pod } }) => (pod?.object.key === inside ? (pod ?? undefined) : undefined))
  const isSandbox = useScreen(({ type }) => type === "sandbox")
  const offersVisitors = useCan("changeTraffic") && isSandbox
  return useMemo(() => {
    const system = hasOnlyListed ? systemOfGraph(graph) : sent
    const choices = { toggled, startsClosed, openPod, chosenCall, offersVisitors }
    return system && modelOf({ graph, appearances, visits, system, display, named, ...choices })
  }, [
    graph,
    appearances,
    visits,
    hasOnlyListed,
    sent,
    display,
    named,
    toggled,
    startsClosed,
    openPod,
    chosenCall,
    offersVisitors,
  ])
}

/** What depends on what, and where it breaks. */
export function MapView(): ReactNode {
  const t = useText()
  const podCount = useGraph().objects.reduce(
    (sum, { key, workload, wanted = 1 }) => sum + (key === workload ? wanted : 0),
    0,
  )
  const { startsClosed, onLayout } = useClosing(podCount)
  const model = useModel(startsClosed)
  if (!model) return null
  return model.graph.nodes.length === 0 ? (
    <Empty text={t("views>application>empty")} />
  ) : (
    <SystemMap model={model} onLayout={onLayout} />
  )
}

interface Props extends Pick<Closing, "onLayout"> {
  readonly model: MapModel
}

function SystemMap({ model, onLayout }: Props): ReactNode {
  const { facts, entrances, nodeOf, units } = model
  const subject = useMemo(() => mapSubject(model), [model])
  const isOtherBranch = use(OtherBranchContext)
  const isLesson = useScreen(({ type }) => type === "lesson")
  const canEdit =
    useCanEditCalls() && !isOtherBranch && facts.system.workloads.some(({ editable }) => editable.length > 0)
  const [refusal, setRefusal] = useState<string>()
  const add = (from: string, to: string): void => setRefusal(from === to ? undefined : addCall(from, to, facts.system))
  const connects = useCallback((id: string) => units.some(({ key }) => key === id), [units])
  const gestures: Gestures = {
    onCardClick({ id }) {
      const target = entrances.find((each) => each.id === id)?.offer?.target
      if (target !== undefined) sendTo(target)
      return target !== undefined
    },
    onChooseWire(id) {
      setRefusal(undefined)
      chooseCall(id)
    },
    ...(canEdit && {
      connects,
      onConnect(from, to) {
        const callee = nodeOf.get(to)
        if (callee && connects(callee)) add(from, callee)
      },
    }),
  }
  // In a lesson, open cards say their faults themselves, and need the room.
  const hasBar = !model.isDetailed || (!isLesson && units.length > 1) || facts.chosenCall !== undefined
  // On a phone, a lesson's map needs the room more than the hint does.
  const hasOnlyHint = isLesson && facts.system.faults.length === 0 && facts.chosenCall === undefined && !refusal
  const isAsDefault = facts.toggled.size === 0 && !facts.openPod && !isAboutInside(facts)
  const canClose = model.isDetailed && units.length > 1 && isAsDefault
  return (
    <div className="relative flex size-full flex-col">
      <div className="min-h-0 flex-1">
        <Canvas subject={subject} gestures={gestures}>
          {(_, layout) => (
            <>
              <JourneyLayer layout={layout} asDrawn={(itinerary) => itineraryOn(model, itinerary)} />
              <LayoutReport report={() => onLayout(layout, canClose)} />
            </>
          )}
        </Canvas>
      </div>
      {hasBar && (
        <div className={hasOnlyHint ? "contents @max-[420px]/diagram:hidden" : "contents"}>
          <MapBar
            model={model}
            onAdd={canEdit ? add : undefined}
            refusal={refusal}
            onDismiss={() => setRefusal(undefined)}
          />
        </div>
      )}
    </div>
  )
}
