import { listAt, numberAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Failed } from "../../../worker/protocol/protocol.ts"

/**
 * An input that came less than this long before an engine failure may have caused it. If there is no such input, the
 * recording is rewound by this much.
 */
const nearMicros = 10_000_000

/**
 * The recording up to a safe time before a failure: just before a recent input, or else a fixed time earlier. Undefined
 * without a recording.
 */
export function beforeFailure({
  recording,
  now,
}: Pick<Failed, "recording" | "now">): { readonly recording: JsonObject; readonly now: number } | undefined {
  if (!("version" in recording)) return undefined
  const inputs = listAt(recording, "inputs")
  const last = inputs.findLast((input) => numberAt(input, "at") <= now)
  const lastInputAt = last ? numberAt(last, "at") : -Infinity
  // An attempt that has been counted must keep its start.
  const attemptStart = inputs.find((input) => numberAt(input, "body", "attempt", "startedAt") > 0)
  const earliest = attemptStart ? numberAt(attemptStart, "at") : 0
  const safeTime = Math.max(earliest, now - lastInputAt < nearMicros ? lastInputAt - 1 : now - nearMicros)
  return {
    recording: { ...recording, inputs: inputs.filter((input) => numberAt(input, "at") <= safeTime) },
    now: safeTime,
  }
}
