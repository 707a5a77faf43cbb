import { useEffect, type ReactNode } from "react"
import { manualUrl } from "../../platform/site-url.ts"
import { describeCluster, sayChanges, startNarrator } from "../../stage/narrator/narrator.ts"
import { narrationLevels, setNarration, useSettings } from "../../view-state/settings.ts"
import { Button } from "../../widgets/button.tsx"
import { speechText as t } from "../../widgets/speech-text.ts"
import { speakIndentation } from "./indentation.ts"
import { keepFocus } from "./keep-focus.ts"
import { speakLiveRegions } from "./live-regions.ts"
import { announceNextAction, goToTaskButtons } from "./next-action.ts"
import { repeatTask } from "./repeat-task.ts"
import { speakRuns } from "./run-speech.ts"

const keys: Readonly<Record<string, () => void>> = {
  F8: sayChanges,
  "Shift+F8": describeCluster,
  F9: goToTaskButtons,
  "Shift+F9": repeatTask,
}

function listenForKeys(): () => void {
  const onKeyDown = (event: KeyboardEvent): void => {
    const action = keys[`${event.shiftKey ? "Shift+" : ""}${event.key}`]
    if (!action || event.ctrlKey || event.altKey || event.metaKey) return
    event.preventDefault()
    event.stopPropagation()
    action()
  }
  addEventListener("keydown", onKeyDown, true)
  return () => removeEventListener("keydown", onKeyDown, true)
}

/** What screen reader mode adds to the page. It is mounted only while the mode is on. */
export function ModeControls(): ReactNode {
  const narration = useSettings((state) => state.narration)
  useEffect(speakLiveRegions, [])
  useEffect(startNarrator, [])
  useEffect(speakRuns, [])
  useEffect(speakIndentation, [])
  useEffect(keepFocus, [])
  useEffect(announceNextAction, [])
  useEffect(listenForKeys, [])
  return (
    <>
      <fieldset className="flex w-full flex-wrap gap-x-3">
        <legend className="float-left text-muted">{t("mode>narration")}</legend>
        {narrationLevels.map((level) => (
          <label key={level} className="flex items-center gap-1.5">
            <input
              type="radio"
              name="narration"
              className="size-4 accent-accent"
              checked={level === narration}
              onChange={() => setNarration(level)}
            />
            {t(`mode>level>${level}`)}
          </label>
        ))}
      </fieldset>
      <Button variant="secondary" onClick={sayChanges}>
        {t("mode>changes")}
      </Button>
      <Button variant="secondary" onClick={describeCluster}>
        {t("mode>describe")}
      </Button>
      <Button variant="secondary" onClick={repeatTask}>
        {t("mode>repeat")}
      </Button>
      <a href={manualUrl("keyboard")} target="_blank" rel="noreferrer" className="text-accent underline">
        {t("mode>manual")}
      </a>
    </>
  )
}
