import { useDeferredValue, useEffect, type ComponentType } from "react"
import { usePair } from "../../cluster/engine/compared-branch.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { useText } from "../../widgets/text.ts"
import { OrphanedNodes } from "../machines/orphaned-nodes.tsx"
import { Caption } from "./caption.tsx"
import { trackCaptions } from "./captions.ts"
import { ClusterView } from "./cluster/cluster-view.tsx"
import { MapUnfold } from "./cluster/map-fold.tsx"
import { Enlarged } from "./enlarged.tsx"
import { useFocus } from "../../view-state/diagram-focus.ts"
import { trackPlacement } from "./placement.ts"
import { useDiagramRequest, useFirstHeartbeatMark, useIsLarge } from "./request.ts"
import { Toolbar } from "./toolbar/toolbar.tsx"
import { Boundary, RenderError } from "../../widgets/boundary.tsx"
import { useDiagramView } from "../../view-state/diagram-view.ts"
import type { DiagramView } from "../../../teaching/lessons/contract.ts"
import { KnowledgeGate } from "../../tools/knowledge/knowledge-bar.tsx"
import { noPanels, useShownPanels } from "./panels/shown.ts"
import { allowSlowMotion } from "../../cluster/engine/command-log.ts"
import { useCan } from "../../cluster/engine/policy.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { isSubject, useDirection, useDirectionSource } from "./direction.ts"
import { useScreen } from "../../navigation/navigate.ts"
import { awaitedIncident } from "../../navigation/screen.ts"
import { CallNote } from "./visits/call-note.tsx"
import { useMapForLargeSystems } from "./use-default-view.ts"
import { useShowsStrip } from "./history/use-strip.ts"

const loading = { placeholder: "views>loading" } as const
const Menu = lazyComponent(async () => (await import("./menu.tsx")).Menu)
const Panels = lazyComponent(async () => (await import("./panels/panels.tsx")).Panels)
const HistoryStrip = lazyComponent(async () => (await import("./history/history-strip.tsx")).HistoryStrip)
const SideBySide = lazyComponent(async () => (await import("./side-by-side.tsx")).SideBySide, loading)

const views: Readonly<Record<DiagramView, ComponentType>> = {
  cluster: ClusterView,
  application: lazyComponent(async () => (await import("./map/map-view.tsx")).MapView, loading),
  pod: lazyComponent(async () => (await import("./pod/pod-view.tsx")).PodView, loading),
  machine: lazyComponent(async () => (await import("./machine/machine-view.tsx")).MachineView, loading),
  "control-plane": lazyComponent(
    async () => (await import("./control-plane/control-plane-view.tsx")).ControlPlaneView,
    loading,
  ),
  history: lazyComponent(async () => (await import("./history/history-view.tsx")).HistoryView, loading),
  sequence: lazyComponent(async () => (await import("./sequence/sequence-view.tsx")).SequenceView, loading),
  network: lazyComponent(async () => (await import("./network/network-view.tsx")).NetworkView, loading),
  path: lazyComponent(async () => (await import("./panels/path-stage.tsx")).PathStage, {
    ...loading,
    heavy: true,
  }),
  metrics: lazyComponent(async () => (await import("./metrics/metrics-view.tsx")).MetricsView, {
    ...loading,
    heavy: true,
  }),
}

const messageViews: readonly DiagramView[] = ["cluster", "control-plane", "sequence"]
/** These count the users' requests. */
const countingViews: readonly DiagramView[] = ["cluster", "application", "history"]
/** These leave no room for a lesson's panels. */
const wideViews: readonly DiagramView[] = ["history", "sequence", "network", "path"]

/** These are one canvas, which enlarges itself in presentation mode. */
const canvasViews: readonly DiagramView[] = ["cluster", "application", "pod", "machine"]

/** The toolbar, the selected view, a lesson's panels and the caption. */
export function Diagram({ hasToolbar = true }: { readonly hasToolbar?: boolean }) {
  const t = useText()
  useEffect(trackPlacement, [])
  useEffect(trackCaptions, [])
  useFirstHeartbeatMark()
  useMapForLargeSystems()
  const view = useDiagramView((state) => state.view)
  // The sandbox says what an action caused, and leaves other messages to the views that are about them.
  const isSandbox = useScreen(({ type }) => type === "sandbox") && !isEmbedded
  useDirectionSource("sandbox", isSandbox && view === "cluster" ? { messages: "writes", wording: "plain" } : undefined)
  const isFolded = useDiagramView(({ fold }) => fold === "folded")
  const wantsPair = useDiagramView((state) => state.sideBySide)
  const hasMenu = useFocus(({ menu }) => menu !== undefined)
  const error = useWorld(({ diagram }) => diagram.error)
  const isLarge = useIsLarge()
  const { second } = usePair()
  const canPair =
    second !== undefined && (view === "history" || (!isLarge && (view === "cluster" || view === "application")))
  const isPair = canPair && wantsPair
  const showsStrip = useShowsStrip() && !isPair
  useDiagramRequest(view, isPair ? second.id : undefined, showsStrip)
  // A lesson arrives with its cluster. This lets it paint its text and set up the stage before the first layout.
  const hasCluster = useDeferredValue(useWorld(({ booted }) => booted !== undefined))
  // Without messages to watch, slow motion looks like a stall.
  const drawsMessages = useDirection(({ display }) => display.messages !== "none") && messageViews.includes(view)
  useEffect(() => allowSlowMotion(drawsMessages), [drawsMessages])
  const lessonsPanels = useShownPanels()
  const panels = wideViews.includes(view) ? noPanels : lessonsPanels
  const seesGates = useCan("seeGates")
  // The Requests view has the same path.
  const withApiRequest =
    useDirection(({ display }) => isSubject(display, "api-request")) && seesGates && view !== "path"
  // Beside any other view, a request that succeeds would only take room from the diagram.
  const hasCards = useDirection(({ display }) => display.parts.some((part) => part !== "api-request"))
  const isOnlyPanels = view === "cluster" && !hasCards && withApiRequest && !isPair
  const requested = view === "control-plane" || isOnlyPanels ? "any" : "refused"
  // Alone on the stage, a lesson's panels take the place of the request.
  const request = withApiRequest && !(isOnlyPanels && panels.length > 0) ? requested : "none"
  const showsPanels = (panels.length > 0 || withApiRequest) && !isPair
  // Until an incident opens, there is only the previous cluster to draw, or a past that is too fast to watch.
  const awaitsIncident = useScreen(awaitedIncident) !== undefined
  if (awaitsIncident)
    return <p className="grid size-full place-items-center bg-canvas p-3 text-muted">{t("scenario>preparing")}</p>
  const View = views[view]
  return (
    <section
      aria-label={t("diagram>title")}
      className="flex size-full flex-col overflow-hidden bg-canvas [container:diagram/size]"
    >
      {hasToolbar && <Toolbar canPair={canPair} />}
      <p className="sr-only">{t("diagram>hint")}</p>
      {view === "cluster" && <OrphanedNodes />}
      {(countingViews.includes(view) || showsStrip) && <CallNote withOffer isOnMap={view === "application"} />}
      <div className="flex min-h-0 flex-1 flex-col @min-[760px]/diagram:flex-row">
        <div
          id="diagram-view"
          role="tabpanel"
          aria-label={t(`views>name>${view}`)}
          className="relative isolate min-h-0 min-w-0 flex-1"
          data-testid="diagram-view"
          data-view={view}
          hidden={isOnlyPanels}
        >
          <Boundary key={view}>
            <KnowledgeGate>
              {error ? (
                <RenderError error={error} />
              ) : isPair && view !== "history" ? (
                <SideBySide view={View} />
              ) : (
                hasCluster &&
                (canvasViews.includes(view) ? (
                  <View />
                ) : (
                  <Enlarged>
                    <View />
                  </Enlarged>
                ))
              )}
            </KnowledgeGate>
          </Boundary>
          {isFolded && <MapUnfold />}
        </div>
        {showsPanels && <Panels panels={panels} request={request} isAlone={isOnlyPanels} />}
      </div>
      {showsStrip && <HistoryStrip isInteractive={hasToolbar} />}
      <Caption />
      {hasMenu && <Menu />}
    </section>
  )
}
