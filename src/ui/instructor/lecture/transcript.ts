// Turns a replayed branch into the scrollback of one terminal, in which all of the recording's shells take turns.
import { micros, type Micros } from "../../../core/base/time.ts"
import type { TerminalRecord } from "../../../worker/protocol/lecture.ts"
import { continuationPrompt } from "../../tools/terminal/line-view.ts"
import { homeOf, promptOf } from "../../tools/terminal/prompt.ts"
import type { Entry } from "../../tools/terminal/transcript.ts"

type Line = Extract<TerminalRecord, { type: "line" }>

export interface Script {
  readonly entries: readonly Entry[]
  /** The laptop's shell that was used last, with its directory and variables. Undefined if a command occupies it. */
  readonly shell: string | undefined
}

/** The records up to `until`. */
export function scriptOf(records: readonly TerminalRecord[], branch: number, until: Micros): Script {
  const entries: Entry[] = []
  const add = (at: Micros, text: string, directory?: string): void =>
    void entries.push({ id: entries.length + 1, text, directory, branch, at, after: micros(-1) })
  const lines = new Map<string, Line>()
  const ended = new Set<string>()
  const directories = new Map<string | undefined, string>()
  let isAtLineStart = true
  for (const record of records.filter(({ at }) => at <= until)) {
    if (record.type === "line") {
      const { at, run, host, shell, line } = record
      const prompt = promptOf(host, directories.get(shell) ?? homeOf(host))
      lines.set(run, record)
      add(
        at,
        `${isAtLineStart ? "" : "\n"}${prompt}\x1b[1m${line.replaceAll("\n", `\n${continuationPrompt}`)}\x1b[22m\n`,
      )
      isAtLineStart = true
    } else if (record.type === "text") {
      add(record.at, record.text)
      isAtLineStart = record.text.endsWith("\n") || record.text.endsWith("\x1b[J")
    } else {
      const { shell, host } = lines.get(record.run) ?? {}
      ended.add(record.run)
      if (shell === undefined || record.directory === undefined) continue
      directories.set(shell, record.directory)
      if (host === undefined) add(record.at, "", record.directory)
    }
  }
  const last = [...lines.values()].findLast(({ host, shell }) => host === undefined && shell !== undefined)
  const isFree = last !== undefined && ended.has(last.run)
  if (last && !isFree) add(until, "", homeOf(undefined))
  return { entries, shell: isFree ? last.shell : undefined }
}
