import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { world } from "../engine/world.ts"
import { showTab } from "../state/settings.ts"
import { typedAhead } from "../typed-ahead.ts"

/** A terminal tab: a shell on the laptop or on a node, or the list of commands that the UI ran. */
export interface Place {
  readonly id: string
  readonly type: "laptop" | "node" | "page"
  /** The node's machine. */
  readonly host: string | undefined
  /** The shell's number on its machine, starting at 1. */
  readonly number: number
}

interface Places {
  readonly places: readonly Place[]
  readonly shown: string
  /** Incremented whenever the active tab should take keyboard focus. */
  readonly wanted: number
}

/** The most shells open at once. */
export const shellsMax = 8

let made = 0
const place = (type: Place["type"], host: string | undefined, number: number): Place => ({
  id: `${type}-${++made}`,
  type,
  host,
  number,
})

function begin(): Omit<Places, "wanted"> {
  const first = place("laptop", undefined, 1)
  return { places: [first, place("page", undefined, 1)], shown: first.id }
}

export const places = createStore<Places>()(() => ({ ...begin(), wanted: 0 }))

export const usePlaces = <T>(select: (state: Places) => T): T => useStore(places, select)

/** Activates a tab and focuses it for typing. */
export function showPlace(id: string): void {
  typedAhead.begin()
  places.setState(({ wanted }) => ({ shown: id, wanted: wanted + 1 }))
}

/** Opens another shell on the laptop or on a node. Does nothing if too many are open. */
export function openShell(host?: string): void {
  const { places: all } = places.getState()
  const alike = all.filter((each) => each.host === host && each.type !== "page")
  if (all.length > shellsMax) return
  const numbers = alike.map(({ number }) => number)
  let number = 1
  while (numbers.includes(number)) number++
  const next = place(host === undefined ? "laptop" : "node", host, number)
  const at = all.findIndex(({ type }) => type === "page")
  places.setState({ places: all.toSpliced(at, 0, next) })
  showPlace(next.id)
}

/** Whether a shell can be closed. The laptop's last one cannot. */
export const isExtra = ({ type }: Place, all: readonly Place[]): boolean =>
  type === "node" || (type === "laptop" && all.filter((each) => each.type === "laptop").length > 1)

/** Closes a shell and activates its neighbour. False for the laptop's last shell. */
export function closeShell(id: string): boolean {
  const { places: all, shown } = places.getState()
  const at = all.findIndex((each) => each.id === id)
  const closed = all[at]
  if (!closed || !isExtra(closed, all)) return false
  places.setState({ places: all.toSpliced(at, 1) })
  if (shown === id) showPlace((all[at - 1] ?? all[at + 1] ?? closed).id)
  return true
}

/** Opens the terminal at the shell that was used last. */
export function openTerminal(): void {
  const { places: all, shown } = places.getState()
  const shell = all.find(({ id, type }) => id === shown && type !== "page") ?? all[0]
  showTab("terminal")
  if (shell) showPlace(shell.id)
}

/** Opens a shell on a node. */
export function openNodeShell(host: string): void {
  showTab("terminal")
  showShellOn(host)
}

/** Shows a shell on a node, or on the laptop: the current one if it is there, else the first or a new one. */
export function showShellOn(host: string | undefined): void {
  const { places: all, shown } = places.getState()
  const shells = all.filter((each) => each.host === host && each.type !== "page")
  const open = shells.find(({ id }) => id === shown) ?? shells[0]
  if (open) showPlace(open.id)
  else openShell(host)
}

/** Opens the list of commands that the UI ran. */
export function openCommands(): void {
  const page = places.getState().places.find(({ type }) => type === "page")
  showTab("terminal")
  if (page) places.setState({ shown: page.id })
}

// A new world starts with the default tabs.
world.subscribe((state, before) => {
  if (state.booted !== before.booted && before.booted) places.setState(begin())
})
