// The server's side of SPDY/3.1, as far as Kubernetes clients use it: they open streams and never rely on flow control.
import { constants, deflateRawSync, inflateRawSync } from "node:zlib"
import { headerDictionary } from "./spdy-dictionary.ts"

const controlBit = 0x80
const version = 3
const frameTypes = { synStream: 1, synReply: 2, rstStream: 3, ping: 6, goAway: 7 } as const
const finFlag = 1
const frameHeaderBytes = 8
const dataBytesMax = 1 << 20
/** Stream id, associated stream id and priority. */
const synStreamPrefixBytes = 10
/** The zlib header and the id of the dictionary. */
const zlibPrefixBytes = 6
const zlibHeader = Buffer.from([0x78, 0x9c])
const windowBytes = 32 * 1024
const streamsMax = 1_000

/** One stream that the client has opened. */
export interface SpdyStream {
  readonly headers: Readonly<Record<string, string>>
  write(data: Buffer | string): void
  end(): void
  onData?: (data: Buffer) => void
  onEnd?: () => void
}

export class SpdySession {
  readonly #send: (bytes: Buffer) => void
  readonly #opened: (stream: SpdyStream) => void
  readonly #streams = new Map<number, SpdyStream>()
  #unread: Buffer = Buffer.alloc(0)
  /** All header blocks of one direction form one zlib stream. This is its history; undefined before the first block. */
  #window: Buffer | undefined
  #replied = false

  constructor(send: (bytes: Buffer) => void, opened: (stream: SpdyStream) => void) {
    this.#send = send
    this.#opened = opened
  }

  /** Consumes bytes from the client. Throws if they are not SPDY. */
  receive(bytes: Buffer): void {
    this.#unread = Buffer.concat([this.#unread, bytes])
    while (this.#unread.length >= frameHeaderBytes) {
      const length = frameHeaderBytes + this.#unread.readUIntBE(5, 3)
      if (this.#unread.length < length) return
      const frame = this.#unread.subarray(0, length)
      this.#unread = this.#unread.subarray(length)
      if (frame.readUInt8(0) & controlBit) this.#onControl(frame)
      else this.#onData(frame.readUInt32BE(0), frame.readUInt8(4), frame.subarray(frameHeaderBytes))
    }
  }

  #onControl(frame: Buffer): void {
    const type = frame.readUInt16BE(2)
    const payload = frame.subarray(frameHeaderBytes)
    if (type === frameTypes.ping) this.#send(frame)
    else if (type === frameTypes.rstStream) this.#onData(payload.readUInt32BE(0), finFlag, Buffer.alloc(0))
    else if (type === frameTypes.synStream) this.#open(payload.readUInt32BE(0), payload.subarray(synStreamPrefixBytes))
  }

  #onData(id: number, flags: number, data: Buffer): void {
    const stream = this.#streams.get(id)
    if (data.length > 0) stream?.onData?.(data)
    if (!(flags & finFlag)) return
    this.#streams.delete(id)
    stream?.onEnd?.()
  }

  #open(id: number, compressedHeaders: Buffer): void {
    if (this.#streams.size >= streamsMax) throw new Error("too many SPDY streams")
    const stream: SpdyStream = {
      headers: parseHeaders(this.#inflate(compressedHeaders)),
      write: (data) => {
        const bytes = Buffer.from(data)
        for (let at = 0; at < bytes.length; at += dataBytesMax)
          this.#send(frameOf(id, 0, bytes.subarray(at, at + dataBytesMax)))
      },
      end: () => this.#send(frameOf(id, finFlag, Buffer.alloc(0))),
    }
    this.#streams.set(id, stream)
    const noHeaders = deflateRawSync(uint32(0), { finishFlush: constants.Z_SYNC_FLUSH })
    const payload = Buffer.concat([uint32(id), ...(this.#replied ? [] : [zlibHeader]), noHeaders])
    this.#replied = true
    this.#send(frameOf(Buffer.from([controlBit, version, 0, frameTypes.synReply]).readUInt32BE(0), 0, payload))
    this.#opened(stream)
  }

  /** Each block ends with a sync flush, so it can be inflated alone, with the earlier output as its dictionary. */
  #inflate(block: Buffer): Buffer {
    const dictionary = this.#window ?? headerDictionary
    const options = { dictionary, finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: windowBytes }
    const inflated = inflateRawSync(this.#window ? block : block.subarray(zlibPrefixBytes), options)
    this.#window = Buffer.concat([dictionary, inflated]).subarray(-windowBytes)
    return inflated
  }
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32BE(value)
  return bytes
}

const frameOf = (firstWord: number, flags: number, payload: Buffer): Buffer =>
  Buffer.concat([uint32(firstWord), uint32((flags << 24) | payload.length), payload])

function parseHeaders(block: Buffer): Readonly<Record<string, string>> {
  let at = 4
  const nextText = (): string => {
    const start = at + 4
    at = start + block.readUInt32BE(at)
    return block.toString("utf8", start, at)
  }
  const entries: (readonly [string, string])[] = []
  while (at < block.length) entries.push([nextText(), nextText()])
  return Object.fromEntries(entries)
}
