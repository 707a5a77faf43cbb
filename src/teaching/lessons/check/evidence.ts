// Tests a lesson's claims that something is not simulated, so that they cannot outlive the gap in the engine.
import { positionsIn } from "../../../core/api/yaml-positions.ts"
import { readDocuments } from "../../../core/api/yaml.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { text } from "../../../core/base/shape/scalars.ts"
import { dictionary, type Shaped } from "../../../core/base/shape/shape.ts"
import type { Files, Lesson, Problem } from "../contract.ts"
import { inStartingCluster } from "./attempts.ts"

export const evidenceFile = "not-simulated.yaml"

const evidenceShape = dictionary(
  record({ run: text({ max: 2_000 }), host: optional(text({ max: 100 })), prints: text({ max: 200 }) }),
  { name: /^.{1,60}$/, max: 20 },
)

/** For each subject, a command and the output that shows that the subject is not simulated. */
type Evidence = Shaped<typeof evidenceShape>

/** The subjects that a lesson calls "not simulated". */
export const claimsOf = ({ fidelity }: Lesson): readonly string[] =>
  Object.keys(fidelity).filter((subject) => fidelity[subject] === "not simulated")

/** Reads the evidence in a lesson's folder. `lesson` is undefined if that could not be read. */
export function readEvidence(
  files: Files,
  lesson: Lesson | undefined,
): { readonly evidence: Evidence; readonly problems: readonly Problem[] } {
  const source = files[evidenceFile] ?? ""
  const { documents, problem } = readDocuments(source)
  if (problem) return { evidence: {}, problems: [{ file: evidenceFile, field: "", ...problem }] }
  const value = documents[0]?.value ?? {}
  const invalid = evidenceShape.problems(value, "")
  const evidence = invalid.length > 0 ? {} : evidenceShape.parse(value)
  const unclaimed = Object.keys(evidence)
    .filter((subject) => lesson && !claimsOf(lesson).includes(subject))
    .map((path) => ({ path, message: "is not listed as not simulated under fidelity in lesson.md" }))
  const problems = [...invalid, ...unclaimed].map(({ path, message }) => ({
    file: evidenceFile,
    line: positionsIn(source)(path).line,
    field: path,
    message,
  }))
  return { evidence, problems }
}

/** Runs each command in its own copy of the lesson's starting cluster. Returns the claims that do not hold. */
export function checkEvidence(lesson: Lesson, evidence: Evidence): readonly string[] {
  if (Object.keys(evidence).length === 0) return []
  const failures = inStartingCluster(lesson, (cluster) =>
    Object.entries(evidence).flatMap(([subject, { run, host, prints }]) => {
      const { output, problem } = cluster.fork().command(run, { host, shell: "learner" })
      if (output.includes(prints)) return []
      return [`${subject} may be simulated by now: ${run} does not print "${prints}", but: ${output.trim() || problem}`]
    }),
  )
  return [failures].flat()
}
