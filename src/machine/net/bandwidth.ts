// A bandwidth limit on a sender's packets, as tc's token bucket filter sets: messages wait in a queue for their turn.
import { Table } from "../../core/base/table.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { sizeOfText } from "../shell/large-files.ts"
import type { Context } from "../../core/sim/types.ts"
import { networkOf } from "./host-network.ts"

/** The queue holds this much traffic. Further messages are dropped. */
const backlogMax = seconds(10)
/** Stands for the IP, TCP and application headers of a message. */
const headerBytes = 200
/** These fields of a message record its route, and would not be on the wire. */
const routeFields = new Set(["passage", "passed"])

/** Queues a message, and returns the time until its last byte is sent. Undefined if the queue is full. */
export function enqueue(context: Context, queue: string, bytesPerSecond: number, message: unknown): number | undefined {
  const queues = (networkOf(context).queues ??= new Table())
  for (const [name, emptyAt] of queues.clone().entries()) if (emptyAt <= context.now) queues.delete(name)
  const backlog = (queues.get(queue) ?? context.now) - context.now
  if (backlog > backlogMax) return undefined
  const micros = backlog + Math.ceil(((headerBytes + textBytesIn(message)) * seconds(1)) / bytesPerSecond)
  queues.set(queue, (context.now + micros) as Micros)
  return micros
}

function textBytesIn(value: unknown): number {
  if (typeof value === "string") return sizeOfText(value)
  if (typeof value !== "object" || value === null) return 0
  return Object.entries(value).reduce((sum, [key, each]) => (routeFields.has(key) ? sum : sum + textBytesIn(each)), 0)
}
