// Makes a server with many threads pay CPU time for its HTTP requests.
import { minutes, plus } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { behindBy, charge, type Backlog } from "../resources/backlog.ts"
import type { ProcessRequest } from "./contract.ts"

/** A server that is further behind leaves new requests unanswered, as with a full listen queue. */
const behindMax = minutes(1)

/** Returns false if the server is behind. It then gets the request again when its turn has come. */
export function mayServe(backlog: Backlog, context: Context, request: ProcessRequest, cpuMicros: number): boolean {
  if (request.type !== "container/get" || "hasWaited" in request) return true
  if (behindBy(backlog, context.now) > behindMax) return false
  const delay = charge(backlog, context, cpuMicros)
  if (delay === 0) return true
  const later = { ...request, hasWaited: true }
  context.send(context.self, context.incarnation, plus(context.now, delay), later)
  return false
}
