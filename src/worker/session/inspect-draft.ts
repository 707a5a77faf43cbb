// Validates the scenario builder's files as `orrery scenario run` does, without running them.
import { dump } from "js-yaml"
import { readDocuments } from "../../core/api/yaml.ts"
import { isObject, type JsonObject } from "../../core/base/json.ts"
import { listAt, text, valueAt } from "../../core/base/json-path.ts"
import { hostsOf } from "../../world/cluster/hosts.ts"
import { readSolution } from "../../world/cluster/scenario-file.ts"
import { readTopology } from "../../world/cluster/topology.ts"
import type { DraftFiles, DraftInspected, DraftProblem, MachineFacts } from "../protocol/builder.ts"
import { withFiles, type Files } from "../../world/scenarios/script/files.ts"
import { studentScript } from "../../world/scenarios/student-copy.ts"
import { manifestErrors } from "./manifest-errors.ts"
import { readJudgedScenario } from "../../world/cluster/judged-scenario.ts"
import { asTyped } from "../../world/scenarios/script/as-typed.ts"
import { withSettings } from "../../world/scenarios/script/with-settings.ts"
import { pinScenario } from "../../teaching/lessons/pin-profile.ts"

export const filesOf =
  ({ manifests }: DraftFiles): Files =>
  (name) =>
    Object.hasOwn(manifests, name) ? manifests[name] : undefined

export function inspectDraft(draft: DraftFiles): Omit<DraftInspected, "type" | "id"> {
  const parsed = readDocuments(draft.scenario).documents[0]?.value
  const file = isObject(parsed) ? parsed : {}
  const typed = asTyped(draft.scenario, isObject(file["spec"]) ? file["spec"] : {})
  const spec = withFiles(typed.spec, filesOf(draft))
  // An experiment's manifests are YAML only once its settings are filled in.
  const withValues = withSettings({ ...typed, spec }, filesOf(draft), {})
  const filled = "spec" in withValues ? withValues.spec : undefined
  const machines = machinesOf(filled ?? spec)
  const read = readJudgedScenario(draft.scenario, filesOf(draft))
  const inManifests = listAt(filled, "manifests").flatMap((manifest) => problemsOfManifest(draft, manifest))
  if ("problems" in read)
    return { machines, problems: [...read.problems.map((each) => ({ ...each, file: "scenario" })), ...inManifests] }
  if (inManifests.length > 0) return { machines, problems: inManifests }
  // Only warnings, because a step may apply a part of an object that exists.
  const inSteps = listAt(filled, "timeline")
    .map((step) => valueAt(step, ["do", "apply"]))
    .filter(isObject)
    .flatMap((manifest) => problemsOfManifest(draft, manifest))
  const solved = draft.solution.trim() === "" ? undefined : readSolution(draft.solution, filesOf(draft), read.scenario)
  const studentText = dump({ ...file, spec: studentScript(spec) }, { lineWidth: -1, noRefs: true })
  return {
    machines,
    problems: solved && "problems" in solved ? solved.problems.map((each) => ({ ...each, file: "solution" })) : [],
    valid: {
      scenario: read.scenario,
      warnings: [...read.warnings.map((each) => ({ ...each, file: "scenario" })), ...inSteps],
      studentText: pinScenario(studentText, read.scenario.topology.profile),
    },
  }
}

function problemsOfManifest({ manifests }: DraftFiles, manifest: JsonObject): readonly DraftProblem[] {
  const [name, source] = [text(manifest["name"]), text(manifest["text"])]
  return manifestErrors(source).map((error) =>
    Object.hasOwn(manifests, name)
      ? { ...error, file: name, path: "" }
      : { file: "scenario", line: 1, column: 1, path: `${name}:${error.line}`, message: error.message },
  )
}

/** The forms list at most this many machines. Others are chosen by count, by zone or in the YAML. */
const machinesMax = 60

function machinesOf(spec: JsonObject): readonly MachineFacts[] {
  const cluster = valueAt(spec, ["cluster"])
  const topology = readTopology(isObject(cluster) ? cluster : {})
  if ("error" in topology) return []
  return hostsOf({ ...topology, nodes: Math.min(topology.nodes, machinesMax), autoscaledNodes: 0 }).map(
    ({ name, facts }) => ({ name, role: text(facts["role"]), zone: text(facts["zone"]) }),
  )
}
