import type { Verification, VerifyRequest } from "../protocol/class-sheet.ts"
import { scriptIn } from "./sheets/runs.ts"
import { verifyLesson } from "./verify-lesson.ts"
import { verifyRun } from "./verify-run.ts"
import { ScenarioMistake } from "./grade.ts"
import { failureOf } from "./sheets/requests.ts"
import { summarizeScript } from "../../world/scenarios/script/written.ts"

/** Verifies one student's work on a lesson, or one of their runs, by replay. Never throws. */
export function verify(request: VerifyRequest): Verification {
  try {
    return "record" in request ? verifyLesson(request) : verifyRun(request)
  } catch (error) {
    const title =
      "record" in request ? request.assignment : summarizeScript(scriptIn(request.cluster)).title.slice(0, 200)
    const why = error instanceof Error ? error.message : String(error)
    if (error instanceof ScenarioMistake)
      return failureOf(`"${title}" is not graded until you correct it: ${why}`, request)
    return failureOf(`${title === "" ? "a recording" : `"${title}"`} could not be graded: ${why}`, request)
  }
}
