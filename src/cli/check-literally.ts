// The literal learner's part of `orrery lesson check`.
import { advise } from "../teaching/coach/coach.ts"
import { commandSituation, objectFacts } from "../teaching/coach/facts.ts"
import type { Attempt } from "../teaching/lessons/check/attempts.ts"
import { findTraps } from "../teaching/lessons/check/literal.ts"
import type { Coach } from "../teaching/lessons/check/perform.ts"
import type { Lesson, Problem } from "../teaching/lessons/contract.ts"
import { waits } from "../teaching/lessons/lesson-state.ts"

/** Selects the literal learner in `--only`. */
export const literalName = "literal"

const coach: Coach = ({ kernel, recording }, { line, output, stdin, host, shell }) => {
  const command = { line, output, stdin, host, shell, phase: "ended", exit: 1, directory: "~" } as const
  const lesson = { snippets: [], text: "", conditions: "" }
  const situation = commandSituation(kernel, { command, lesson, unsavedFiles: [] }, recording.inputs, true)
  const facts = { ...objectFacts(kernel, situation.machine), isPaused: false, future: undefined, feedback: undefined }
  return advise(situation, facts)?.fixes.flatMap((fix) => (fix.type === "insert" ? [fix.line] : []))[0]
}

/** Prints the result, and returns the warnings. `text` is that of lesson.md. */
export function checkLiterally(
  lesson: Lesson,
  text: string,
  attempts: readonly Attempt[],
  verbose = false,
): readonly Problem[] {
  const traps = findTraps(lesson, attempts, { coach, ...(verbose && { log: console.log }) })
  const [sign, result] = traps.length === 0 ? ["✓", "gets through"] : ["!", "has warnings"]
  console.log(`  ${sign} ${"literal learner".padEnd(32)} ${result}`)
  const waitingLines = text
    .split("\n")
    .flatMap((line, i) => (/^:{2,}(predict|run|check|requirement|attack|experiment)\b/.test(line) ? [i + 1] : []))
  return traps.map(({ position, message }) => ({
    file: "lesson.md",
    line: waitingLines[lesson.steps.slice(0, position).filter(waits).length] ?? 1,
    field: "warning",
    message: message.replaceAll("\n", "\n    "),
  }))
}
