import { GitBranch, PenLine } from "lucide-react"
import { useStore } from "zustand"
import type { MessageKey } from "../../../messages/format.ts"
import { reveal } from "../editor/reveal.ts"
import { pace } from "../../cluster/engine/connection.ts"
import { isBeforeOpening, useWorld, type World } from "../../cluster/engine/world.ts"
import { showTab } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { toPresent } from "../actions/scrub.ts"
import { speedText, traceSpeedMin } from "../../view-state/speed.ts"
import { useDelayedFlag } from "../../platform/use-delayed-flag.ts"
import { Press, Strip } from "../../widgets/strip.tsx"
import type { Session } from "./session.ts"
import { useHistory } from "../actions/use-history.ts"

/** The notice that a command is waiting on a paused or slow simulation appears only after this delay. */
const delayMillis = 400

/** A lesson, an exam and a very large cluster record every command. */
function pastNoticeOf(world: World): MessageKey {
  const isRecorded =
    world.exam !== undefined || world.scenarioRun?.isOfLesson === true || world.booted?.isSplit === true
  if (isBeforeOpening(world)) return isRecorded ? "incident>readOnly" : "incident>beforeCall"
  return isRecorded ? "terminal>history" : "terminal>past"
}

/** Shows the editor and focuses it, since it may already be visible. */
function toEditor(): void {
  showTab("editor")
  requestAnimationFrame(() => reveal(1, 1))
}

/**
 * The notice below the terminal. It says why a command is stalled, or that it waits for the editor. While the page
 * shows the past, it says what a command would do there.
 */
export function StatusNotice({ session }: { readonly session: Session }) {
  const t = useText()
  const mode = useStore(session.status, (state) => state.mode)
  const isHeld = useStore(session.status, (state) => state.isHeld)
  const isPaused = useWorld((state) => !state.playing && !state.skipping)
  const slow = useWorld(({ playing, speed }) => playing && speed < traceSpeedMin)
  const speed = useWorld((state) => state.speed)
  const history = useHistory()
  const pastNotice = useWorld(pastNoticeOf)
  const hung = useWorld(({ hosts }) => session.host !== undefined && hosts.get(session.host)?.condition === "hung")
  const waits = useDelayedFlag(mode.type === "running" && (isPaused || slow), delayMillis)
  if (isHeld) return <Strip data-testid="terminal-edge" text={t("terminal>held")} />
  if (mode.type === "editing")
    return (
      <Strip
        data-testid="terminal-edge"
        sign={<PenLine size={13} aria-hidden="true" />}
        text={t("terminal>editing", { name: mode.name })}
      >
        <Press text={t("terminal>toEditor")} press={toEditor} />
        <Press text={t("terminal>cancelEdit")} press={() => session.cancelEdit()} />
      </Strip>
    )
  if (mode.type === "running" && hung)
    return <Strip data-testid="terminal-edge" text={t("terminal>hung", { name: session.host ?? "" })} />
  if (mode.type === "running" && waits)
    return (
      <Strip
        data-testid="terminal-edge"
        text={isPaused ? t("terminal>paused") : t("terminal>slow", { speed: speedText(speed) })}
      >
        <Press
          text={isPaused ? t("timeline>play") : t("terminal>realTime")}
          press={() => pace(true, isPaused ? speed : 1)}
          icon
        />
      </Strip>
    )
  if (history && mode.type === "ready")
    return (
      <Strip data-testid="terminal-edge" sign={<GitBranch size={13} aria-hidden="true" />} text={t(pastNotice)}>
        <Press text={t("coach>fix>present")} press={toPresent} />
      </Strip>
    )
  return null
}
