import { runLine, useCommands } from "../state/command-log.ts"
import { useWorld, world } from "../engine/world.ts"
import { subjectOf } from "../state/selection.ts"
import { useSettings } from "../state/settings.ts"
import { askObject } from "../why/ask.ts"
import { openMenuAt, useFocus } from "./focus.ts"
import { lit, useLit, type Lit } from "./lit.ts"
import type { Rect } from "./rect.ts"
import { wishPlace } from "./suggested-action-place.ts"

/** What the part that is spoken of asks for, until it is done: where its line fails it asks again. */
export function useWish(): Lit["wish"] {
  const {
    on: [key = ""],
    wish,
  } = useLit((state) => state)
  const isGranted = useWorld(
    ({ pods }) => key.startsWith("pods/") && (pods.get(key)?.look ?? "terminating") === "terminating",
  )
  const isUnderWay = useCommands().some(({ line, finished }) => line === wish?.line && !finished)
  const isAsked = useSettings(
    ({ whyQuestion }) =>
      typeof whyQuestion === "object" && whyQuestion.question.type === "object" && whyQuestion.question.key === key,
  )
  const isOpen = useFocus(({ menu }) => menu !== undefined)
  return (wish?.line === undefined ? isAsked || isOpen : isGranted || isUnderWay) ? undefined : wish
}

/** Runs the line; without one a part of a machine shows what can be done to it, and an object says why it is there. `from` has the focus again once a menu is closed. */
export function grant({ on: [key = ""], wish }: Lit, from?: HTMLElement): void {
  if (wish?.line !== undefined) void runLine(wish.line)
  else if (subjectOf(key, world.getState().hosts).type === "object") askObject(key)
  else openMenuAt(key, from)
}

const letterWidth = 7.5
const sides = 24
const height = 28

interface Props {
  readonly target: Rect | undefined
  /** Boxes that the button should not cover. */
  readonly others: readonly Rect[]
  readonly pane: Pick<Rect, "width" | "height">
}

/** The wish as a button at its part's side: one click does it. */
export function Wish({ target, others, pane }: Props) {
  const wish = useWish()
  if (!wish || !target) return null
  const place = wishPlace(target, { width: wish.words.length * letterWidth + sides, height }, others, pane)
  return (
    <button
      type="button"
      title={wish.line}
      data-no-export
      className="wish pointer-events-auto absolute z-30 h-7 rounded-full bg-accent px-3 font-medium whitespace-nowrap text-on-accent"
      style={{ left: place.x, top: place.y }}
      onClick={() => grant(lit.getState())}
      data-testid="wish"
    >
      {wish.words}
    </button>
  )
}
