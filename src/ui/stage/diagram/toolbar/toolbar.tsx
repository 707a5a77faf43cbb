import { Columns2, Eye, Maximize, Pause, Play, X } from "lucide-react"
import { useEffect } from "react"
import { togglePlaying } from "../../../cluster/engine/connection.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import { lazyComponent } from "../../../widgets/lazy.tsx"
import { useText } from "../../../widgets/text.ts"
import { timeText } from "../../../cluster/engine/time-text.ts"
import { showWholeCluster, useDirection } from "../direction.ts"
import { fitDiagram, useFocus } from "../../../view-state/diagram-focus.ts"
import { useDiagramView, setPresenting, setSideBySide } from "../../../view-state/diagram-view.ts"
import { lecture } from "../../../view-state/lecture.ts"
import { collapseLastCard } from "../../../view-state/opened-cards.ts"
import { ViewTabs } from "./view-tabs.tsx"
import { SearchField } from "../../../widgets/search-field.tsx"
import { IconButton } from "../../../widgets/icon-button.tsx"
import { IconMenu } from "../../../widgets/bar-button.tsx"
import { PaneBar, PaneButtons } from "../../../widgets/pane-bar.tsx"
import { DiagramBarSlot } from "../../../widgets/slot.tsx"
import { NamespaceFilter } from "../../../tools/objects/namespace-filter.tsx"
import { useSettings } from "../../../view-state/settings.ts"
import { isCalm } from "../../../view-state/panes.ts"
import { FiringAlerts } from "./firing-alerts.tsx"
import { hasContentFor } from "../../../view-state/cluster-contents.ts"

const OptionsMenu = lazyComponent(async () => (await import("./options-menu.tsx")).OptionsMenu)
const label = "@max-[940px]/diagram:sr-only"

/** The view switcher and the diagram's tools. `canPair`: this view can show a second branch. */
export function Toolbar({ canPair }: { readonly canPair: boolean }) {
  const t = useText()
  const presenting = useDiagramView((state) => state.presenting)
  const sideBySide = useDiagramView((state) => state.sideBySide)
  const isPartial = useDirection((state) => state.isPartial)
  const isWhole = useDirection((state) => state.isWhole)
  const isCameraMoved = useFocus((state) => state.isCameraMoved)
  const isSearching = useSettings(({ search }) => search !== "")
  const hasAllTools = useSettings((state) => !isCalm(state) || state.maximized === "diagram") && !presenting
  const hasNamespaces = useSettings(
    ({ arrangement, clusterContents }) =>
      arrangement !== "sandbox" || hasContentFor(clusterContents, "namespace-filter"),
  )
  const hasSizeButton = useSettings(
    ({ arrangement, maximized }) => maximized === "diagram" || arrangement === "project" || arrangement === "scenario",
  )
  return (
    <PaneBar data-diagram-toolbar>
      <ViewTabs />
      <FiringAlerts isCrowded={hasAllTools} />
      <DiagramBarSlot.Place className="contents" />
      {isPartial && (isWhole || hasAllTools) && (
        <button
          type="button"
          aria-pressed={isWhole}
          title={t("views>tools>wholeHint")}
          className="diagram-button aria-pressed:text-accent"
          data-testid="whole-cluster"
          onClick={() => showWholeCluster(!isWhole)}
        >
          <Eye size={15} aria-hidden="true" />
          <span className={label}>{t("views>tools>whole")}</span>
        </button>
      )}
      {canPair && (
        <button
          type="button"
          aria-pressed={sideBySide}
          title={t("views>tools>sideBySideHint")}
          className="diagram-button aria-pressed:text-accent"
          data-testid="side-by-side"
          onClick={() => setSideBySide(!sideBySide)}
        >
          <Columns2 size={15} aria-hidden="true" />
          <span className={label}>{t("views>tools>sideBySide")}</span>
        </button>
      )}
      {isSearching && <SearchField className="w-36" testId="find" />}
      {isCameraMoved && (
        <IconButton icon={Maximize} label={t("views>option>fit-view>name")} onClick={fitDiagram} data-testid="fit" />
      )}
      {presenting && <PresentationControls />}
      {hasAllTools && hasNamespaces && <NamespaceFilter testId="filter" />}
      <IconMenu menu={OptionsMenu} label={t("views>tools>options")} data-testid="diagram-options" />
      {hasSizeButton && !presenting && <PaneButtons pane="diagram" isClosable={false} />}
    </PaneBar>
  )
}

const stopPresenting = (): void => setPresenting(false)

/** While this is mounted, diagram.css hides the rest of the page. */
function PresentationControls() {
  const t = useText()
  const playing = useWorld((state) => state.playing)
  const time = useWorld(({ now }) => timeText(now))
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (lecture.getState().task) return
      if (event.key !== "Escape" || document.querySelector("[role=menu], [role=dialog]")) return
      if (collapseLastCard()) event.stopPropagation()
      else stopPresenting()
    }
    const focusTabs = (): void =>
      document
        .querySelector<HTMLElement>("[data-diagram-toolbar] :is([aria-selected=true], [aria-haspopup=menu])")
        ?.focus()
    document.documentElement.toggleAttribute("data-presenting", true)
    addEventListener("keydown", onKey, true)
    focusTabs()
    return () => {
      document.documentElement.removeAttribute("data-presenting")
      removeEventListener("keydown", onKey, true)
      focusTabs()
    }
  }, [])
  const Icon = playing ? Pause : Play
  return (
    <>
      <button type="button" className="diagram-button" onClick={togglePlaying}>
        <Icon size={15} aria-hidden="true" />
        <span className={label}>
          {t(playing ? "views>tools>pause" : "views>tools>play")} {time}
        </span>
      </button>
      <button type="button" className="diagram-button" aria-keyshortcuts="Escape" onClick={stopPresenting}>
        <X size={15} aria-hidden="true" />
        <span className={label}>{t("views>tools>exit")}</span>
      </button>
    </>
  )
}
