import type { Json } from "../../core/base/json.ts"

/** Downloads a value as a JSON file. */
export const download = (name: string, content: Json): void =>
  downloadText(name, JSON.stringify(content, null, 2), "application/json")

export const downloadText = (name: string, text: string, type: string): void =>
  downloadBlob(name, new Blob([text], { type }))

export function downloadBlob(name: string, blob: Blob): void {
  const link = document.createElement("a")
  link.href = URL.createObjectURL(blob)
  link.download = name
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
}

/** The words of a text as the base of a file's name. */
export const fileNameOf = (text: string, fallback: string): string =>
  (text.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [fallback]).join("-").slice(0, 60)
