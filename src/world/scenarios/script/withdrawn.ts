// Some incidents of edition 1 refuse a learner who removes the setting that caused them. Their scripts cannot change,
// because recordings and results are matched by them, so those requirements are left out when a script is read.
import { listAt, textAt } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"

/** A part of the feedback of each withdrawn requirement. */
const withdrawn = [
  "must still choose its nodes by the label",
  "must keep a deadline, or a run that hangs",
  "no longer asks the scheduler to put the replicas",
  "The spread constraint",
  "The release must run under a seccomp profile",
  "The release's seccomp profile must be on every worker",
  "The init container must wait for a name",
  "The metrics sidecar must answer",
  "no longer run the release's wrapper script",
]

const isWithdrawn = (requirement: JsonObject): boolean =>
  withdrawn.some((feedback) => textAt(requirement, "say").includes(feedback))

export function withoutWithdrawn(script: Json): Json {
  if (!isObject(script) || !/^A\d-\d+$/.test(textAt(script, "diagnosis", "incident"))) return script
  return { ...script, goals: listAt(script, "goals").map(amended) }
}

/** A requirement is a step of the test, or a term of `expect` that an entry of `unless` negates. */
function amended(goal: JsonObject): JsonObject {
  const terms = listAt(goal, "unless")
    .filter(isWithdrawn)
    .map((entry) => ` && ${textAt(entry, "when").slice("!".length)}`)
  const withoutTerms = (owner: JsonObject): JsonObject =>
    "expect" in owner
      ? { ...owner, expect: terms.reduce((expect, term) => expect.replace(term, ""), textAt(owner, "expect")) }
      : owner
  const kept = (field: string): JsonObject =>
    field in goal
      ? {
          [field]: listAt(goal, field)
            .filter((each) => !isWithdrawn(each))
            .map(withoutTerms),
        }
      : {}
  return { ...withoutTerms(goal), ...kept("unless"), ...kept("test") }
}
