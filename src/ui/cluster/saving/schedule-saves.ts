import { onInput } from "../engine/connection.ts"
import { world, type World } from "../engine/world.ts"

/** The delay before saving after the timeline has changed, and the interval between saves while only time passes. */
const soonMillis = 400
const oftenMillis = 15_000

/** Calls `save` after actions and as time passes. Returns a function that schedules a save soon. */
export function scheduleSaves(save: () => void): () => void {
  let timer: { readonly id: ReturnType<typeof setTimeout>; readonly at: number } | undefined
  /** Schedules a save within `millis`. Later calls never postpone it. */
  const within = (millis: number): void => {
    const at = performance.now() + millis
    if (timer !== undefined && timer.at <= at) return
    clearTimeout(timer?.id)
    const id = setTimeout(() => {
      timer = undefined
      save()
    }, millis)
    timer = { id, at }
  }
  world.subscribe((state, before) => {
    if (
      state.branch !== before.branch ||
      // A run that is saved just before its end would be handed in as unfinished.
      state.scenarioRun?.endedAt !== before.scenarioRun?.endedAt ||
      (state.timeline !== before.timeline && inputFingerprint(state) !== inputFingerprint(before))
    )
      within(soonMillis)
    else if (state.now !== before.now) within(oftenMillis)
  })
  return () => within(soonMillis)
}

/** An exam keeps running in a hidden tab, but without the frames that would schedule a save. */
export function saveHiddenExam(save: () => void): void {
  let timer: ReturnType<typeof setInterval> | undefined
  document.addEventListener("visibilitychange", () => {
    clearInterval(timer)
    if (document.hidden && world.getState().exam) timer = setInterval(save, oftenMillis)
  })
}

/**
 * Requests a save right behind each input, each change to the moments and an exam's opening. The engine answers in
 * order, so the page has the save before it shows the input's effect. Inputs during a save share the next one.
 */
export function saveAfterInputs(save: () => Promise<unknown>): void {
  let isSaving = false
  let isOutdated = false
  const saveNow = (): void => {
    isOutdated = isSaving
    if (isSaving) return
    isSaving = true
    void save().then(() => {
      isSaving = false
      if (isOutdated) saveNow()
    })
  }
  onInput(saveNow)
  world.subscribe((state, before) => {
    // The store changes just before the engine is told.
    if (state.moments !== before.moments && state.booted === before.booted) queueMicrotask(saveNow)
    // Reopening a save from an exam's setup would start its clock again.
    if (state.exam && before.scenarioRun?.status === "setting" && state.scenarioRun?.status === "playing") saveNow()
  })
}

/**
 * A fingerprint of the branches' IDs, names and input counts. It changes when the user acts on the cluster or edits a
 * branch.
 */
const inputFingerprint = ({ timeline }: Pick<World, "timeline">): string =>
  (timeline?.branches ?? []).map(({ id, name, inputs }) => `${id} ${name} ${inputs}`).join()
