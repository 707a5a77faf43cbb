// Vim's commands that write the file or leave the editor, with Vim's own messages.
import { translateMessage } from "../../../../messages/format.ts"
import { draft, revertTask } from "../draft.ts"
import { cancelTask, isTaskModified, quitTask, saveTask, writeTask } from "../task.ts"

/** Returns the message for the status line, if any. */
type FileCommand = (isForced: boolean) => string | void

const cannotWrite = "E212: Can't open file for writing"

const write: FileCommand = () => {
  const text = writeTask()
  if (text === undefined) return cannotWrite
  return `"${draft.getState().task?.name}" ${text.split("\n").length - 1}L, ${new Blob([text]).size}B written`
}
const quit: FileCommand = (isForced) =>
  isForced || !isTaskModified() ? quitTask() : "E37: No write since last change (add ! to override)"
const writeAndQuit: FileCommand = () => (saveTask() ? undefined : cannotWrite)
const exit: FileCommand = (isForced) => (isTaskModified() ? writeAndQuit(isForced) : quitTask())
const reload: FileCommand = (isForced) =>
  isForced || !isTaskModified() ? revertTask() : "E37: No write since last change (add ! to override)"

/** By name, with the shortest abbreviation of each. */
export const fileCommands: Readonly<Record<string, readonly [abbreviation: string, run: FileCommand]>> = {
  write: ["w", write],
  wall: ["wa", write],
  quit: ["q", quit],
  qall: ["qa", quit],
  cquit: ["cq", cancelTask],
  wq: ["wq", writeAndQuit],
  wqall: ["wqa", writeAndQuit],
  xit: ["x", exit],
  xall: ["xa", exit],
  edit: ["e", reload],
}

/** `rest` is the text after the command's name. */
export function runFileCommand(run: FileCommand, rest: string, hasRange: boolean): string | void {
  const file = rest.replace(/^!/, "").trim()
  const isOwnFile = file === "" || file === draft.getState().task?.name
  return isOwnFile && !hasRange ? run(rest.startsWith("!")) : translateMessage("terminal>task>otherFile")
}
