import { sha256 } from "@noble/hashes/sha2.js"
import { utf8ToBytes } from "@noble/hashes/utils.js"
import { optional, record } from "../../core/base/shape/record.ts"
import { booleanShape, oneOf } from "../../core/base/shape/scalars.ts"
import { described, list, type Written } from "../../core/base/shape/shape.ts"
import { normalizeStudent } from "../../core/base/student-name.ts"

const features = ["diagram", "narration", "why", "rewind", "machines", "instructor", "solutions"] as const

/** A part of the sandbox that is off in an exam unless the author allows it. */
export type ExamFeature = (typeof features)[number]

/** `spec.exam` of a scenario. */
export const examShape = described(
  "Run as an exam: students get a terminal and an editor, and hand in a result file. Use {} for the defaults",
  record({
    allow: optional(described("Features that stay on", list(oneOf(...features), { max: features.length }))),
    pause: optional(described("Whether students may pause the clock. Default true", booleanShape)),
  }),
)

/** `WrittenScript` is derived from `examShape`, so importing it here would be a cycle. */
type ScriptWithExam = { readonly exam?: Written<typeof examShape> }

/** Whether a valid script lets students pause its exam. */
export const allowsPausing = ({ exam }: ScriptWithExam): boolean => exam?.pause !== false

/** The features that a valid script allows in an exam. */
export function allowedFeatures({ exam }: ScriptWithExam): readonly ExamFeature[] {
  const allow = exam?.allow ?? []
  const needsDiagram = allow.some((feature) => feature === "why" || feature === "machines" || feature === "instructor")
  return needsDiagram && !allow.includes("diagram") ? [...allow, "diagram"] : allow
}

/** The allow-list of a student's inputs. The engine refuses all others in an exam, and grading does not replay them. */
export function isAllowedInput(type: string, allowed: readonly ExamFeature[]): boolean {
  if (/^terminal\/(line|type|edited|downloaded|interrupt|eof)$/.test(type) || /^play\/(hint|submit)$/.test(type))
    return true
  if (type.startsWith("browser/")) return true
  if (/^(host|process|net|topology)\//.test(type)) return allowed.includes("machines")
  return /^traffic\/|^play\/(reveal|fault|recover)$/.test(type) && allowed.includes("instructor")
}

/**
 * A student's seed, from 1 to 2³¹ - 1. Case and spacing of the name do not matter.
 * Stored results depend on this formula.
 */
export function studentSeed(student: string, scenarioSeed: number): number {
  const digest = sha256(utf8ToBytes(`${scenarioSeed}/${normalizeStudent(student)}`))
  return (new DataView(digest.buffer, digest.byteOffset).getUint32(0) % (2 ** 31 - 1)) + 1
}
