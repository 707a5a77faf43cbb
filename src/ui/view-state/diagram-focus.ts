import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"

interface Focus {
  /** The id of the one card that is in the tab order. */
  readonly tabStop: string
  /** The id of the card under the pointer. */
  readonly hovered: string | undefined
  /** The id of the card whose lane in the History strip is under the pointer. */
  readonly hoveredLane: string | undefined
  /** The id of the card that has the keyboard's focus. */
  readonly focused: string | undefined
  /** Whether the user has panned or zoomed the view. */
  readonly isCameraMoved: boolean
  /** The card whose menu is open, where it opens, and the element that gets the focus back. */
  readonly menu:
    | { readonly about: string; readonly x: number; readonly y: number; readonly opener?: HTMLElement | undefined }
    | undefined
}

export const focus = createStore<Focus>()(() => ({
  tabStop: "",
  hovered: undefined,
  hoveredLane: undefined,
  focused: undefined,
  isCameraMoved: false,
  menu: undefined,
}))

export const useFocus = <T>(select: (state: Focus) => T): T => useStore(focus, select)

export const cardElement = (id: string): HTMLElement | null => document.querySelector(`[data-card="${CSS.escape(id)}"]`)

/** How many frames to wait for an element. A Pod on the overview's canvas gets one only when it becomes the tab stop. */
const framesMax = 10

/** Makes a card the tab stop and focuses it. */
export function focusCard(id: string, frames = 0): void {
  focus.setState({ tabStop: id })
  const element = cardElement(id)
  if (element) element.focus({ preventScroll: true })
  else if (frames < framesMax) requestAnimationFrame(() => focus.getState().tabStop === id && focusCard(id, frames + 1))
}

/** Moves the focus into the diagram, where it was last. */
export const focusDiagram = (): void => focusCard(focus.getState().tabStop)

/** When the menu closes, the focus returns to `opener`, or else to the card. */
export function openMenu(about: string, x: number, y: number, opener?: HTMLElement): void {
  focus.setState({ menu: { about, x, y, opener }, tabStop: about })
}

/** Opens a card's menu beside it, as for a key. */
export function openMenuAt(about: string, opener?: HTMLElement): void {
  const box = (cardElement(about) ?? opener)?.getBoundingClientRect()
  if (box) openMenu(about, box.left + Math.min(40, box.width / 2), box.top + Math.min(40, box.height), opener)
}

/** "follow" gives the camera back to the direction. */
export type CameraCommand = "zoom-in" | "zoom-out" | "fit" | "follow"

const cameras = new Set<(command: CameraCommand) => void>()

/** Returns a function that unsubscribes. Two branches side by side both listen. */
export function onCameraCommand(listener: (command: CameraCommand) => void): () => void {
  cameras.add(listener)
  return () => void cameras.delete(listener)
}

export function moveCamera(command: CameraCommand): void {
  for (const listener of cameras) listener(command)
}

/** Undoes the user's zooming and panning. */
export const fitDiagram = (): void => moveCamera("fit")

export const closeMenu = (): void => focus.setState({ menu: undefined })

export const setTabStop = (tabStop: string): void => focus.setState({ tabStop })

export const setHoveredCard = (hovered: string | undefined): void => focus.setState({ hovered })

export const setHoveredLane = (hoveredLane: string | undefined): void => focus.setState({ hoveredLane })

/** A card that has had the focus stays the tab stop. */
export const setFocusedCard = (focused: string | undefined): void =>
  focus.setState(({ tabStop }) => ({ focused, tabStop: focused ?? tabStop }))

export const setCameraMoved = (isCameraMoved: boolean): void => focus.setState({ isCameraMoved })
