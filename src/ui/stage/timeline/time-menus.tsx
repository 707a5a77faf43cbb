import * as Dropdown from "@radix-ui/react-dropdown-menu"
import type { ReactNode } from "react"
import { pace } from "../../cluster/engine/connection.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { MenuItems } from "../../widgets/menu-items.tsx"
import { menuAction, pageActions } from "../../tools/actions/page-actions.ts"
import { useText } from "../../widgets/text.ts"
import type { MenuProps } from "../../widgets/menu-button.tsx"
import { Menu, RadioChoice } from "../../widgets/menu.tsx"
import { realTime, speeds, speedText } from "../../view-state/speed.ts"

/** Real time and faster in one column, slow motion in the other. */
const speedChoices = [...speeds.slice(realTime), ...speeds.slice(0, realTime).toReversed()]

/** The list of simulation speeds. */
export function SpeedMenu(props: MenuProps): ReactNode {
  const t = useText()
  const speed = useWorld((state) => state.speed)
  const playing = useWorld((state) => state.playing)
  return (
    <Menu {...props} side="top" align="start">
      <Dropdown.RadioGroup value={speedText(speed)} className="grid grid-flow-col grid-rows-10">
        {speedChoices.map((each) => (
          <RadioChoice
            key={each}
            value={speedText(each)}
            onSelect={() => pace(playing, each)}
            data-testid={`speed-${speedText(each)}`}
          >
            {speedText(each)}
            {each === 1 && <span className="text-small text-muted">{t("help>press>realTime")}</span>}
          </RadioChoice>
        ))}
      </Dropdown.RadioGroup>
    </Menu>
  )
}

/** The time controls that a beginner does not need. */
export function MoreMenu(props: MenuProps): ReactNode {
  const t = useText()
  const following = useWorld((state) => state.following.on)
  return (
    <Menu {...props} side="top" align="start">
      <MenuItems
        actions={[
          menuAction(t, "previous-interesting", pageActions.previous),
          menuAction(t, "step", pageActions.step),
          menuAction(t, "skip-quiet", pageActions.quiet),
          menuAction(t, "follow", { ...pageActions.follow, does: following ? "follow>end" : "follow>begin" }),
          menuAction(t, "slower", pageActions.slower),
          menuAction(t, "faster", pageActions.faster),
        ]}
      />
    </Menu>
  )
}
