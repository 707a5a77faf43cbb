import { sha256 } from "@noble/hashes/sha2.js"
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js"
import { textAt } from "../../core/base/json-path.ts"
import { type Json, type JsonObject } from "../../core/base/json.ts"
import { orreryVersion } from "../../core/base/orrery-version.ts"
import { refusal, success, type Result } from "../../core/base/result.ts"
import { parseSaved } from "../../world/cluster/recording/read.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import type { Topology } from "../../world/cluster/topology.ts"
import type { ScenarioInput } from "../../world/scenarios/inputs.ts"
import { withoutAnswers } from "../../world/scenarios/student-copy.ts"
import type { Input, Saved } from "../../core/sim/recording.ts"
import { decodeLink } from "../history/link.ts"
import type { ExamResult } from "../protocol/grading.ts"
import { canonicalJson } from "../../core/base/canonical-json.ts"

/** The input that starts a scenario. */
export type Start = Extract<ScenarioInput, { readonly type: "play/start" }>

/** Whether an input starts a scenario. */
export const isStart = <To>(input: Input<To>): input is Input<To> & { readonly body: Start } =>
  input.body.type === "play/start"

/** Identifies a scenario by its cluster, script and manifests, whatever the order of fields and the line endings. */
export function scenarioHash(topology: Topology | JsonObject, script: JsonObject): string {
  return bytesToHex(sha256(utf8ToBytes(canonicalJson({ topology, script }))))
}

/** Like {@link scenarioHash}, but the same for the author's and the students' copy. */
export const hashOfEitherCopy = (topology: Topology | JsonObject, script: JsonObject): string =>
  scenarioHash(topology, withoutAnswers(script))

/** The result file of a session in which `start` began an exam. */
export const writeResult = (saved: Saved, { student = "", script }: Start, points: number): ExamResult => ({
  kind: "ExamResult",
  version: 1,
  orreryVersion,
  student,
  scenario: { title: script.title ?? "", hash: scenarioHash(saved.topology, script) },
  points,
  recording: writeSaved(saved),
})

/** A validated recording, and what the result file around it claims. */
export interface Submitted {
  readonly saved: Saved
  /** The name of the scenario, if the file around the recording has it. */
  readonly scenarioName?: string | undefined
  readonly claims?: { readonly student: string; readonly hash: string; readonly points: Json | undefined }
}

/** Reads a result file, a plain recording or a link. */
export async function readSubmission(text: string): Promise<Result<Submitted>> {
  if (/^\s*(https?:\/\/|#?orrery\d+\.)/.test(text)) return decodeLink(text)
  const saved = parseSaved(text)
  if (!saved.ok) return refusal(`not a valid result, recording or link: ${saved.error}`)
  const file = JSON.parse(text.trim()) as JsonObject
  if (file["kind"] !== "ExamResult") return success({ saved: saved.value })
  return success({ saved: saved.value, claims: claimsIn(file) })
}

export const claimsIn = (result: JsonObject): NonNullable<Submitted["claims"]> => ({
  student: textAt(result, "student"),
  hash: textAt(result, "scenario", "hash"),
  points: result["points"],
})
