import { createStore } from "zustand/vanilla"
import { errorText } from "../../platform/error-text.ts"
import { downloadWork } from "../../platform/class-connection.ts"
import { replaceSubmissions } from "../grading/actions.ts"
import { boardStore, showProblem } from "./board-store.ts"
import type { Replay } from "./live-sheet.ts"
import { t } from "./text.ts"
import { boardToken } from "./token.ts"

/** The claims behind the class sheet, once it is made from the class's files. */
export const gradedClaims = createStore<Replay["claims"] | undefined>()(() => undefined)

/** Opens the class sheet with every student's hand-in file. */
export async function gradeByReplay(): Promise<void> {
  showProblem(undefined)
  const students = [...boardStore.getState().students.values()].filter(({ storedAt }) => storedAt !== undefined)
  try {
    const files = []
    for (const { id } of students)
      files.push({ file: `${id}.hand-in.json`, text: await downloadWork(boardToken ?? "", id) })
    await replaceSubmissions(files)
    gradedClaims.setState(new Map(students.map(({ id, report }) => [id, report.scores])), true)
  } catch (error) {
    showProblem(t("notLoaded", { reason: errorText(error) }))
  }
}
