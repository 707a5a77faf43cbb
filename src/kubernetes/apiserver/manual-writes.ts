// Remembers the writes that a person made under another field manager's name, so that a scenario's checks can tell them
// from a controller's. The API server itself never reads them.
import type { ApiObject } from "../../core/api/meta.ts"
import { first } from "../../core/api/path.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import type { HandlerResult } from "./exchange.ts"
import type { Origin } from "./origin.ts"

/** Identifies an entry of an object's `managedFields`. */
export type ManualWrite = {
  readonly uid: string
  readonly manager: string
  readonly subresource: string
  readonly time: string | undefined
}

/** The part of an API server's state that holds them. */
export interface ManualWriteLog {
  manualWrites?: readonly ManualWrite[]
}

/** The User-Agent of a tool that a person runs, which is also how its default field manager begins. */
export const manualAgent = /^(kubectl|curl|Wget)/

const writesMax = 100

/** The entry that a request has written, if its manager's name hides that a person made it. */
function manualWriteOf({ info, request }: Origin, response: HandlerResult | undefined): ManualWrite | undefined {
  const manager = first(info.query, "fieldManager")
  if (!manager || manualAgent.test(manager) || !manualAgent.test(request.headers["user-agent"] ?? "")) return undefined
  if (response?.type !== "answer") return undefined
  const { subresource } = info
  const { uid, managedFields } = (response.body as Partial<ApiObject> | null)?.metadata ?? {}
  const entry = managedFields?.findLast((each) => each.manager === manager && (each.subresource ?? "") === subresource)
  return uid === undefined || !entry ? undefined : { uid, manager, subresource, time: entry.time }
}

export function noteManualWrite(state: ManualWriteLog, origin: Origin, response: HandlerResult | undefined): void {
  const write = origin.revisions.length > 0 ? manualWriteOf(origin, response) : undefined
  if (write) state.manualWrites = deepFreeze([...(state.manualWrites ?? []), write].slice(-writesMax))
}
