import { isBinary } from "../../../core/base/binary-text.ts"

/** What one drop or selection may copy to the laptop. */
export const uploadLimits = { files: 2_000, fileBytes: 10_000_000, totalBytes: 50_000_000 } as const

/** The most bytes and YAML documents that the editor accepts at once, since more would freeze it. */
export const bytesMax = 1_000_000
export const documentsMax = 200

/** The limit that a text exceeds, with the size for the message. */
export type LimitExceeded =
  | { readonly type: "bytes"; readonly bytes: number }
  | { readonly type: "documents"; readonly documents: number }

/** Checks a pasted, dropped or loaded text against the size limit, and then against the document limit. */
export function checkLimits(text: string): LimitExceeded | undefined {
  // A UTF-16 code unit takes one to three bytes in UTF-8. Encode the text only if its length alone cannot tell whether
  // it is over the limit.
  const bytes =
    text.length <= bytesMax && text.length * 3 > bytesMax ? new TextEncoder().encode(text).length : text.length
  if (bytes > bytesMax) return { type: "bytes", bytes }
  const documents = documentsOf(text)
  return documents > documentsMax ? { type: "documents", documents } : undefined
}

export const isEditable = (text: string): boolean => !checkLimits(text) && !isBinary(text) && !text.includes("\0")

/** The number of YAML documents: one more than the separators, not counting a leading one. */
function documentsOf(text: string): number {
  let separators = 0
  for (const _ of text.matchAll(/^---(\s|$)/gm)) separators++
  return separators + (/^\s*---(\s|$)/.test(text) ? 0 : 1)
}

/** Formats a size: "1 MB", "10.4 MB". */
export const megabytes = (bytes: number): string => `${(bytes / 1_000_000).toFixed(bytes % 1_000_000 === 0 ? 0 : 1)} MB`
