// Pages ask for "a second terminal", or continue "inside the container". This chooses the tab for each command.
import { openShell, terminalTabs } from "../../cluster/engine/terminal-tabs.ts"
import { replaces } from "./command-kinds.ts"
import { Shell } from "./shell.ts"

/** The tab of the last ordinary command, which has the page's variables. */
let mainTab: string | undefined
/** The tabs that were opened for a watch or a server. */
const sideTabs = new Map<string, "watch" | "server">()

const laptopShells = (): readonly Shell[] =>
  terminalTabs
    .getState()
    .tabs.filter(({ type }) => type === "laptop")
    .map((tab) => new Shell(tab))

/** Undefined if no more shells can be opened. */
function newShell(): Shell | undefined {
  const before = new Set(laptopShells().map(({ id }) => id))
  openShell()
  return laptopShells().find(({ id }) => !before.has(id))
}

const isFree = ({ line }: Shell): boolean => line === undefined

/** The laptop's shell that earlier commands used. It may be busy. */
export function mainShell(): Shell | undefined {
  const shells = laptopShells().filter(({ id, isInside }) => !sideTabs.has(id) && !isInside)
  return shells.find(({ id }) => id === mainTab) ?? shells[0]
}

/** A shell at the laptop's prompt, which becomes the main one. */
export function freeShell(): Shell | undefined {
  const shells = laptopShells().filter(isFree)
  const shell =
    shells.find(({ id }) => id === mainTab) ?? shells.find(({ id }) => !sideTabs.has(id)) ?? newShell() ?? shells[0]
  mainTab = shell?.id
  if (shell) sideTabs.delete(shell.id)
  return shell
}

/**
 * An open shell in a container or on another machine. Unless the page asks for one, it must be at its prompt, and the
 * reader must not have gone back to the laptop since.
 */
export function innerShell(isAskedFor: boolean): Shell | undefined {
  const shells = laptopShells().filter(({ isInside, isAtPrompt }) => isInside && (isAskedFor || isAtPrompt))
  const current =
    shells.find(({ id }) => id === terminalTabs.getState().shown) ?? shells.find(({ id }) => id === mainTab)
  return current ?? (isAskedFor ? shells.at(-1) : undefined)
}

/** A tab for a command that does not end. One that already runs it is reused, and so is one whose command it replaces. */
export function sideShell(role: "watch" | "server", command: string): Shell | undefined {
  const shells = laptopShells().filter(({ id }) => sideTabs.get(id) === role)
  const shell =
    shells.find(({ line }) => line === command) ??
    shells.find(({ line }) => line !== undefined && replaces(command, line)) ??
    shells.find(isFree) ??
    newShell()
  if (shell) sideTabs.set(shell.id, role)
  return shell
}
