import * as Dropdown from "@radix-ui/react-dropdown-menu"
import { ChartGantt } from "lucide-react"
import type { ReactNode } from "react"
import { pace } from "../../cluster/engine/connection.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { MenuItems } from "../../widgets/menu-items.tsx"
import { menuAction, pageActions, type PageAction } from "../../tools/actions/page-actions.ts"
import { useText } from "../../widgets/text.ts"
import type { MenuProps } from "../../widgets/menu-button.tsx"
import { Menu, MenuSeparator, RadioChoice, Submenu } from "../../widgets/menu.tsx"
import { speeds, speedText } from "../../view-state/speed.ts"
import { can } from "../../cluster/engine/policy.ts"
import { showHistory } from "../../tools/actions/show-changes.ts"

const usualSpeeds: readonly number[] = [0.1, 1, 5, 20, 100]

/** The usual speeds, and then the time controls that a beginner does not need. */
export function SpeedMenu(props: MenuProps): ReactNode {
  const t = useText()
  const following = useWorld((state) => state.following.on)
  return (
    <Menu {...props} side="top" align="start">
      <SpeedChoices choices={usualSpeeds} />
      <MenuSeparator />
      <Submenu id="other-speeds" name={t("timeline>otherSpeeds")}>
        <SpeedChoices choices={speeds.filter((each) => !usualSpeeds.includes(each))} />
      </Submenu>
      <Submenu id="time-menu" name={t("timeline>stepping")}>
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
      </Submenu>
    </Menu>
  )
}

function SpeedChoices({ choices }: { readonly choices: readonly number[] }): ReactNode {
  const t = useText()
  const speed = useWorld((state) => state.speed)
  const playing = useWorld((state) => state.playing)
  return (
    <Dropdown.RadioGroup value={speedText(speed)}>
      {choices.map((each) => (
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
  )
}

/** The ways to look at the past, each with a line that says what it is for. */
export function HistoryMenu(props: MenuProps): ReactNode {
  const t = useText()
  const entries: readonly (readonly ["history" | "changes" | "whatIf" | "branches", PageAction])[] = [
    ["history", { icon: ChartGantt, does: "history>open", isPossible: () => can("seeHistory"), run: showHistory }],
    ["changes", pageActions.changes],
    ["whatIf", { ...pageActions.whatIf, does: "whatIf>title" }],
    ["branches", pageActions.branches],
  ]
  const actions = entries
    .filter(([, { isPossible }]) => isPossible?.() ?? true)
    .map(([id, action]) => ({ ...menuAction(t, `past-${id}`, action), hint: t(`timeline>about>${id}`) }))
  return (
    <Menu {...props} side="top">
      <MenuItems actions={actions} />
    </Menu>
  )
}
