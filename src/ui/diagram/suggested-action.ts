import { useWorld, world } from "../engine/world.ts"
import { runLine, useCommands } from "../engine/command-log.ts"
import { subjectOf } from "../state/selection.ts"
import { useSettings } from "../state/settings.ts"
import { askObject } from "../controls/ask-why.ts"
import { openMenuAt, useFocus } from "../state/diagram-focus.ts"
import { useHighlight, type Highlight } from "./highlight.ts"

/** The action that a lesson suggests, until it is done. If its command fails, it is suggested again. */
export function useSuggestedAction(): Highlight["action"] {
  const { on, action } = useHighlight((state) => state)
  const [key = ""] = on
  const isDeleted = useWorld(
    ({ pods }) => key.startsWith("pods/") && (pods.get(key)?.look ?? "terminating") === "terminating",
  )
  const isRunning = useCommands().some(({ line, finished }) => line === action?.line && !finished)
  const isExplained = useSettings(
    ({ whyQuestion }) =>
      typeof whyQuestion === "object" && whyQuestion.question.type === "object" && whyQuestion.question.key === key,
  )
  const isDown = useWorld(({ hosts }) => hosts.get(key)?.condition === "down")
  const isMenuOpen = useFocus(({ menu }) => menu !== undefined)
  return (action?.line === undefined ? isExplained || isMenuOpen || isDown : isDeleted || isRunning)
    ? undefined
    : action
}

/** Runs the command, or else explains the object or opens the menu. `opener` gets the focus back from the menu. */
export function runSuggestedAction({ on: [key = ""], action }: Highlight, opener?: HTMLElement): void {
  if (action?.line !== undefined) void runLine(action.line)
  else if (subjectOf(key, world.getState().hosts).type === "object") askObject(key)
  else openMenuAt(key, opener)
}
