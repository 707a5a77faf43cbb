// The rules of a lesson or scenario are its cluster, set-up and checks: everything but its wording.
import { readDocuments } from "../../core/api/yaml.ts"
import { fingerprint } from "../../core/base/hash.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import type { Topology } from "../../world/cluster/topology.ts"
import type { Saved } from "../../core/sim/recording.ts"
import { readSaved } from "../../world/cluster/recording/read.ts"
import type { ScenarioFile } from "../../world/cluster/scenario-file.ts"
import { effectiveScript } from "../../world/scenarios/errata/read-corrected.ts"
import { scriptIn } from "./sheets/runs.ts"
import { scenarioHash } from "./result.ts"
import { withoutWording } from "../../teaching/lessons/wording.ts"
import { scenarioAsRecorded } from "./recorded-profile.ts"

/** The same for two scripts that differ only in wording, in errata, or in the comments and layout of their manifests. */
export const rulesHash = (topology: Topology | JsonObject, script: JsonObject): string =>
  writtenRulesHash(topology, effectiveScript(script))

/** Courses quote this hash in `accept`, so a later erratum must not change it. */
export function writtenRulesHash(topology: Topology | JsonObject, script: JsonObject): string {
  const rules = JSON.stringify(withoutWording(script), (field, value: Json) => {
    if (field === "manifests" && Array.isArray(value)) return value.map(objectsIn)
    return field === "apply" ? objectsIn(value) : value
  })
  return scenarioHash(topology, JSON.parse(rules) as JsonObject)
}

/** Whether a recording, which has not been validated, is of other rules than a scenario has now. */
export function hadOtherRules(recording: Saved<string>, scenario: ScenarioFile): boolean {
  const read = readSaved(recording)
  if (!read.ok) return false
  const saved = read.value
  const { topology, script } = scenarioAsRecorded(scenario, saved.topology)
  return rulesHash(saved.topology, scriptIn({ saved })) !== rulesHash(topology, script)
}

function objectsIn(manifest: Json): Json {
  if (!isObject(manifest) || typeof manifest["text"] !== "string") return manifest
  // An unquoted template is not valid YAML.
  const text = manifest["text"].replaceAll(/\{\{.{1,500}?\}\}/g, (template) => `t${fingerprint(template, 2)}`)
  const { documents, problem } = readDocuments(text)
  return problem ? manifest : documents.map(({ value }) => value)
}

/** A hash as the sheet shows it. */
export const versionOf = (hash: string): string => hash.slice(0, 12)
