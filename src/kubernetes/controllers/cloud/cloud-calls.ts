import type { ApiObject } from "../../../core/api/meta.ts"
import type { Json } from "../../../core/base/json.ts"
import { plus, type Micros } from "../../../core/base/time.ts"
import { cloudApiServer } from "../../cloud/api.ts"
import { readOf, type Plan, type Reply, type View, type Write } from "../runtime/contract.ts"

/** The memory key for the cloud's last reply to a controller key. */
export const replyKey = (key: string): string => `${key}|reply`
const retryKey = (key: string): string => `${key}|retry`

/** A request to the cloud API. The next reconcile of the key finds its outcome with {@link replyFor}. */
export const callCloud = (key: string, method: Write["method"], path: string, body?: Json): Write => ({
  method,
  path,
  server: cloudApiServer,
  anyReply: true,
  keep: replyKey(key),
  ...(body ? { body } : {}),
})

export const replyFor = (key: string, view: View): Reply | undefined => view.memory<Reply>(replyKey(key))

export const forgetCalls = (key: string): Record<string, null> => ({ [replyKey(key)]: null, [retryKey(key)]: null })

interface Retry {
  readonly failures: number
  readonly at: Micros
  readonly error: string
}

export interface Backoff {
  readonly first: Micros
  readonly max: Micros
}

type Wait = Extract<Plan, { readonly type: "wait" }>

const waitFor = ({ at, error }: Retry, objects: readonly ApiObject[]): Wait => ({
  type: "wait",
  until: at,
  why: "cloud-call/retry",
  about: { error },
  read: objects.map(readOf),
})

/** Clears a failed call and backs off, twice as long as after the previous failure. */
export function retryLater(key: string, view: View, { first, max }: Backoff, objects: readonly ApiObject[]): Wait {
  const failures = view.memory<Retry>(retryKey(key))?.failures ?? 0
  const delay = Math.min(max, first * (1 << Math.min(failures, 30))) as Micros
  const retry: Retry = { failures: failures + 1, at: plus(view.now, delay), error: replyFor(key, view)?.error ?? "" }
  return { ...waitFor(retry, objects), remember: { [replyKey(key)]: null, [retryKey(key)]: retry } }
}

/** The remaining back-off, for a key that was woken early. */
export function backingOff(key: string, view: View, objects: readonly ApiObject[]): Wait | undefined {
  const retry = view.memory<Retry>(retryKey(key))
  return retry && retry.at > view.now ? waitFor(retry, objects) : undefined
}
