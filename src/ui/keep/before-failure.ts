import { listAt, numberAt } from "../../base/json-path.ts"
import type { JsonObject } from "../../base/json.ts"
import type { Failed } from "../../protocol/protocol.ts"

/** What was given so shortly before may have led there; without it a world goes back so far. */
const nearMicros = 10_000_000

/** The world as it was before it met what must not exist: before the last deed, where that is near, or a while before. Undefined where there is no recording. */
export function beforeFailure({
  recording,
  now,
}: Pick<Failed, "recording" | "now">): { readonly recording: JsonObject; readonly now: number } | undefined {
  if (!("version" in recording)) return undefined
  const inputs = listAt(recording, "inputs")
  const last = inputs.findLast((input) => numberAt(input, "at") <= now)
  const deed = last ? numberAt(last, "at") : -Infinity
  const good = Math.max(0, now - deed < nearMicros ? deed - 1 : now - nearMicros)
  return { recording: { ...recording, inputs: inputs.filter((input) => numberAt(input, "at") <= good) }, now: good }
}
