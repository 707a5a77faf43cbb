// What the API server's work costs. Three figures were measured on a real server: a list of 600 Pods takes 46 ms of CPU,
// 20 such lists at once add 260 MiB, and creating 600 Pods takes about 150m and adds 22 MiB. The rest are estimates.
import type { ApiObject } from "../../../core/api/meta.ts"
import { sumOf } from "../../../machine/containers/resources/cgroups.ts"
import { bytesOfObject } from "../../etcd/size.ts"

export interface Cost {
  /** CPU time. */
  readonly micros: number
  /** The memory that is in use until the work is done, and garbage afterwards. */
  readonly bytes: number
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
/** The memory of a response, relative to the size of its objects. */
const copies = 1.3

/** Searching `scanned` objects and sending `returned`, for a get, a list or the start of a watch. */
export function responseCost(scanned: number, returned: readonly ApiObject[], isSummary: boolean): Cost {
  const bytesMax = isSummary ? summaryBytesMax : Infinity
  const bytes = sumOf(returned, (object) => Math.min(bytesMax, bytesOfObject(object)))
  const micros = readCost.micros + scanned * scanMicros + returned.length * encodeMicros + bytes / encodedBytesPerMicro
  return { micros: Math.round(micros), bytes: Math.round(bytes * copies) }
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
