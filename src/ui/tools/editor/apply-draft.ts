import { deployOperatorCommand, isOperatorFile } from "../../../core/base/operator-file.ts"
import { runLine } from "../../cluster/engine/command-log.ts"
import type { CommandResult } from "../../cluster/engine/pending-requests.ts"
import { world, type World } from "../../cluster/engine/world.ts"
import { shellPath } from "./files/paths.ts"
import { writeFile } from "./files/write-file.ts"
import {
  setDraftWork,
  activeDraft,
  dismissApplied,
  draft,
  endApply,
  showApplied,
  startApply,
  type Draft,
} from "./draft.ts"
import { hasNoObjects, isManifest, isOnlySaved } from "./draft-kind.ts"
import { validate } from "./validate-draft.ts"

/** The prefix of the Apply button's commands. */
export const applyCommand = "kubectl apply -f"

/** Runs a command whose result the editor shows. */
export const runForEditor = (line: string, stdin?: string): Promise<CommandResult | undefined> =>
  runLine(line, stdin, { hasToast: false })

export const applyText = (text: string): Promise<CommandResult | undefined> => runForEditor(`${applyCommand} -`, text)

/**
 * Applies the text with kubectl on the simulated laptop. A file's tab is saved first, and an operator's JavaScript is
 * deployed. Any other file that is no manifest is only saved. Does nothing during another Apply, while a terminal command waits for an edit, or if the text has no
 * objects. `send` applies a text that has no file.
 */
export async function applyDraft(store = draft, send = applyText): Promise<void> {
  const { text, applying, task, path } = store.getState()
  if (applying || task || hasNoObjects(store.getState())) return
  if (path !== undefined && isOnlySaved(store.getState())) {
    await writeFile(path, text)
    return
  }
  setDraftWork("submitted", store)
  startApply(store)
  const finished = await (path === undefined ? send(text) : applyFile(path, text))
  const state = store.getState()
  showApplied(finished && { text, finished, isListed: state.text === text && listsErrorOf(finished, state) }, store)
  world.subscribe(forgetApplied)
  // The Apply ends once its errors are marked, so that what is shown next is not pushed out of view by them.
  await validate(store).finally(() => endApply(store))
}

/** Shows the result of a command that applied the Editor pane's text without its Apply button. */
export function showAsApplied(finished: CommandResult): void {
  showApplied({ text: draft.getState().text, finished, isListed: false }, draft)
  world.subscribe(forgetApplied)
}

/** The list of problems has an error for every refused document, and what validation has found before. */
function listsErrorOf({ documents, stderr }: CommandResult, state: Draft): boolean {
  if (isManifest(state) && documents.some(({ status }) => status !== null)) return true
  // kubectl prints several causes as a list. Validation cannot find them all, such as a change to an immutable field.
  const causes = stderr.match(/^\* .*/gm) ?? [stderr]
  const errors = state.marks.filter(({ severity }) => severity === "error")
  return causes.every((cause) => errors.some(({ message }) => cause.includes(message)))
}

async function applyFile(path: string, text: string): Promise<CommandResult | undefined> {
  if (!(await writeFile(path, text))) return undefined
  return isOperatorFile(path, text)
    ? runLine(deployOperatorCommand(shellPath(path)))
    : runForEditor(`${applyCommand} ${shellPath(path)}`)
}

/**
 * Clears the Apply result when simulated time moves backwards, possibly to before the Apply. Subscribing this after
 * every Apply is safe, because the store keeps a listener only once.
 */
function forgetApplied({ now }: World, before: World): void {
  if (now >= before.now) return
  for (const store of [draft, activeDraft.getState().store]) dismissApplied(store)
}
