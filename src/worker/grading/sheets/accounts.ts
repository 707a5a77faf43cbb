import type { Account } from "../../protocol/class-sheet.ts"

/** A folder "Ada Lovelace_1234_assignsubmission_file", or the same as the start of a file's name. */
const moodle = /^(.+?)_(\d+)_assignsubmission_/
/** "lovelaceada_1234_56789_NAME", with "LATE" or "late" after the student's name if it was late. */
const canvas = /^([^\sA-Z]+?)_(?:(?:LATE|late)_)?(\d+)_\d{3,}_./

/**
 * The account that submitted a file, and the path of the export that holds it. The outermost match counts, because the
 * student chooses all names inside it.
 */
export function accountOf(path: string): (Account & { readonly export: string }) | undefined {
  const parts = path.normalize("NFC").split(/[/\\]/)
  for (const [index, part] of parts.entries()) {
    // Canvas has no folders, and a zip at the top is the export itself.
    const mayBeCanvas = index === parts.length - 1 || (index > 0 && /\.zip$/i.test(part))
    const inMoodle = moodle.exec(part)
    const [, name, id] = inMoodle ?? (mayBeCanvas ? canvas.exec(part) : undefined) ?? []
    if (name !== undefined && id !== undefined)
      return { platform: inMoodle ? "Moodle" : "Canvas", name, id, export: parts.slice(0, index).join("/") }
  }
  return undefined
}
