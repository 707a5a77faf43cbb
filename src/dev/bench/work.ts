import type { HttpRequest } from "../../machine/net/http.ts"
import { isPacket } from "../../machine/net/sockets.ts"
import type { World } from "../../core/sim/world.ts"

/** The work that a simulation did, independent of the machine's speed. */
export interface Work {
  events: number
  /** API requests other than reads. */
  writes: number
  /** Watch events that clients received. */
  deliveries: number
}

/** Counts the work of `action`. It replaces the world's observers. */
export function countWork({ kernels }: World, action: () => void): Work {
  const work: Work = { events: 0, writes: 0, deliveries: 0 }
  for (const kernel of kernels)
    kernel.observer = {
      handled({ body }) {
        work.events++
        if (!isPacket(body)) return
        const { frame } = body
        if (frame.type === "chunk") work.deliveries += frame.items.length
        if (frame.type === "request" && ((frame.payload as Partial<HttpRequest>).method ?? "GET") !== "GET")
          work.writes++
      },
    }
  action()
  for (const kernel of kernels) kernel.observer = undefined
  return work
}
