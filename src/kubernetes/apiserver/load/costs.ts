// What the API server's work costs. The memory of lists is fitted to the measurements in docs/cluster/resources.md, and
// so is that of stored objects to a real server that created 600 Pods. The rest are estimates.
import type { ApiObject } from "../../../core/api/meta.ts"
import { bytesOfObject } from "../../etcd/size.ts"

export interface Cost {
  /** CPU time. */
  readonly micros: number
  /** The memory that is in use until the work is done, and garbage afterwards. */
  readonly bytes: number
  /** The memory that becomes garbage while the work goes on. */
  readonly garbageBytes?: number
}

/** TLS, authentication and authorization, which a rejected request costs too. */
export const acceptMicros = 100
export const readCost: Cost = Object.freeze({ micros: 200, bytes: 0 })
/** Decoding, admission and field ownership. The object's size is paid for with {@link changeCost}. */
export const writeCost: Cost = Object.freeze({ micros: 1_900, bytes: 0 })

const scanMicros = 1
const encodeMicros = 25
const encodedBytesPerMicro = 125
/** A Table or a list of metadata leaves out most of a large object. */
const summaryBytesMax = 5_000
/** A list holds a shallow copy of each object, which shares its long strings with the cache. */
const shallowBytesMax = 3_300
/** The buffers in which one object is encoded and sent, relative to its size. */
const objectCopies = 3
/** The buffers in which a whole list is encoded and then indented, relative to its size. */
const listCopies = 1.8

/**
 * Since 1.33, the server encodes and sends a list one object at a time (KEP-5116). It still builds a pretty-printed list
 * in memory. A summary is a Table or a list of metadata.
 */
export type Encoding = "streamed" | "summary" | "pretty"

/** Searching `scanned` objects and sending `returned`, for a get, a list or the start of a watch. */
export function responseCost(scanned: number, returned: readonly ApiObject[], encoding: Encoding): Required<Cost> {
  const bytesMax = encoding === "summary" ? summaryBytesMax : Infinity
  let [total, shallow, largest] = [0, 0, 0]
  for (const object of returned) {
    const size = Math.min(bytesMax, bytesOfObject(object))
    total += size
    shallow += Math.min(size, shallowBytesMax)
    largest = Math.max(largest, size)
  }
  const micros = readCost.micros + scanned * scanMicros + returned.length * encodeMicros + total / encodedBytesPerMicro
  const isBuffered = encoding === "pretty"
  const bytes = Math.round(isBuffered ? listCopies * total : shallow + objectCopies * largest)
  // A buffer that doubles as it grows leaves as much garbage as its final size.
  return { micros: Math.round(micros), bytes, garbageBytes: isBuffered ? bytes : Math.round(total / 4) }
}

const changeMicros = 100
const eventMicros = 30
const sentBytesPerMicro = 1_000

/** Every API server decodes each change from etcd, encodes it once, and sends it to each of its own watchers. */
export const changeCost = (bytes: number, watchers: number): Cost => ({
  micros: Math.round(
    changeMicros + bytes / encodedBytesPerMicro + watchers * (eventMicros + bytes / sentBytesPerMicro),
  ),
  bytes,
})

/** An object in the watch cache, with its indexes and its copies in the server's own informers. */
export const cachedBytes = (bytes: number): number => 6_000 + 2 * bytes

/** A watch's goroutines and buffers. */
export const watcherBytes = 50_000
