import * as Dropdown from "@radix-ui/react-dropdown-menu"
import { Download, FileCode, Image, LayoutGrid, Map, Maximize, Presentation, ZoomIn, ZoomOut } from "lucide-react"
import type { ReactNode } from "react"
import { NamespaceItems } from "../../../tools/objects/namespaces-menu.tsx"
import { KnowledgeChoice } from "../../../tools/knowledge/knowledge-choice.tsx"
import { moveCamera } from "../../../view-state/diagram-focus.ts"
import {
  diagramView,
  offeredViews,
  showView,
  useDiagramView,
  setPresenting,
  toggleMinimap,
} from "../../../view-state/diagram-view.ts"
import { useText } from "../../../widgets/text.ts"
import { MachinesSubmenu } from "../../machines/machines-menu.tsx"
import type { Action } from "../../../widgets/action.ts"
import type { MenuProps } from "../../../widgets/menu-button.tsx"
import { MenuItems } from "../../../widgets/menu-items.tsx"
import { Choice, Menu, MenuSeparator, RadioChoice, Submenu } from "../../../widgets/menu.tsx"
import { maximizeAction } from "../../../widgets/pane-bar.tsx"
import { showWholeCluster, useDirection, chooseDisplay } from "../direction.ts"
import { DisplayMenuItems } from "../display-menu-items.tsx"
import { exportView } from "../export/export.ts"
import { PacketItems } from "../packets/packets-menu.tsx"
import { useShowsStrip } from "../history/use-strip.ts"

const options = {
  "export-png": { icon: Image, run: () => void exportView("png") },
  "export-svg": { icon: FileCode, run: () => void exportView("svg") },
  "zoom-in": { icon: ZoomIn, run: () => moveCamera("zoom-in") },
  "zoom-out": { icon: ZoomOut, run: () => moveCamera("zoom-out") },
  "fit-view": { icon: Maximize, run: () => moveCamera("fit") },
  minimap: { icon: Map, run: toggleMinimap },
  presentation: {
    icon: Presentation,
    run: () => setPresenting(!diagramView.getState().presenting),
  },
} as const

/** Everything that can be done with the diagram. */
export function OptionsMenu(props: MenuProps): ReactNode {
  const t = useText()
  const view = useDiagramView((state) => state.view)
  const { isPartial, isWhole } = useDirection((state) => state)
  const showsStrip = useShowsStrip()
  const actions = (...ids: readonly (keyof typeof options)[]): readonly Action[] =>
    ids.map((id) => ({ id, ...options[id], name: t(`views>option>${id}>name`), hint: t(`views>option>${id}>hint`) }))
  return (
    <Menu {...props} className="w-64">
      <Submenu id="views" icon={LayoutGrid} name={t("views>tools>view")}>
        <Dropdown.RadioGroup value={view} onValueChange={showView}>
          {offeredViews.map((id) => (
            <RadioChoice key={id} value={id} data-testid={`choose-view-${id}`}>
              {t(`views>name>${id}`)}
            </RadioChoice>
          ))}
        </Dropdown.RadioGroup>
      </Submenu>
      <MachinesSubmenu />
      <DisplayMenuItems />
      <Submenu id="packets" name={t("packets>title")}>
        <PacketItems />
      </Submenu>
      <Submenu id="display-namespaces" name={t("filter>namespaces")}>
        <NamespaceItems />
      </Submenu>
      <KnowledgeChoice />
      {isPartial && (
        <Choice on={isWhole} change={showWholeCluster}>
          {t("views>tools>whole")}
        </Choice>
      )}
      {view !== "history" && (
        <Choice on={showsStrip} change={(isOn) => chooseDisplay({ history: isOn ? "shown" : "hidden" })}>
          {t("history>strip")}
        </Choice>
      )}
      <MenuSeparator />
      <Submenu id="zoom" icon={ZoomIn} name={t("views>tools>zoom")}>
        <MenuItems actions={actions("zoom-in", "zoom-out", "fit-view", "minimap")} />
      </Submenu>
      <Submenu id="export" icon={Download} name={t("views>tools>export")}>
        <MenuItems actions={actions("export-png", "export-svg")} />
      </Submenu>
      <MenuItems actions={[maximizeAction(t, "diagram"), ...actions("presentation")]} />
    </Menu>
  )
}
