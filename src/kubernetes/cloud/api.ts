import type { Json } from "../../core/base/json.ts"
import type { Micros } from "../../core/base/time.ts"
import type { HttpRequest } from "../../machine/net/http.ts"
import type { Context } from "../../core/sim/types.ts"

/** The address of the host that simulates the cloud provider. */
export const cloudAddress = "10.0.8.50"
export const cloudApiPort = 443
/** The `server` of a request to the cloud API. */
export const cloudApiServer = `${cloudAddress}:${cloudApiPort}`

/** The value of `--cloud-provider`, and the scheme of provider IDs. */
export const providerName = "orrery"
export const region = "region-1"

/** The path of a collection, or of one resource in it. */
export const cloudPath = (collection: string, name?: string): string =>
  name === undefined ? `/v1/${collection}` : `/v1/${collection}/${name}`

/** A request for `/v1/COLLECTION[/NAME[/ACTION]]`. Missing segments are empty. */
export interface CloudRequest {
  readonly method: HttpRequest["method"]
  readonly name: string
  readonly action: string
  readonly body: Json
}

export interface CloudResponse {
  readonly status: number
  readonly body: Json
  /** How long the operation takes. Its change is stored at once, and the response waits. */
  readonly takes?: Micros
}

/** One collection of the cloud API. It keeps its resources with `records.ts`, so they outlive the process. */
export interface CloudService {
  readonly collection: string
  readonly handle: (request: CloudRequest, context: Context) => CloudResponse
}

export const success = (body: Json, takes?: Micros): CloudResponse => ({
  status: 200,
  body,
  ...(takes === undefined ? {} : { takes }),
})

/** An error response. `message` is what controllers put into Events. */
export const failure = (status: number, code: string, detail: string): CloudResponse => ({
  status,
  body: { code, message: `${code}: ${detail}` },
})

export const methodNotAllowed = ({ method }: CloudRequest): CloudResponse =>
  failure(405, "MethodNotAllowed", `${method} is not supported for this resource`)
