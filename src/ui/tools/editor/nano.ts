// nano's keys for saving and leaving, with the prompts that follow them. All other keys are the editor's own.
import { draft, type Task, updateTask } from "./draft.ts"
import { isTaskModified, quitTask, saveTask, writeTask } from "./task.ts"

type Key = Pick<KeyboardEvent, "key" | "ctrlKey">

/** Handles a key while nano is open. Returns false if the key is left to the editor. */
export function handleNanoKey({ key, ctrlKey }: Key): boolean {
  const { task } = draft.getState()
  if (task?.editor.program !== "nano") return false
  const pressed = `${ctrlKey ? "^" : ""}${key.toLowerCase()}`
  if (task.prompt === undefined) {
    if (pressed === "^o") ask("write")
    else if (pressed !== "^x") return false
    else if (isTaskModified()) ask("saveModified")
    else quitTask()
  } else if (pressed === "^c" || pressed === "escape") ask(undefined)
  else if (task.prompt === "saveModified") {
    if (pressed === "y") ask("writeAndExit")
    else if (pressed === "n") quitTask()
  } else if (pressed === "enter") {
    ask(undefined)
    if (task.prompt === "write") writeTask()
    else saveTask()
  }
  return true
}

function ask(prompt: Task["prompt"]): void {
  updateTask({ prompt })
}
