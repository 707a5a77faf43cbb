import * as Tabs from "@radix-ui/react-tabs"
import { Plus, X } from "lucide-react"
import { useStore } from "zustand"
import { PathOffer } from "./path-offer.tsx"
import { useText } from "../../widgets/text.ts"
import { IconButton } from "../../widgets/icon-button.tsx"
import { FocusEscapeHint } from "../../widgets/focus-escape-hint.tsx"
import { activities } from "../../view-state/terminal-activity.ts"
import {
  closeShell,
  isClosable,
  openShell,
  terminalTabs,
  shellsMax,
  showTerminalTab,
  useTerminalTabs,
  type TerminalTab,
  selectShell,
} from "../../cluster/engine/terminal-tabs.ts"
import type { XtermScreen } from "./xterm-screen.ts"
import { IconMenu } from "../../widgets/bar-button.tsx"
import { TerminalBarSlot } from "../../widgets/slot.tsx"
import { TabList } from "../../widgets/tab-list.tsx"
import { GapLink } from "./gap-link.tsx"
import { OptionsMenu } from "./options-menu.tsx"

/** The terminal's tabs, and the actions for the active one. */
export function TabBar({
  tab,
  screen,
  onFind,
}: {
  readonly tab: TerminalTab
  readonly screen: XtermScreen | undefined
  readonly onFind: (() => void) | undefined
}) {
  const t = useText()
  const all = useTerminalTabs((state) => state.tabs)
  const activity = useStore(activities)
  const open = all.filter((each) => each.type !== "page" || each === tab)
  // With one shell on the laptop there is nothing to choose, and the prompt names the machine.
  const isLoneLaptop = open.length === 1 && tab.host === undefined && !activity[tab.id]?.sshHost
  const listed = isLoneLaptop ? [] : open
  return (
    <TerminalBarSlot.Content fallbackClassName="h-8 shrink-0 border-b border-line px-1.5">
      <Tabs.Root
        value={tab.id}
        onValueChange={(id) => selectShell(id)}
        activationMode="manual"
        className="flex h-full items-center gap-0.5"
      >
        {!isLoneLaptop && (
          <TabList label={t("terminal>places")} value={tab.id}>
            {listed.map((each) => (
              <Tabs.Trigger
                key={each.id}
                value={each.id}
                className="h-6 shrink-0 rounded-card px-2 text-small text-muted hover:bg-hover hover:text-text data-[state=active]:bg-hover data-[state=active]:text-text"
                data-testid={`place-${each.host ?? each.type}${each.number > 1 ? `-${each.number}` : ""}`}
                onClick={() => showTerminalTab(each.id)}
              >
                {each.type === "page"
                  ? t("terminal>page")
                  : activity[each.id]?.sshHost
                    ? `${activity[each.id]?.sshHost} (ssh)`
                    : `${each.host ?? t("terminal>laptop")}${each.number > 1 ? ` ${each.number}` : ""}`}
              </Tabs.Trigger>
            ))}
          </TabList>
        )}
        {/* These empty, hidden panels only give each tab a panel to refer to. The real content is the rest of the terminal, which has its own label. */}
        {listed.map((each) => (
          <Tabs.Content key={each.id} value={each.id} forceMount hidden tabIndex={-1} />
        ))}
        {!isLoneLaptop && (
          <IconButton
            icon={Plus}
            label={t("terminal>more")}
            disabled={all.length > shellsMax}
            onClick={() => openShell(terminalTabs.getState().home)}
            data-testid="add-shell"
          />
        )}
        {isClosable(tab, all) && (
          <IconButton
            icon={X}
            label={t("terminal>closeShell")}
            onClick={() => closeShell(tab.id)}
            data-testid="close-shell"
          />
        )}
        <GapLink tabId={tab.id} />
        <PathOffer />
        <FocusEscapeHint />
        <IconMenu
          menu={(props) => <OptionsMenu {...props} screen={screen} onFind={onFind} />}
          label={t("terminal>options")}
          data-testid="terminal-options"
        />
      </Tabs.Root>
    </TerminalBarSlot.Content>
  )
}
