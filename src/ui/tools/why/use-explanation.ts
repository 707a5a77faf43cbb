import { useEffect, useState } from "react"
import { useStore } from "zustand"
import type { Micros } from "../../../core/base/time.ts"
import type { Question, Explanation } from "../../../teaching/why/contract.ts"
import { why } from "../../cluster/engine/connection.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { setVisiting, causeVisit } from "./cause-visit.ts"

/**
 * After `slowMillis` without an answer, a loading message appears. After `verySlowMillis`, the engine is presumably
 * replaying history to find the answer.
 */
const slowMillis = 500
const verySlowMillis = 3_000

export interface ExplanationState {
  /**
   * "asked", "slow" and "very slow" are the stages of waiting. "lost" means that the cluster was closed before the
   * response arrived, and "interrupted" that the user moved to another time.
   */
  readonly state: "asked" | "slow" | "very slow" | "answered" | "lost" | "interrupted"
  /** Undefined until the answer arrives, and if the engine has no explanation. */
  readonly explanation: Explanation | undefined
  readonly askedAt: Micros
}

/**
 * The explanation for a question. It is asked again on another branch, after a rewind, and when `stage` changes, so that
 * it is about the same moment as the path above it.
 */
export function useExplanation(question: Question, stage: string): ExplanationState & { readonly again: () => void } {
  const branch = useWorld((state) => state.branch)
  const [asking, setAsking] = useState(0)
  const [answer, setAnswer] = useState<ExplanationState>(() => ({
    state: "asked",
    explanation: undefined,
    askedAt: world.getState().now,
  }))
  useEffect(() => {
    let open = true
    setVisiting(false)
    const askedAt = world.getState().now
    const update = (state: ExplanationState["state"], explanation?: Explanation): void => {
      if (open) setAnswer({ state, explanation, askedAt })
    }
    const timers = [
      // An earlier answer stays a little longer, so that the text does not vanish while it is read.
      ...(asking === 0 ? [setTimeout(() => update("slow"), slowMillis)] : []),
      setTimeout(() => update("very slow"), verySlowMillis),
    ]
    const done = (): void => timers.forEach(clearTimeout)
    void why(question).then((explained) => {
      done()
      if (explained?.isInterrupted) update("interrupted")
      else update(explained ? "answered" : "lost", explained?.explanation)
    })
    return () => {
      open = false
      done()
    }
    // oxlint-disable-next-line react/exhaustive-deps -- a new question remounts this component through its key
  }, [asking, branch])
  const again = (): void => setAsking((count) => count + 1)
  const isVisiting = useStore(causeVisit, (visit) => visit.isVisiting)
  const isRewound = useWorld(({ now }) => now < answer.askedAt) && question.type !== "event"
  const [seen, setSeen] = useState<{ readonly stage: string; readonly rewoundFrom?: Micros }>({ stage })
  const isOutdated = (seen.stage !== stage && seen.stage !== "") || (isRewound && seen.rewoundFrom !== answer.askedAt)
  if (!isVisiting && (isOutdated || seen.stage !== stage)) {
    setSeen({ stage, ...(isRewound && { rewoundFrom: answer.askedAt }) })
    if (isOutdated) again()
  }
  return { ...answer, again }
}
