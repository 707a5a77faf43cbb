import * as Dropdown from "@radix-ui/react-dropdown-menu"
import { History, Keyboard, Link2, Plus, Search, ToggleLeft } from "lucide-react"
import type { ReactNode } from "react"
import {
  openCommands,
  openShell,
  shellsMax,
  useTerminalTabs,
  openTerminal,
  terminalTabs,
} from "../../cluster/engine/terminal-tabs.ts"
import { isLive } from "../../platform/is-live.ts"
import { setSelection, settings, useSettings, setPreference } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { Key } from "../../widgets/icon-button.tsx"
import type { MenuProps } from "../../widgets/menu-button.tsx"
import { itemStyle, MenuItems } from "../../widgets/menu-items.tsx"
import { Choice, Menu, MenuSeparator, Submenu } from "../../widgets/menu.tsx"
import type { XtermScreen } from "./xterm-screen.ts"
import type { Text } from "../../../messages/format.ts"
import type { Action } from "../../widgets/action.ts"

const keyNames = [
  "complete",
  "history",
  "search",
  "words",
  "kill",
  "killWord",
  "yank",
  "clear",
  "interrupt",
  "end",
  "find",
  "copy",
  "leave",
] as const

const preferences = [
  { key: "screenReader", text: "terminal>screenReader", testId: "screen-reader" },
  { key: "followLines", text: "terminal>followLines", testId: "follow-lines" },
  { key: "coach", text: "coach>setting", testId: "coach-setting" },
] as const

function choose(key: (typeof preferences)[number]["key"], isOn: boolean): void {
  setPreference(key, isOn)
  // The other view of the terminal replaces this menu too.
  if (key === "screenReader") openTerminal()
}

const offeredPreferences = preferences.filter(({ key }) => !isLive || key === "screenReader")

const commandsAction = (t: Text): Action => ({
  id: "ui-commands",
  icon: History,
  name: t("terminal>page"),
  run: openCommands,
})

function openNewShell(): void {
  openShell(terminalTabs.getState().home)
  openTerminal()
}

const newShellAction = (t: Text): Action => ({
  id: "more-shells",
  icon: Plus,
  name: t("terminal>more"),
  run: openNewShell,
})

/** The actions that need no open terminal, for the palette. */
export const terminalActions = (t: Text): readonly Action[] => [
  newShellAction(t),
  commandsAction(t),
  ...offeredPreferences.map(({ key, text, testId }) => {
    const isOn = settings.getState()[key]
    const name = t(isOn ? "palette>turnOff" : "palette>turnOn", { what: t(text) })
    return { id: testId, icon: ToggleLeft, name, run: () => setPreference(key, !isOn) }
  }),
]

interface Props extends MenuProps {
  readonly screen: XtermScreen | undefined
  readonly onFind: (() => void) | undefined
}

/** The terminal's tools, preferences and shortcuts. */
export function OptionsMenu({ screen, onFind, ...props }: Props): ReactNode {
  const t = useText()
  const state = useSettings((all) => all)
  const newShell = useTerminalTabs(({ tabs }) => tabs.length > shellsMax) ? [] : [newShellAction(t)]
  const find = onFind
    ? [{ id: "terminal-search", icon: Search, name: t("terminal>find"), press: "Ctrl F", run: onFind }]
    : []
  return (
    <Menu {...props} className="w-80 max-w-[calc(100vw-16px)]">
      <MenuItems actions={[...newShell, ...find, commandsAction(t)]} />
      {screen && (
        <Submenu id="terminal-objects" icon={Link2} name={t("terminal>objects")}>
          <Objects screen={screen} />
        </Submenu>
      )}
      <Submenu id="terminal-keys" icon={Keyboard} name={t("help>keys")}>
        {keyNames.map((name) => (
          <p key={name} className="flex items-baseline justify-between gap-3 px-2 py-px text-small">
            {t(`terminal>key>${name}>does`)}
            <Key>{t(`terminal>key>${name}>keys`)}</Key>
          </p>
        ))}
        <p className="px-2 pt-1.5 pb-1 text-tiny text-muted">{t("terminal>ctrlW")}</p>
      </Submenu>
      <MenuSeparator />
      {offeredPreferences.map(({ key, text, testId }) => (
        <Choice key={key} on={state[key]} change={(on) => choose(key, on)}>
          <span className="flex-1" data-testid={testId}>
            {t(text)}
            <span className="block text-tiny text-muted">{t(`${text}Hint`)}</span>
          </span>
        </Choice>
      ))}
    </Menu>
  )
}

/** The objects in recent output, to select them without a pointer. */
function Objects({ screen }: { readonly screen: XtermScreen }): ReactNode {
  const t = useText()
  const named = screen.recentObjects()
  if (named.length === 0) return <p className="px-2 py-1 text-small text-muted">{t("terminal>noObjects")}</p>
  return named.map(({ key, name }) => (
    <Dropdown.Item key={key} className={itemStyle} onSelect={() => setSelection(key)} translate="no">
      <span className="min-w-0">
        <span className="block truncate font-mono text-small">{name}</span>
        <span className="block truncate text-tiny text-muted">{key}</span>
      </span>
    </Dropdown.Item>
  ))
}
