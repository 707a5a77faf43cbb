// The unread input of a descriptor.
import type { InputBuffer, ShellFiles } from "./state.ts"

export const emptyBuffer: InputBuffer = Object.freeze({ input: "", inputFile: undefined })

/** Takes the buffer out of a larger value, such as a shell's state. */
export const bufferOf = ({ input, inputFile }: InputBuffer): InputBuffer => ({ input, inputFile })

/**
 * Adds what has been appended to the buffer's file. Files have no inodes here, so one whose text has changed in another
 * way is taken to have been replaced, which an open descriptor does not see.
 */
export function withAppended({ input, inputFile }: InputBuffer, files: Pick<ShellFiles, "read">): InputBuffer {
  const text = inputFile && files.read(inputFile.path)
  if (!inputFile || !text?.startsWith(inputFile.text)) return { input, inputFile }
  return { input: input + text.slice(inputFile.text.length), inputFile: { path: inputFile.path, text } }
}
