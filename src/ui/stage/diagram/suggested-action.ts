import { useWorld, world } from "../../cluster/engine/world.ts"
import { runLine, useCommands } from "../../cluster/engine/command-log.ts"
import { subjectOf } from "../../view-state/selection.ts"
import { useSettings } from "../../view-state/settings.ts"
import { askObject } from "../../tools/actions/ask-why.ts"
import { openMenuAt, useFocus } from "../../view-state/diagram-focus.ts"
import { highlight, useHighlight, type Highlight, noteHighlightRan } from "./highlight.ts"
import { minutes } from "../../../core/base/time.ts"

/** A button that came back while the cluster is still reacting would look like a failed click. */
const reactionTime = minutes(1)

/** The action that a lesson suggests, until it is done. If its command fails, it is suggested again. */
export function useSuggestedAction(): Highlight["action"] {
  const { on, action, ranAt = Infinity } = useHighlight((state) => state)
  const [key = ""] = on
  const isDeleted = useWorld(
    ({ pods }) => key.startsWith("pods/") && (pods.get(key)?.look ?? "terminating") === "terminating",
  )
  const hasJustRun = useWorld(({ now }) => now >= ranAt && now < ranAt + reactionTime)
  const isRunning = useCommands().some(({ line, finished }) => line === action?.line && !finished)
  const isExplained = useSettings(
    ({ whyQuestion }) =>
      typeof whyQuestion === "object" && whyQuestion.question.type === "object" && whyQuestion.question.key === key,
  )
  const isDown = useWorld(({ hosts }) => hosts.get(key)?.condition === "down")
  const isMenuOpen = useFocus(({ menu }) => menu !== undefined)
  return (action?.line === undefined ? isExplained || isMenuOpen || isDown : isDeleted || isRunning || hasJustRun)
    ? undefined
    : action
}

export const isMenuAction = ({ on: [key = ""], action }: Highlight): boolean =>
  action?.line === undefined && subjectOf(key, world.getState().hosts).type !== "object"

async function runCommand(line: string): Promise<void> {
  const result = await runLine(line)
  if (result?.exit === 0 && highlight.getState().action?.line === line) noteHighlightRan(world.getState().now)
}

/** Runs the command, or else explains the object or opens the menu. `opener` gets the focus back from the menu. */
export function runSuggestedAction({ on, action }: Highlight, opener?: HTMLElement): void {
  const [key = ""] = on
  if (action?.line !== undefined) void runCommand(action.line)
  else if (isMenuAction({ on, action })) openMenuAt(key, opener)
  else askObject(key)
}
