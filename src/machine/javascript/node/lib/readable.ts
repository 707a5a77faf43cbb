// A readable stream whose whole content is known: a request's or a response's body, or a file.
import { Buffer } from "./buffer.ts"
import EventEmitter from "./events.ts"
import { nextTick } from "./loop.ts"

export default class Readable extends EventEmitter {
  #read: () => string
  #encoding: string | undefined
  #isFlowing = false

  /** `read` returns the content as text, or throws. */
  constructor(read: () => string) {
    super()
    this.#read = read
  }

  #chunks(): (string | Buffer)[] {
    const bytes = Buffer.from(this.#read(), "stored")
    return bytes.length === 0 ? [] : [this.#encoding ? bytes.toString(this.#encoding) : bytes]
  }

  #flow(): unknown {
    let chunks: (string | Buffer)[]
    try {
      chunks = this.#chunks()
    } catch (error) {
      return this.emit("error", error)
    }
    for (const chunk of chunks) this.emit("data", chunk)
    this.emit("end")
    return this.emit("close")
  }

  setEncoding(encoding: string | undefined): this {
    this.#encoding = encoding
    return this
  }

  override on(name: string | symbol, listener: (...args: never[]) => unknown): this {
    if (name === "data") this.resume()
    return super.on(name, listener)
  }

  resume(): this {
    if (!this.#isFlowing) nextTick(() => this.#flow())
    this.#isFlowing = true
    return this
  }

  pipe<Target extends { write(chunk: unknown): unknown; end?(): unknown }>(target: Target): Target {
    this.on("data", (chunk) => target.write(chunk)).on("end", () => target.end?.())
    return target
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<string | Buffer> {
    yield* this.#chunks()
  }
}
