import { check } from "../../cluster/engine/connection.ts"
import { world, type World } from "../../cluster/engine/world.ts"
import { marksOf, withCorrections, type Outcomes } from "./marks.ts"
import { draft, setValidation, type Draft, type DraftStore } from "./draft.ts"
import { scenarioLine, roleOf, isJavaScript } from "./draft-kind.ts"

/** The server's result for each document, as long as the text is the one that was applied. */
function outcomes({ text, applied }: Draft): Outcomes {
  return applied?.text === text
    ? new Map(applied.finished.documents.map(({ index, status }) => [index, status]))
    : new Map()
}

/** Whether the editor gives no completion, documentation or validation, as in a real exam. */
export const isUnaided = ({ exam }: World): boolean => exam !== undefined

/** Has the engine validate the text, and marks the problems. A result for outdated text is ignored. */
export async function validate(store: DraftStore): Promise<void> {
  const { text } = store.getState()
  if (isUnaided(world.getState())) return setValidation(store, [])
  if (isJavaScript(store.getState())) {
    const { syntaxMarks } = await import("./javascript-syntax.ts")
    if (store.getState().text === text) setValidation(store, syntaxMarks(text))
    return
  }
  const role = roleOf(store.getState())
  if (text.trim() === "" || (role !== "manifest" && role !== "data")) return setValidation(store, [])
  const checked = await check(
    text,
    scenarioLine.test(text) ? (await import("./scenario-files.ts")).scenarioFiles() : undefined,
  )
  if (checked === undefined) return
  const { createFieldLocator } = await import("./field-locator.ts")
  const state = store.getState()
  if (state.text !== text) return
  const marks = marksOf(
    role === "data" ? { ...checked, documents: [] } : checked,
    outcomes(state),
    createFieldLocator(text),
  )
  const corrected = withCorrections(marks, checked, text)
  if (role === "data")
    setValidation(
      store,
      corrected.map((mark) => ({ ...mark, fix: undefined })),
    )
  else setValidation(store, corrected, checked)
}

const definitionsIn = ({ ofPlural }: World): object | undefined => ofPlural.get("customresourcedefinitions")

const validateAfterMillis = 250

/** Validates the text while it is edited, and returns the cleanup. */
export function watchDraft(store = draft): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const schedule = (): void => {
    clearTimeout(timer)
    timer = setTimeout(() => void validate(store), validateAfterMillis)
  }
  const stops = [
    store.subscribe((state, before) => {
      if ((["text", "path", "task"] as const).some((field) => state[field] !== before[field])) schedule()
    }),
    // Validate again when a cluster is opened, because opening one cancels a validation in progress.
    world.subscribe((state, before) => {
      if ((state.booted && state.booted !== before.booted) || isUnaided(state) !== isUnaided(before)) schedule()
    }),
    // A command, a rewind or a replay can add or remove the definition of the text's kind.
    world.subscribe((state, before) => {
      if (definitionsIn(state) !== definitionsIn(before)) schedule()
    }),
  ]
  void validate(store)
  return () => {
    clearTimeout(timer)
    for (const stop of stops) stop()
  }
}
