import { useEffect, useState } from "react"
import { announce } from "../../../platform/announce.ts"
import { speechText as t } from "../../../widgets/speech-text.ts"
import type { Mode } from "../session-contract.ts"
import type { Session } from "../session.ts"
import { dialogueOf, type Dialogue } from "./exchanges.ts"
import { newLines, spokenLinesOf, summaryOf } from "./output-speech.ts"

/** Output comes in pieces. It is read when it has paused this long, or at the latest after `waitMaxMillis`. */
const quietMillis = 250
const waitMaxMillis = 2_000
/** A command that has not ended after this long says once how to stop it. */
const runningMillis = 4_000
/** Nothing wraps, because the browser does that. */
const size = { columns: 10_000, rows: 10_000 }

const modeOf = (session: Session): Mode["type"] => session.status.getState().mode.type

const read = (session: Session): Dialogue => dialogueOf(session.shownEntries, modeOf(session) !== "ready")

/** Speaks what the latest command prints, its prompts and its end. */
class OutputSpeaker {
  #id: number
  #lines: readonly string[]
  #prompt = ""
  #isRunning = false
  #reminder: ReturnType<typeof setTimeout> | undefined

  constructor({ exchanges }: Dialogue) {
    this.#id = exchanges.at(-1)?.id ?? 0
    this.#lines = spokenLinesOf(exchanges.at(-1)?.output ?? "")
  }

  update({ exchanges, prompt }: Dialogue, mode: Mode["type"]): void {
    const latest = exchanges.at(-1)
    // A rewind has taken the latest command away.
    if (!latest || latest.id < this.#id) return
    const fresh = exchanges.filter(({ id }) => id >= this.#id)
    const isNew = latest.id > this.#id
    const lines = fresh.flatMap(({ id, output }) =>
      id === this.#id ? newLines(this.#lines, spokenLinesOf(output)) : spokenLinesOf(output),
    )
    const isRunning = mode !== "ready" && prompt === ""
    const hasEnded = !isRunning && (this.#isRunning || isNew)
    this.#lines = spokenLinesOf(latest.output)
    if (lines.length > 0) announce(summaryOf(lines))
    else if (hasEnded && !latest.command.endsWith("^C"))
      announce(t(this.#lines.length === 0 ? "terminal>noOutput" : "terminal>ended"))
    else if (hasEnded) announce(t("terminal>stopped"))
    if (prompt !== "" && prompt !== this.#prompt) announce(t("terminal>prompt", { prompt }))
    if (isNew || mode !== "running" || !isRunning) this.stop()
    if (isNew && mode === "running" && isRunning)
      this.#reminder = setTimeout(() => announce(t("terminal>running")), runningMillis)
    this.#id = latest.id
    this.#prompt = prompt || (mode === "ready" ? "" : this.#prompt)
    this.#isRunning = isRunning
  }

  stop(): void {
    clearTimeout(this.#reminder)
  }
}

/** Attaches to a session in place of a screen, and speaks its output. */
export function useDialogue(session: Session): Dialogue {
  const [dialogue, setDialogue] = useState(() => read(session))
  useEffect(() => {
    let speaker = new OutputSpeaker(read(session))
    let timer: ReturnType<typeof setTimeout> | undefined
    let firstAt: number | undefined
    const initialText = session.status.getState().text
    let lastState = ""
    let isInUse = modeOf(session) !== "ready"
    const update = (): void => {
      firstAt = undefined
      // The session also writes when its line is edited.
      const { shownEntries } = session
      const state = `${shownEntries.length} ${shownEntries.at(-1)?.id} ${modeOf(session)}`
      if (state === lastState) return
      lastState = state
      const next = read(session)
      setDialogue(next)
      // What a reload restores has been heard before.
      if (isInUse) speaker.update(next, modeOf(session))
      else speaker = new OutputSpeaker(next)
    }
    const schedule = (): void => {
      isInUse ||= modeOf(session) !== "ready" || session.status.getState().text !== initialText
      firstAt ??= performance.now()
      clearTimeout(timer)
      timer = setTimeout(update, Math.min(quietMillis, firstAt + waitMaxMillis - performance.now()))
    }
    session.attach({ ...size, write: schedule })
    const unsubscribe = session.status.subscribe(({ mode }, before) => mode !== before.mode && schedule())
    return () => {
      unsubscribe()
      clearTimeout(timer)
      speaker.stop()
      session.detach()
    }
  }, [session])
  return dialogue
}
