import type { TracedCommand } from "../../../machine/shell/terminal.ts"
import type { LabRun } from "../../../world/scenarios/lab/runs.ts"

const linesMax = 8
const failureMark = /[❌✗✘✖]|\b(FAIL(ED)?|ERROR)\b/u

/** The lines that a script printed, without colours. */
export const outputOf = ({ report }: LabRun): readonly string[] =>
  (report?.output ?? "")
    .replaceAll(/\p{Cc}\[[\d;?]*[a-zA-Z]/gu, "")
    .split(/[\r\n]/)
    .filter((line) => /[\p{L}\d]/u.test(line) && !line.startsWith("Orrery: "))

const linesOf = ({ command, exit, error }: TracedCommand): readonly string[] => [
  `$ ${command}${exit === 0 || error !== "" ? "" : `  # exit code ${exit}`}`,
  ...(error === "" ? [] : [error]),
]

/** What shows best why a script failed: a gap in Orrery, the script's own words, or else its commands. */
export function failureOf(run: LabRun): {
  readonly kind: "gaps" | "output" | "commands"
  readonly lines: readonly string[]
} {
  const { gaps = [], failures = [], last = [] } = run.report ?? {}
  const isSetup = run.purpose === "setup"
  const output = outputOf(run)
  // A long report ends with a summary, far below the lines that matter.
  const marked = output.length > linesMax ? output.filter((line) => failureMark.test(line)) : []
  const lines = marked.length > 0 ? marked.slice(0, linesMax) : output.slice(-linesMax)
  // A verify script may have worked around the gap, and failed because of the learner's mistake.
  if (gaps.length > 0) return { kind: "gaps", lines: isSetup ? gaps : [...new Set([...gaps, ...lines])] }
  if (isSetup && failures.length > 0) return { kind: "commands", lines: failures.flatMap(linesOf) }
  return lines.length > 0 ? { kind: "output", lines } : { kind: "commands", lines: last.flatMap(linesOf) }
}

/** Orrery's notices in an output about the images for which a stand-in runs. */
export const standInsIn = (output = ""): readonly string[] =>
  Array.from(
    output.matchAll(/^Orrery: ((?:\S+ \(container |\d+ containers ).*not simulated.*)$/gm),
    ([, notice = ""]) => notice,
  )
