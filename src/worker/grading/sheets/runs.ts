// What a saved cluster is a run of. The page and the grader both decide it here, before the engine has validated it.
import { listAt, numberAt, textAt } from "../../../core/base/json-path.ts"
import { equalJson, isObject, type JsonObject } from "../../../core/base/json.ts"
import { summarizeScript } from "../../../world/scenarios/script/written.ts"

interface Cluster {
  readonly saved: object
  readonly activity?: string | undefined
}

const branchesOf = (saved: object): readonly JsonObject[] => listAt(saved as JsonObject, "branches")

/** The body of the input that started its lesson or scenario; empty if there is none. */
export function startIn({ saved }: Cluster): JsonObject {
  const inputs = branchesOf(saved).flatMap((branch) => listAt(branch, "inputs"))
  const start = inputs.find((input) => textAt(input, "body", "type") === "play/start")?.["body"]
  return isObject(start) ? start : {}
}

export function scriptIn(cluster: Cluster): JsonObject {
  const { script } = startIn(cluster)
  return isObject(script) ? script : {}
}

/** The `startedAt` of a run of an assignment, which its record has too; 0 for any other run. */
export const attemptStartIn = (cluster: Cluster): number => numberAt(startIn(cluster), "attempt", "startedAt")

/** The name of the scenario in an activity; "" for the sandbox and for lessons. */
export const scenarioOfActivity = (activity = ""): string => /^(?:scenario|exam)\/([^/]+)/.exec(activity)?.[1] ?? ""

/** "" for a link, and for a drill that a release up to 0.2.0 saved. */
export const scenarioNameIn = ({ saved, activity }: Cluster): string =>
  textAt(saved as JsonObject, "sitting", "scenario") || scenarioOfActivity(activity)

/** All labs have the same `lesson` in their scripts, so that is used only for a cluster without an activity. */
export const lessonIn = (cluster: Cluster): string =>
  /^lesson\/(.+)/.exec(cluster.activity ?? "")?.[1] ?? summarizeScript(scriptIn(cluster)).lesson

interface Named {
  readonly name: string
  readonly script: JsonObject
}

/** Whether a run is of some version of a scenario. Only a run that lacks the name is recognized by its wording. */
export function isVersionOf(run: Named, { name, script }: Named): boolean {
  if (run.name !== "") return run.name === name
  const [recorded, own] = [summarizeScript(run.script), summarizeScript(script)]
  return (["title", "description"] as const).some((field) => own[field] !== "" && recorded[field] === own[field])
}

export const isRunOf = (cluster: Cluster, scenario: Named): boolean =>
  isVersionOf({ name: scenarioNameIn(cluster), script: scriptIn(cluster) }, scenario)

/** Whether a recording has every input of another, on the same branches. An unknown format can only be equal. */
export function continues(later: object, earlier: object): boolean {
  const showsInputs = branchesOf(earlier).length > 0 && branchesOf(earlier).every(({ inputs }) => Array.isArray(inputs))
  if (!showsInputs) return equalJson(later as JsonObject, earlier as JsonObject)
  return branchesOf(earlier).every((branch) => {
    const inputs = listAt(branch, "inputs")
    const same = branchesOf(later).find(({ id }) => id === branch["id"])
    return equalJson(listAt(same, "inputs").slice(0, inputs.length), inputs)
  })
}

const lengthOf = (saved: object): number => branchesOf(saved).reduce((sum, branch) => sum + numberAt(branch, "end"), 0)

/** Whether a save can replace another of its cluster. Of two with the same inputs, the one that ran longer can. */
export const supersedes = (later: object, earlier: object): boolean =>
  continues(later, earlier) && (!continues(earlier, later) || lengthOf(later) >= lengthOf(earlier))
