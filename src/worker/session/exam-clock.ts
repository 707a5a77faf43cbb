import { millis, minutes, never, plus, seconds, type Micros } from "../../core/base/time.ts"
import type { ScenarioRunView } from "../protocol/scenario.ts"
import type { Sitting } from "../../core/sim/recording.ts"

/** How far the clock of an exam that forbids pausing may fall behind the real one. */
const lagMax = seconds(5)
/** It catches up in steps, so that it stops soon after the exam has ended. */
const catchUpStep = seconds(30)
/** Bounds the catching up of an exam without a time limit. */
const untimedMax = minutes(60)

/** Measures an attempt at an exam in real time. */
export class ExamClock {
  #sitting: Sitting
  readonly #canPause: boolean

  /** Continues a saved attempt. Its page was closed in the meantime, which is a pause if the exam allows those. */
  constructor(saved: Sitting, canPause: boolean) {
    this.#canPause = canPause
    const wasInterrupted = canPause && saved.state === "running"
    this.#sitting = wasInterrupted ? { ...saved, state: "paused", pauses: saved.pauses + 1 } : saved
  }

  static begin({ scenario, attempt }: Pick<Sitting, "scenario" | "attempt">, canPause: boolean): ExamClock {
    const times = { startedAt: Date.now(), elapsedMillis: 0, pauses: 0, pausedMillis: 0 }
    return new ExamClock({ scenario, attempt, ...times, state: "preparing" }, canPause)
  }

  get sitting(): Sitting {
    return this.#sitting
  }

  /** Whether the simulation may neither pause nor run slower than real time. */
  get mustRun(): boolean {
    return !this.#canPause && this.#sitting.state === "running"
  }

  /** Accounts for the time since the last call. */
  update(run: ScenarioRunView | undefined, isRunning: boolean): void {
    if (!run || run.status === "setting" || this.#sitting.state === "ended") return
    const before = this.#sitting
    const startedAt = before.state === "preparing" ? Date.now() : before.startedAt
    const elapsedMillis = Math.max(before.elapsedMillis, Date.now() - startedAt)
    const isOver = run.status !== "playing" || run.taskList?.submittedAt !== undefined
    const state = isOver ? "ended" : isRunning || !this.#canPause ? "running" : "paused"
    this.#sitting = {
      ...before,
      startedAt,
      elapsedMillis,
      state,
      pauses: before.pauses + (state === "paused" && before.state !== "paused" ? 1 : 0),
      pausedMillis: before.pausedMillis + (before.state === "paused" ? elapsedMillis - before.elapsedMillis : 0),
    }
  }

  /** The time to fast-forward to if pausing is forbidden and the tab was closed or the computer asleep. */
  catchUpTime(run: ScenarioRunView, now: Micros): Micros | undefined {
    const { begunAt, startedAt = begunAt, openedAt = startedAt, taskList } = run
    const deadline = taskList?.deadline ?? never
    const limit = deadline === never ? plus(openedAt, untimedMax) : plus(deadline, catchUpStep)
    const due = Math.min(limit, plus(openedAt, millis(this.#sitting.elapsedMillis)))
    return this.mustRun && due - now > lagMax ? (Math.min(due, plus(now, catchUpStep)) as Micros) : undefined
  }
}
