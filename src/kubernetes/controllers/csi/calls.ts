// The driver's calls to the cloud API, and how its controllers retry them.
import { accountUser } from "../../../core/api/rbac/policy.ts"
import type { Json } from "../../../core/base/json.ts"
import { formatQuantity, quantityOf } from "../../../core/base/quantity.ts"
import { minutes, plus, seconds, type Micros } from "../../../core/base/time.ts"
import { cloudApiServer, cloudPath } from "../../cloud/api.ts"
import type { CloudVolume } from "../../cloud/volumes.ts"
import type { Evidence } from "../../../core/sim/types.ts"
import type { Plan, Reply, ControllerEvent, View, Write } from "../runtime/contract.ts"

export const driverAccount = "csi-controller"
export const driverUser = accountUser("kube-system", driverAccount)

/** The settings shared by the driver's controllers. */
export const sidecar = { account: driverAccount, qps: 20, burst: 30, workers: 10 } as const

/** The sidecars' --retry-interval-start and --retry-interval-max. */
const retryFirst = seconds(1)
const retryMax = minutes(5)
const doublingsMax = 10

const grpcCodes: Readonly<Record<number, string>> = {
  0: "Unavailable",
  400: "InvalidArgument",
  404: "NotFound",
  409: "FailedPrecondition",
  429: "ResourceExhausted",
}

export const rpcError = (status: number, description: string): string =>
  `rpc error: code = ${grpcCodes[status] ?? "Internal"} desc = ${description}`

export const sizeText = (bytes: number): string => formatQuantity(quantityOf(bytes, "BinarySI"))

export const volumeRequest = (method: "POST" | "DELETE", path: string, body: Json = {}): Write => ({
  method,
  server: cloudApiServer,
  path: cloudPath("volumes", path),
  body,
})

/** One CSI call and the handling of its result. */
export interface Call {
  /** Distinguishes the calls for one key, such as attach from detach. */
  readonly id: string
  /** The request to the cloud, or the error that the driver returns without making one. */
  readonly request: Write | string
  readonly because: Evidence
  readonly started?: readonly ControllerEvent[]
  readonly succeeded: (volume: CloudVolume) => Plan
  readonly failed: (error: string) => { readonly events?: readonly ControllerEvent[]; readonly write?: Write }
}

interface Attempts {
  readonly id: string
  readonly failures: number
  readonly retryAt: Micros
}

const replyKey = (key: string): string => `${key}|reply`

/** Nothing is left to do for a key. */
export const finished = (key: string): Plan => ({ type: "settled", remember: { [key]: null, [replyKey(key)]: null } })

/** Takes the next step of a call: sends it, acts on its reply, or waits to retry. Every call is idempotent, so it may be repeated. */
export function advance(key: string, call: Call, view: View): Plan {
  const { id, request, because, started = [] } = call
  const known = view.memory<Attempts>(key)
  const attempts = known?.id === id ? known : { id, failures: 0, retryAt: view.now }
  const reply = known?.id === id ? view.memory<Reply>(replyKey(key)) : undefined
  const wait = (until: Micros): Plan => ({ type: "wait", until, why: "storage/retry", read: because.read })
  if (reply?.status === 200)
    return { ...call.succeeded(reply.body as CloudVolume), remember: { [replyKey(key)]: null } }
  if (!reply && attempts.retryAt > view.now) return wait(attempts.retryAt)
  if (!reply && typeof request !== "string") {
    const writes = [{ ...request, anyReply: true as const, keep: replyKey(key) }]
    // A plan's Events follow its writes, so announcing the call is a step of its own.
    if (started.length > 0 && view.memory(`${key}|announced`) !== true)
      return { type: "settled", events: started, wake: [key], remember: { [`${key}|announced`]: true } }
    const remember = { [key]: attempts, [replyKey(key)]: null, [`${key}|announced`]: null }
    return { type: "write", writes, because, remember }
  }
  const error = reply ? rpcError(reply.status, reply.error ?? "") : (request as string)
  const { events = [], write } = call.failed(error)
  const retryAt = plus(
    view.now,
    Math.min(retryMax, retryFirst * (1 << Math.min(attempts.failures, doublingsMax))) as Micros,
  )
  const remember = { [key]: { id, failures: attempts.failures + 1, retryAt }, [replyKey(key)]: null }
  const report = { say: "storage/call-failed", about: { error }, read: because.read }
  return write
    ? { type: "write", writes: [write], because: report, events, remember }
    : { ...wait(retryAt), events, remember }
}
