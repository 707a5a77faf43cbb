// What a course draws for each student. Handed-in results depend on every formula here.
import type { JsonObject } from "../../core/base/json.ts"
import { normalizeStudent } from "../../core/base/student-name.ts"
import type { Level } from "./incidents/code.ts"
import type { Family } from "./incidents/families.ts"
import { Picker } from "./picker.ts"
import type { ExamName, Track } from "./tasks/curriculum.ts"

/** The incidents from which a student gets one. */
export interface IncidentPool {
  readonly edition: number
  readonly level: Level
  readonly topic?: Family | undefined
}

/** The tasks from which a student's exam is drawn: by `curriculum`, or `count` of those in `tracks` and `tasks`. */
export interface ExamPool {
  readonly edition: number
  readonly curriculum?: ExamName | undefined
  readonly tracks: readonly Track[]
  readonly tasks: readonly string[]
  readonly count: number
  readonly passPercent: number
  /** The scenario's `spec.exam`. */
  readonly rules: JsonObject
}

export interface Seeded {
  readonly id: string
  /** The course's seed. */
  readonly seed: number
}

const seedMax = 999_999_999

/** A student's seed for an assignment. Case and spacing of the name do not matter. */
export const assignedSeed = ({ id, seed }: Seeded, student: string): number =>
  new Picker(seed, `assignment/${id}/${normalizeStudent(student)}`).integer(1, seedMax)
