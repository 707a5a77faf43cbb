import * as Dropdown from "@radix-ui/react-dropdown-menu"
import { Boxes, Clapperboard, FlaskConical, Languages, SunMoon, Zap } from "lucide-react"
import type { ReactNode } from "react"
import { menuAction, offeredActions, tabIcons, type pageActions } from "../../tools/actions/page-actions.ts"
import { openTerminal } from "../../cluster/engine/terminal-tabs.ts"
import { LectureItems } from "../../instructor/lecture/index.tsx"
import { ClusterItems } from "../saved-work/clusters-menu.tsx"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { isLive } from "../../platform/is-live.ts"
import { tabs } from "../../view-state/panes.ts"
import { showTab, themes, useSettings, setTheme } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import type { Action } from "../../widgets/action.ts"
import type { MenuProps } from "../../widgets/menu-button.tsx"
import { MenuItems } from "../../widgets/menu-items.tsx"
import { Menu, MenuHeading, MenuSeparator, RadioChoice, Submenu } from "../../widgets/menu.tsx"
import { useLanguages } from "../../learning/course/use-languages.ts"
import { LanguageChoices } from "./language-menu.tsx"
import { openInstructorTools } from "../../learning/scenario/scenario-store.ts"
import { openSandbox } from "../../navigation/links.ts"

const openFaults = (): void => void openInstructorTools()

/** Every tool and page, whether or not the activity shows a control for it. */
export function MainMenu(props: MenuProps): ReactNode {
  const t = useText()
  const { theme, arrangement } = useSettings((state) => state)
  const hasLanguages = useLanguages().length > 1 && !isEmbedded
  const isSandbox = arrangement === "sandbox"
  const actions = (...ids: readonly (keyof typeof pageActions)[]): readonly Action[] =>
    ids
      .flatMap((id) => offeredActions.filter(([name, { isPossible }]) => name === id && (isPossible?.() ?? true)))
      .map(([id, action]) => menuAction(t, `menu-${id}`, action))
  const tools = tabs
    .filter((tab) => tab !== "lesson")
    .map((tab) => ({
      id: `menu-${tab}`,
      icon: tabIcons[tab],
      name: t(`dock>${tab}`),
      run: tab === "terminal" ? openTerminal : () => showTab(tab),
    }))
  return (
    <Menu {...props} className="w-64">
      <MenuItems actions={actions("palette")} />
      <MenuSeparator />
      <MenuItems actions={[...tools, ...actions("timeline")]} />
      {!isLive && !isEmbedded && (
        <>
          <MenuSeparator />
          {!isSandbox && (
            <MenuItems
              actions={[{ id: "menu-sandbox", icon: FlaskConical, name: t("course>sandbox"), run: openSandbox }]}
            />
          )}
          <Submenu id="clusters" icon={Boxes} name={t("share>clusters")}>
            <ClusterItems />
          </Submenu>
          <MenuItems actions={actions("share")} />
          <Submenu id="instructor-menu" icon={Clapperboard} name={t("app>instructor")}>
            {isSandbox && (
              <MenuItems actions={[{ id: "menu-faults", icon: Zap, name: t("app>faults"), run: openFaults }]} />
            )}
            <MenuItems actions={actions("builder", "grade")} />
            <MenuHeading>{t("lecture>title")}</MenuHeading>
            <LectureItems />
          </Submenu>
        </>
      )}
      <MenuSeparator />
      {hasLanguages && (
        <Submenu id="language-menu" icon={Languages} name={t("app>language")}>
          <LanguageChoices />
        </Submenu>
      )}
      <Submenu id="theme-menu" icon={SunMoon} name={t("theme>title")}>
        <Dropdown.RadioGroup value={theme} aria-label={t("theme>title")}>
          {themes.map((each) => (
            <RadioChoice key={each} value={each} onSelect={() => setTheme(each)} data-testid={`theme-${each}`}>
              {t(`theme>${each}`)}
            </RadioChoice>
          ))}
        </Dropdown.RadioGroup>
      </Submenu>
      <MenuItems actions={actions("glossary", "manual", "help")} />
    </Menu>
  )
}
