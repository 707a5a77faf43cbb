/**
 * A field of a protobuf message: an integer, or bytes that hold a string, a message, or a fixed 4- or 8-byte number.
 */
export interface WireField {
  readonly number: number
  readonly value: bigint | Uint8Array
}

/** Thrown for bytes that are not a valid protobuf message. */
export class MalformedMessage extends Error {}

/**
 * Yields the fields of a message in order. Throws {@link MalformedMessage} if it is truncated or has groups, which
 * Kubernetes does not use.
 * https://protobuf.dev/programming-guides/encoding/
 */
export function* fieldsIn(bytes: Uint8Array): Generator<WireField> {
  const reader = new WireReader(bytes)
  while (!reader.done) {
    const tag = Number(reader.varint())
    yield { number: Math.floor(tag / 8), value: valueOf(reader, tag % 8) }
  }
}

/** Decodes a packed repeated field of integers. */
export function packedNumbers(bytes: Uint8Array): bigint[] {
  const reader = new WireReader(bytes)
  const numbers: bigint[] = []
  while (!reader.done) numbers.push(reader.varint())
  return numbers
}

function valueOf(reader: WireReader, type: number): WireField["value"] {
  switch (type) {
    case 0:
      return reader.varint()
    case 1:
      return reader.piece(8)
    case 2:
      return reader.piece(Number(reader.varint()))
    case 5:
      return reader.piece(4)
    default:
      throw new MalformedMessage(`there is no wire type ${type}`)
  }
}

class WireReader {
  readonly #bytes: Uint8Array
  #at = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
  }

  get done(): boolean {
    return this.#at >= this.#bytes.length
  }

  /**
   * Reads a varint: seven bits per byte, least significant first, at most ten bytes. Negative numbers use all 64 bits.
   */
  varint(): bigint {
    let value = 0n
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = this.#bytes[this.#at++]
      if (byte === undefined) break
      value |= BigInt(byte & 127) << shift
      if (byte < 128) return BigInt.asIntN(64, value)
    }
    throw new MalformedMessage("a number has no end")
  }

  piece(length: number): Uint8Array {
    const end = this.#at + length
    if (length < 0 || end > this.#bytes.length) throw new MalformedMessage("it breaks off")
    const chunk = this.#bytes.subarray(this.#at, end)
    this.#at = end
    return chunk
  }
}
