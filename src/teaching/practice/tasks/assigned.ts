import { assignedSeed, type ExamPool, type Seeded } from "../assigned.ts"
import type { Bank } from "./bank.ts"
import { drawFromPool } from "./draw.ts"
import { fillTasks } from "./fill.ts"
import { writeTaskSet } from "./generate.ts"

type Assigned = Seeded & { readonly title: string; readonly minutes: number; readonly pool: ExamPool }

const file = "exam.yaml"

interface DrawnExam {
  readonly file: string
  readonly files: Readonly<Record<string, string>>
}

/** The exam that a student gets. Throws a `DrawError` if the pool cannot supply it. */
export function drawExam(bank: Bank, assignment: Assigned, student: string): DrawnExam {
  const { id, title, minutes, pool } = assignment
  const seed = assignedSeed(assignment, student)
  const tasks = fillTasks(drawFromPool(bank, pool, seed), seed)
  const { scenario } = writeTaskSet(tasks, {
    edition: pool.edition,
    name: id,
    title,
    notes: [],
    minutes,
    passPercent: pool.passPercent,
    rules: pool.rules,
    hasAnswers: [pool.rules["allow"]].flat().includes("solutions"),
  })
  return { file, files: { [file]: scenario } }
}
