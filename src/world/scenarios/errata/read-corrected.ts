import type { JsonObject } from "../../../core/base/json.ts"
import type { Diagnosis } from "../diagnosis.ts"
import { script as scriptShape, type Script } from "../script/fields.ts"
import { withErrata } from "./correct.ts"
import { withPostMortem } from "./post-mortem.on-demand.ts"

/** Only incidents of edition 2, whose codes start with B, were released without it. */
const lacksPostMortem = ({ incident = "", causes }: Diagnosis): boolean =>
  incident.startsWith("B") && causes.some(({ change }) => change === undefined)

/** The script that runs. An edited copy runs as it was written if a correction would make a field too long. */
export function effectiveScript(written: JsonObject): JsonObject {
  const corrected = withErrata(written)
  return corrected === written || scriptShape.problems(corrected, "").length === 0 ? corrected : written
}

/** Parses a valid script, with every correction of released content. */
export function readCorrected(written: JsonObject): Script {
  const script = scriptShape.parse(effectiveScript(written))
  const { diagnosis } = script
  return diagnosis && lacksPostMortem(diagnosis) ? { ...script, diagnosis: withPostMortem(diagnosis, written) } : script
}
