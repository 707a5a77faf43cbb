import { settings } from "../../view-state/settings.ts"
import { centre, type Rect } from "../../widgets/rect.ts"

/** A card that the focus can move to. */
export interface Target {
  readonly id: string
  readonly rect: Rect
}

const arrows: Readonly<Record<string, { readonly isSideways: boolean; readonly sign: number }>> = {
  ArrowUp: { isSideways: false, sign: -1 },
  ArrowDown: { isSideways: false, sign: 1 },
  ArrowLeft: { isSideways: true, sign: -1 },
  ArrowRight: { isSideways: true, sign: 1 },
}

export const isArrowKey = (key: string): boolean => Object.hasOwn(arrows, key)

/** Whether a key opens the menu of the focused card. */
export const isMenuKey = ({ key, shiftKey }: Pick<KeyboardEvent, "key" | "shiftKey">): boolean =>
  key === "ContextMenu" || (key.toLowerCase() === "m" && settings.getState().singleKeys) || (key === "F10" && shiftKey)

/**
 * Where an arrow key leads: to the nearest card on that side, preferring one that lies straight ahead. At the end of a
 * row, left and right continue in reading order, so that every card can be reached.
 */
export function neighbour(targets: readonly Target[], from: string, key: string): Target | undefined {
  const index = targets.findIndex(({ id }) => id === from)
  const [start, arrow] = [targets[index], arrows[key]]
  if (!start || !arrow) return targets[0]
  const { isSideways, sign } = arrow
  const origin = centre(start.rect)
  let best: Target | undefined
  let least = Infinity
  for (const target of targets) {
    const { rect } = target
    const to = centre(rect)
    const ahead = sign * (isSideways ? to.x - origin.x : to.y - origin.y)
    const aside = isSideways
      ? gapBetween(start.rect.y, start.rect.height, rect.y, rect.height)
      : gapBetween(start.rect.x, start.rect.width, rect.x, rect.width)
    if (ahead <= 1 || (isSideways && aside > 0)) continue
    const distance = ahead + 2 * aside + 0.05 * Math.abs(isSideways ? to.y - origin.y : to.x - origin.x)
    if (distance < least) [best, least] = [target, distance]
  }
  return best ?? (isSideways ? targets[index + sign] : undefined)
}

/** The distance between two intervals; 0 if they overlap. */
const gapBetween = (a: number, aLength: number, b: number, bLength: number): number =>
  Math.max(0, a - b - bLength, b - a - aLength)
