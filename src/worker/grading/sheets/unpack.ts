// Finds students' files in what a learning platform exports.
import { decodeText } from "../../../core/base/decode-text.ts"
import { isZipName, readZip, type ZipEntry } from "../../../core/base/zip.ts"
import type { Submission } from "../../protocol/grading.ts"

const fileBytesMax = 50_000_000
/** For a zip, and for all that is unpacked from it. */
const zipBytesMax = 500_000_000
const entriesMax = 20_000
const depthMax = 4

/** Whether a path is, or lies in, something that an operating system or a tool leaves in a folder. */
export const isJunk = (path: string): boolean =>
  /(^|[/\\])(\.(?!\.?[/\\])|(__MACOSX|node_modules|Thumbs\.db|desktop\.ini)($|[/\\]))/i.test(path)

/** Whether a file of this name can be a student's work, or contain it. */
export const mayHoldWork = (path: string): boolean => /\.(json|txt|zip)$/i.test(path)

/** Why a file of this size is not read, if it is too large. */
export function sizeError(path: string, size: number): string | undefined {
  const max = isZipName(path) ? zipBytesMax : fileBytesMax
  return size > max ? `the file is larger than ${max / 1e6} MB` : undefined
}

/** A student's file, or just the name of a file of another type, such as a PDF. */
export type Found = Submission | { readonly file: string; readonly isOtherType: true }

export const isSubmission = (found: Found): found is Submission => !("isOtherType" in found)

/** A file's text, or the files in it if it is a zip. Their paths continue that of the zip. */
export const unpack = (file: string, bytes: Uint8Array): readonly Found[] =>
  unpackWithin(file, bytes, 0, { bytes: zipBytesMax, entries: entriesMax })

/** What a zip and the zips in it may still hold. */
interface Budget {
  bytes: number
  entries: number
}

class LimitError extends Error {}

function unpackWithin(file: string, bytes: Uint8Array, depth: number, budget: Budget): readonly Found[] {
  if (!isZipName(file)) return [{ file, text: decodeText(bytes) }]
  if (depth === depthMax) return [{ file, error: `zips are nested more than ${depthMax} deep` }]
  const unread: Found[] = []
  const shouldUnpack = ({ path, size }: ZipEntry): boolean => {
    if (isJunk(path)) return false
    if (--budget.entries < 0) throw new LimitError(`it has more than ${entriesMax} files`)
    const error = sizeError(path, size)
    if (!mayHoldWork(path)) unread.push({ file: `${file}/${path}`, isOtherType: true })
    else if (error !== undefined) unread.push({ file: `${file}/${path}`, error })
    else if ((budget.bytes -= size) < 0) throw new LimitError(`it unpacks to more than ${zipBytesMax / 1e6} MB`)
    else return true
    return false
  }
  const before = { ...budget }
  try {
    return readZip(bytes, shouldUnpack)
      .flatMap(([path, content]) => unpackWithin(`${file}/${path}`, content, depth + 1, budget))
      .concat(unread)
      .toSorted((a, b) => (a.file < b.file ? -1 : 1))
  } catch (error) {
    // Nothing was unpacked, so one student's oversized zip leaves room for the others.
    if (error instanceof LimitError) Object.assign(budget, before)
    const why = error instanceof LimitError ? error.message : "it is damaged, encrypted or not a zip"
    return [{ file, error: `the zip cannot be read: ${why}` }]
  }
}
