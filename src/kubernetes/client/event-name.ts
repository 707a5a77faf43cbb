import type { Context } from "../../core/sim/types.ts"

/**
 * Names an Event after its object and the time in nanoseconds, so an object's Events sort chronologically. The
 * simulated clock counts microseconds, so the nanosecond digits are random. Upstream: `GenerateEventName` in client-go.
 */
export function eventName(context: Context, about: string): string {
  const nanos = BigInt(context.epochMicros + context.now) * 1_000n + BigInt(context.draw("event name", 1_000))
  return `${about}.${nanos.toString(16).padStart(16, "0")}`
}
