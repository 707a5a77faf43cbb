import { optional, record } from "../../../core/base/shape/record.ts"
import { oneOf, text } from "../../../core/base/shape/scalars.ts"
import { described, list } from "../../../core/base/shape/shape.ts"

/** The other end of the affected links: machines or zones. Defaults to all. */
export const peers = optional(
  described("The machines or zones at the other end. Default: all", list(text({ max: 100 }), { min: 1, max: 100 })),
)

export const linkSettings = record({ to: peers })

export const oneWaySettings = record({
  to: peers,
  loses: optional(described("Which packets of the target are dropped. Default: sent", oneOf("sent", "received"))),
})

export const allHosts: readonly string[] = ["*"]
