import { textAt } from "../../../core/base/json-path.ts"
import { micros, type Micros } from "../../../core/base/time.ts"
import type { TerminalRecord } from "../../../worker/protocol/lecture.ts"
import type { Saved } from "../../../worker/protocol/time.ts"
import { inputBodies } from "../../cluster/saving/label.ts"

/** A command that a student entered. */
export interface Command {
  readonly run: string
  readonly host: string | undefined
  readonly line: string
  /** The manifest that was applied from an editor; "" if there is none. */
  readonly stdin: string
  readonly output: string
  readonly at: Micros
  /** The last moment before the next command, or the end of the branch. */
  readonly until: Micros
}

// oxlint-disable-next-line no-control-regex -- a terminal's escape sequences
const escapeSequence = /\x1b\[[\d;?]*[A-Za-z]/g

/** The commands in the replay of a branch that ends at `end`. */
export function commandsIn(records: readonly TerminalRecord[], saved: Saved, end: Micros): readonly Command[] {
  const inputs = inputBodies({ saved }).filter(({ type }) => type === "terminal/line")
  const stdins = new Map(inputs.map((body) => [textAt(body, "run"), textAt(body, "stdin")]))
  const outputs = new Map<string, string>()
  for (const record of records)
    if (record.type === "text") outputs.set(record.run, (outputs.get(record.run) ?? "") + record.text)
  const lines = records.filter((record) => record.type === "line")
  return lines.map(({ run, host, line, at }, i) => ({
    run,
    host,
    line,
    stdin: stdins.get(run) ?? "",
    output: (outputs.get(run) ?? "").replaceAll(escapeSequence, "").trimEnd(),
    at,
    until: micros(Math.max(at, (lines[i + 1]?.at ?? end + 1) - 1)),
  }))
}
