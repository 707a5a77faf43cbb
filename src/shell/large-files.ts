// A large file, such as one that `dd` fills with zeros, is stored as a short placeholder with its size.

const note = /^\0\[(\d+) bytes; the contents are not simulated\]\n/
const noteEnd = " bytes; the contents are not simulated]\n"

/** The placeholder for a file of that size. */
export const largeFile = (bytes: number): string => `\0[${bytes}${noteEnd}`

export const isLargeFile = (text: string): boolean => text.startsWith("\0[")

/** The size of the file that holds this text. */
export function sizeOfText(text: string): number {
  const match = isLargeFile(text) ? note.exec(text) : null
  return match ? Number(match[1]) + text.length - match[0].length : text.length
}

/** Whether a text contains such a placeholder, so that nothing can be computed from it. */
export const hasLargeFile = (text: string): boolean => text.includes("\0[") && text.includes(noteEnd)

export const unknownContents = "the contents of a file made by dd or fallocate are not simulated; stat shows its size"
