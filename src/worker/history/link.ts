import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { refusal, success, type Result } from "../../core/base/result.ts"
import { commitsOf, inputsOf } from "../../world/cluster/recording/branch-inputs.ts"
import { readSaved } from "../../world/cluster/recording/read.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Saved, SavedBranch } from "../../core/sim/recording.ts"
import { commitsField } from "../../core/sim/commit-times.ts"

/**
 * The contents of a share link: one branch of a cluster's history up to a point in time, and the sender's view
 * settings. A cluster with moments also has the history that leads to them.
 */
export interface LinkContents {
  readonly saved: Saved
  /** Opaque to the engine, which only limits its size and passes it to the page. */
  readonly view: JsonObject
}

/** The start of a link in this format version, after the "#". */
const prefix = "orrery2."
/** The longest link that is created, so that chats and browsers can carry it. Longer recordings need a file. */
const linkCharactersMax = 16_000
/**
 * `readCharactersMax` is the longest link that is read, and `decompressedBytesMax` is its largest decompressed size.
 */
const readCharactersMax = 200_000
const decompressedBytesMax = 8_000_000
const viewCharactersMax = 2_000

/**
 * Encodes a URL fragment that opens `saved` at its current time. Later inputs and other branches are left out, unless
 * a moment needs them, or the current branch is compared with the branch `compared`.
 */
export async function encodeLink({ saved, view }: LinkContents, compared?: number): Promise<Result<string>> {
  const stored = writeSaved(saved)
  const hasBranches = stored.moments !== undefined || compared !== undefined
  const text = JSON.stringify({
    ...(hasBranches ? { c: withNeededBranches(stored, compared) } : pack(stored)),
    v: view,
  })
  const link =
    prefix +
    toBase64Url(await transform(new TextEncoder().encode(text), new CompressionStream("deflate-raw"), Infinity))
  return link.length > linkCharactersMax
    ? refusal(
        `the link would have ${link.length} characters, more than the ${linkCharactersMax} that can be shared reliably`,
      )
    : success(link)
}

/** Keeps the history that leads to the current time or to a moment, and all of two compared branches. */
function withNeededBranches(stored: Saved<string>, compared: number | undefined): Saved<string> {
  const pair = stored.branches.filter(({ id }) => compared !== undefined && (id === compared || id === stored.branch))
  const ends = pair.map(({ id, end }) => ({ branch: id, at: end }))
  const targets = [{ branch: stored.branch, at: stored.now }, ...ends, ...(stored.moments ?? [])]
  const kept: SavedBranch<string>[] = []
  // Children come after their parents, which must reach as far as the fork.
  for (const branch of stored.branches.toReversed()) {
    const times = targets.filter((target) => target.branch === branch.id).map(({ at }) => at)
    const children = kept.filter(({ parent }) => parent === branch.id)
    if (times.length === 0 && children.length === 0) continue
    const all = inputsOf(stored, branch.id)
    const lastShared = [branch, ...children].map(({ shared }) => all[shared - 1]?.at ?? 0)
    const forks = [branch, ...children].map(({ forkedAt }) => forkedAt)
    const end = Math.min(branch.end, Math.max(...times, ...forks, ...lastShared)) as Micros
    kept.unshift({ ...branch, end, inputs: branch.inputs.filter(({ at }) => at <= end) })
  }
  return { ...stored, branches: kept }
}

/** The compact form of one branch up to the current time. */
function pack(stored: Saved<string>): object {
  const { engine, seed, epochMicros, topology, now, hash, outcomes } = stored
  const inputs = inputsOf(stored, stored.branch).filter(({ at }) => at <= now)
  const { commits } = commitsField(commitsOf(stored, stored.branch).filter(({ at }) => at <= now))
  let before = 0
  const rows = inputs.map(({ at, to, body, after }) => {
    const row = [at - before, to, body, ...(after ? [after] : [])]
    before = at
    return row
  })
  return { e: engine, s: seed, o: epochMicros, t: topology, n: now, h: hash, r: outcomes, i: rows, g: commits }
}

/** Decodes a URL fragment, or returns why it cannot be opened. Accepts any text. */
export async function decodeLink(fragment: string): Promise<Result<LinkContents>> {
  const text = payloadOf(fragment)
  const version = /^orrery([12])\./.exec(text)?.[1]
  if (version === undefined)
    return refusal(
      /^orrery\d+\./.test(text)
        ? "the link uses another version of the link format"
        : "this is not an Orrery cluster link",
    )
  if (text.length > readCharactersMax) return refusal(`the link has more than ${readCharactersMax} characters`)
  const bytes = fromBase64Url(text.slice(prefix.length))
  if (!bytes) return refusal("the link is damaged: it contains invalid characters")
  let value: Json
  try {
    value = JSON.parse(
      new TextDecoder("utf-8", { fatal: true }).decode(
        await transform(bytes, new DecompressionStream("deflate-raw"), decompressedBytesMax),
      ),
    ) as Json
  } catch (error) {
    return refusal(
      error instanceof SizeLimitError
        ? "the link exceeds the size limit when decompressed"
        : "the link is damaged or incomplete",
    )
  }
  return unpack(value, Number(version))
}

/** A link's fragment without the line breaks and closing punctuation that it picks up in mail and handouts. */
function payloadOf(link: string): string {
  const text = link.slice(link.indexOf("#") + 1).replaceAll(/\s|%(?:20|09|0A|0D|22|3E|C2%A0)/gi, "")
  let end = text.length
  while (/[.,;:!?)\]>"']/.test(text.charAt(end - 1))) end--
  return text.slice(0, end)
}

function unpack(value: Json, version: number): Result<LinkContents> {
  if (!isObject(value)) return refusal("the link contains no cluster")
  const {
    e: engine = null,
    s: seed = null,
    o: epochMicros = null,
    t: topology = null,
    n: now = null,
    h: hash,
    r: outcomes,
    v: view = {},
    i: rows,
    g: commits = [],
    c: whole,
  } = value
  if (whole !== undefined) return withView(readSaved(whole), view)
  if (!Array.isArray(rows)) return refusal("the link contains no list of actions")
  let at = 0
  const inputs = rows.map((row: Json, index): Json => {
    const [step = null, to = null, body = null, after] = Array.isArray(row) ? (row as readonly Json[]) : []
    at += typeof step === "number" ? step : Number.NaN
    return { at, number: index + 1, to, body, ...(after !== undefined && { after }) }
  })
  const saved = readSaved({
    recording: { version, engine, seed, epochMicros, topology, inputs, commits },
    now,
    ...(hash === undefined ? {} : { hash }),
    ...(outcomes === undefined ? {} : { outcomes }),
  })
  return withView(saved, view)
}

function withView(saved: Result<Saved>, view: Json): Result<LinkContents> {
  if (!saved.ok) return refusal(`the link contains invalid data: ${saved.error}`)
  return success({
    saved: saved.value,
    view: isObject(view) && JSON.stringify(view).length <= viewCharactersMax ? view : {},
  })
}

class SizeLimitError extends Error {}

/** Pipes bytes through a stream and collects the output. Stops and throws once it exceeds `bytesMax`. */
async function transform(
  bytes: Uint8Array<ArrayBuffer>,
  stream: CompressionStream | DecompressionStream,
  bytesMax: number,
): Promise<Uint8Array> {
  const reader = new Blob([bytes]).stream().pipeThrough(stream).getReader()
  const parts: Uint8Array[] = []
  let size = 0
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    size += next.value.length
    if (size > bytesMax) {
      await reader.cancel()
      throw new SizeLimitError()
    }
    parts.push(next.value)
  }
  const all = new Uint8Array(size)
  let offset = 0
  for (const part of parts) {
    all.set(part, offset)
    offset += part.length
  }
  return all
}

function toBase64Url(bytes: Uint8Array): string {
  let text = ""
  for (const byte of bytes) text += String.fromCharCode(byte)
  return btoa(text).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")
}

function fromBase64Url(text: string): Uint8Array<ArrayBuffer> | undefined {
  if (!/^[\w-]*$/.test(text)) return undefined
  try {
    return Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0))
  } catch {
    return undefined
  }
}
