import * as Dropdown from "@radix-ui/react-dropdown-menu"
import { Download, Eye, LayoutGrid, ZoomIn } from "lucide-react"
import type { ReactNode } from "react"
import { NamespaceItems } from "../../../tools/objects/namespaces-menu.tsx"
import { KnowledgeChoice } from "../../../tools/knowledge/knowledge-choice.tsx"
import { offeredViews, showView, useDiagramView } from "../../../view-state/diagram-view.ts"
import { useText } from "../../../widgets/text.ts"
import { MachinesSubmenu } from "../../machines/machines-menu.tsx"
import type { MenuProps } from "../../../widgets/menu-button.tsx"
import { MenuItems } from "../../../widgets/menu-items.tsx"
import { Choice, Menu, MenuSeparator, RadioChoice, Submenu } from "../../../widgets/menu.tsx"
import { maximizeAction } from "../../../widgets/pane-bar.tsx"
import { showWholeCluster, useDirection, chooseDisplay } from "../direction.ts"
import { DisplayMenuItems } from "../display-menu-items.tsx"
import { optionActions } from "./actions.ts"
import { PacketItems } from "../packets/packets-menu.tsx"
import { useShowsStrip } from "../history/use-strip.ts"

/** Everything that can be done with the diagram. */
export function OptionsMenu(props: MenuProps): ReactNode {
  const t = useText()
  const view = useDiagramView((state) => state.view)
  const { isPartial, isWhole } = useDirection((state) => state)
  const showsStrip = useShowsStrip()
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
      {isPartial && (
        <Choice on={isWhole} change={showWholeCluster}>
          {t("views>tools>whole")}
        </Choice>
      )}
      <MachinesSubmenu />
      <Submenu id="display" icon={Eye} name={t("views>display>title")}>
        <Submenu id="display-namespaces" name={t("filter>namespaces")}>
          <NamespaceItems />
        </Submenu>
        <DisplayMenuItems />
        <Submenu id="packets" name={t("packets>title")}>
          <PacketItems />
        </Submenu>
        <KnowledgeChoice />
        {view !== "history" && (
          <Choice on={showsStrip} change={(isOn) => chooseDisplay({ history: isOn ? "shown" : "hidden" })}>
            {t("history>strip")}
          </Choice>
        )}
      </Submenu>
      <MenuSeparator />
      <Submenu id="zoom" icon={ZoomIn} name={t("views>tools>zoom")}>
        <MenuItems actions={optionActions(t, "zoom-in", "zoom-out", "fit-view", "minimap")} />
      </Submenu>
      <Submenu id="export" icon={Download} name={t("views>tools>export")}>
        <MenuItems actions={optionActions(t, "export-png", "export-svg")} />
      </Submenu>
      <MenuItems actions={[maximizeAction(t, "diagram"), ...optionActions(t, "presentation")]} />
    </Menu>
  )
}
