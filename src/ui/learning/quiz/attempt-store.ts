// The learner's latest attempt. It is stored on every change and shared between tabs.
import { createStore } from "zustand/vanilla"
import type { Json } from "../../../core/base/json.ts"
import {
  attemptShape,
  drawAttempt,
  endOf,
  scoreOf,
  startedAt,
  type Attempt,
  type Item,
} from "../../../teaching/practice/questions/attempt.ts"
import { addScenarioResult } from "../course/progress.ts"
import { storage } from "../../platform/storage.ts"
import { questionNamed, questions } from "./questions.ts"
import { quizName } from "./name.ts"
import { extraTimeStore } from "../course/extra-time.ts"

const key = "quiz"

interface AttemptState {
  readonly attempt: Attempt | undefined
  /** False if the browser could not store the latest change. */
  readonly isStored: boolean
}

export const storedAttempt = (): Json => (storage.getJson(key) ?? null) as Json

/** Questions that have left the bank since the attempt was stored are dropped. */
function load(stored = storedAttempt()): Attempt | undefined {
  if (attemptShape.problems(stored, "").length > 0) return undefined
  const attempt = attemptShape.parse(stored)
  const items = attempt.items.filter(({ id }) => questionNamed(id))
  return items.length > 0 ? { ...attempt, items, current: Math.min(attempt.current, items.length - 1) } : undefined
}

export const attemptStore = createStore<AttemptState>()(() => ({ attempt: load(), isStored: true }))
storage.onOtherTab(key, () => attemptStore.setState({ attempt: load() }))

const save = (attempt: Attempt): void =>
  attemptStore.setState({ attempt, isStored: storage.setItem(key, JSON.stringify(attempt)) })

/** Takes the attempt of a backup, unless this browser has one that is running or was started later. */
export function restoreAttempt(stored: Json): void {
  const [own, other] = [attemptStore.getState().attempt, load(stored)]
  if (other && (!own || (own.endedAt !== undefined && startedAt(own) < startedAt(other)))) save(other)
}

export function startAttempt(isUntimed: boolean): void {
  const seen = attemptStore.getState().attempt?.items.map(({ id }) => id)
  const timeFactor = isUntimed ? "untimed" : extraTimeStore.getState()
  save(drawAttempt(questions, Math.floor(Math.random() * 2 ** 30), Date.now(), seen, timeFactor))
}

/** Changes the running attempt, or ends it if its time is up. */
function change(changed: (attempt: Attempt) => Partial<Attempt>): void {
  const { attempt } = attemptStore.getState()
  if (!attempt || attempt.endedAt !== undefined) return
  if (Date.now() >= endOf(attempt)) submitAttempt()
  else save({ ...attempt, ...changed(attempt) })
}

export const showQuestion = (current: number): void => change(() => ({ current }))

export const changeCurrentItem = (fields: Partial<Item>): void =>
  change(({ items, current }) => ({ items: items.map((item, i) => (i === current ? { ...item, ...fields } : item)) }))

/** Ends the attempt and records its result in the learner's progress. */
export function submitAttempt(): void {
  const { attempt } = attemptStore.getState()
  if (!attempt || attempt.endedAt !== undefined) return
  const endedAt = Math.min(Date.now(), endOf(attempt))
  save({ ...attempt, endedAt })
  const { items, timeFactor } = attempt
  addScenarioResult(quizName, { ...scoreOf(items), endedAt, ...(timeFactor !== undefined && { timeFactor }) })
}
