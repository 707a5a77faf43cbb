import type { Account } from "../../protocol/class-sheet.ts"

/** A folder "Ada Lovelace_1234_assignsubmission_file", or the same as the start of a file's name. */
const moodle = /^(.+?)_(\d+)_assignsubmission_/
/** What Moodle calls everybody in an anonymous export. In other languages they are told apart as namesakes are. */
const participant = /^(Participante?|Partecipante|Teilnehmer.{0,3}|Deelnemer)[ _]?\d*$/
/** "lovelaceada_1234_56789_NAME" or "lovelaceada_1234_text.html", with "LATE" or "late" after the name if it was late. */
const canvas = /^([^\sA-Z]+?)_(?:(?:LATE|late)_)?(\d+)_(?:\d{3,}_.|(?:text|link)\.html$)/
/** "anon_Xy3Zq_56789_NAME" or "LATE_anon_Xy3Zq_text.html". */
const anonymousCanvas = /^(?:(?:LATE|late)_)?anon_([A-Za-z\d]{5})_(?:\d{3,}_.|(?:text|link)\.html$)/

/** The number in "Participant 501", as Moodle's grading worksheet identifies a student. */
export const participantNumber = (cell: string): string | undefined =>
  participant.test(cell) ? /\d+$/.exec(cell)?.[0] : undefined

function moodleAccount(part: string): Account | undefined {
  const [, name, id] = moodle.exec(part) ?? []
  if (name === undefined || id === undefined) return undefined
  const [, word] = participant.exec(name) ?? []
  return word === undefined
    ? { platform: "Moodle", name, id }
    : { platform: "Moodle", name: word, id, isAnonymous: true }
}

function canvasAccount(part: string): Account | undefined {
  const [, anonymousId] = anonymousCanvas.exec(part) ?? []
  if (anonymousId !== undefined) return { platform: "Canvas", name: "Anonymous", id: anonymousId, isAnonymous: true }
  const [, name, id] = canvas.exec(part) ?? []
  return name === undefined || id === undefined ? undefined : { platform: "Canvas", name, id }
}

/**
 * The account that submitted a file, and the path of the export that holds it. The outermost match counts, because the
 * student chooses all names inside it.
 */
export function accountOf(path: string): (Account & { readonly export: string }) | undefined {
  const parts = path.normalize("NFC").split(/[/\\]/)
  for (const [index, part] of parts.entries()) {
    // Canvas has no folders, and a zip at the top is the export itself.
    const mayBeCanvas = index === parts.length - 1 || (index > 0 && /\.zip$/i.test(part))
    const account = moodleAccount(part) ?? (mayBeCanvas ? canvasAccount(part) : undefined)
    if (account) return { ...account, export: parts.slice(0, index).join("/") }
  }
  return undefined
}
