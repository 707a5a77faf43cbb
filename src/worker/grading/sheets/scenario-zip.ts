// Tells the zip of an instructor's scenario, as the builder and `orrery scenario copy` write it, from students' work.
import { decodeText } from "../../../core/base/decode-text.ts"
import { readZip, type ZipFile } from "../../../core/base/zip.ts"
import { accountOf } from "./accounts.ts"
import { isJunk } from "./unpack.ts"

/** A larger zip is a class's, which `unpack` reads within its own limits. */
const bytesMax = 20_000_000

export const isScenarioText = (text: string): boolean => /\bkind"?:\s*["']?Scenario\b/.test(text)

/** Every recording has this field, also in a result or a hand-in file. */
export const hasRecording = (text: string): boolean => text.includes('"epochMicros"')

/** A result can also be a link to a recording, in a file of its own. */
const isRecordingLink = (text: string): boolean => /^\s*(https?:\/\/\S*#|#)?orrery\d+\./.test(text)

export interface ScenarioZip {
  /** The paths of its scenarios, among `files`. */
  readonly scenarios: readonly [string, ...string[]]
  readonly files: readonly ZipFile[]
}

/** Undefined unless it has a scenario, and nothing that comes from a student. */
export function readScenarioZip(name: string, bytes: Uint8Array): ScenarioZip | undefined {
  if (accountOf(name) !== undefined) return undefined
  const files = authorFilesIn(name, bytes)
  const texts = files.map(([path, content]) => ({ path, text: decodeText(content) }))
  if (texts.some(({ text }) => hasRecording(text) || isRecordingLink(text) || text.includes('"OrreryHandIn"')))
    return undefined
  const [first, ...others] = texts
    .filter(({ path, text }) => /\.ya?ml$/i.test(path) && isScenarioText(text))
    .map(({ path }) => path)
  return first === undefined ? undefined : { scenarios: [first, ...others], files }
}

/** Empty if the zip is damaged, or if its size or a name shows that it holds submissions. */
function authorFilesIn(name: string, bytes: Uint8Array): readonly ZipFile[] {
  let total = 0
  try {
    return readZip(bytes, ({ path, size }) => {
      if (isJunk(path)) return false
      total += size
      const isSubmitted = accountOf(`${name}/${path}`) !== undefined || /\.zip$/i.test(path)
      if (isSubmitted || total > bytesMax) throw new RangeError("not a scenario's zip")
      return true
    })
  } catch {
    return []
  }
}
