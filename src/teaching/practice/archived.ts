import type { JsonObject } from "../../core/base/json.ts"
import { withErrata } from "../../world/scenarios/errata/correct.ts"
import { latestEdition } from "./editions.ts"

/** The latest edition is corrected in its templates. Those of an archived one cannot be edited. */
export const withErrataIfArchived = (file: JsonObject, edition: number): JsonObject =>
  edition === latestEdition ? file : { ...file, spec: withErrata(file["spec"] as JsonObject) }
