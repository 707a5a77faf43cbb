// The first part of `orrery test`, as text and as JSON, with each line traced back to its file.
import { openCatalogue } from "../messages/catalogue.ts"
import { translateMessage } from "../messages/format.ts"
import { evidenceLines, sentencesText, trackText, wordsText } from "../messages/path-text.ts"
import { verdictOf } from "../messages/test-verdict.ts"
import { focusOf, type Track } from "../teaching/path/contract.ts"
import { rankedFor, stopsAnywhere, type Finding, type StartReport } from "../worker/protocol/start-test.ts"
import { testStart } from "../worker/session/start-test/test-start.ts"
import type { ManifestFile } from "./application-files.ts"
import { syntaxFaultIn } from "./file-syntax.ts"

interface Place {
  readonly file: string
  readonly line: number
}

export type Paragraphs = readonly (readonly string[])[]

export interface StartOfFiles {
  /** "stopped" is for a fault that depends on an assumption. "refused" is for a text that is unreadable or too large. */
  readonly outcome: "started" | "stopped" | "fault" | "refused"
  /** The outcome in a sentence, or the reasons for a refusal. */
  readonly verdict: string
  readonly findings: Paragraphs
  readonly paths: Paragraphs
  readonly assumptions: readonly string[]
  readonly json: object
}

export function testStartOf(files: readonly ManifestFile[]): StartOfFiles {
  openCatalogue()
  const result = [...testStart(files.map(({ text }) => text).join("\n---\n"))].at(-1)
  if (!result?.ok) {
    const error = result?.error ?? ""
    return { outcome: "refused", verdict: error, findings: [], paths: [], assumptions: [], json: { error } }
  }
  const report = withSyntaxFaults(result.value, files)
  const placeOf = (line: number): Place => placeIn(files, line)
  const outcome = outcomeOf(report)
  const notices = report.notices.map(({ line, text }) => `${prefix(placeOf(line))}${text}`)
  const isExplained = outcome === "refused" && notices.length > 0
  const legend = "Paths (✓ passed, ? assumed, … waiting, ✗ stopped):"
  return {
    outcome,
    verdict: isExplained ? notices.join("\n") : verdictOf(report, {}, translateMessage),
    findings: [...findingsOf(report, placeOf), isExplained ? [] : notices],
    paths: report.tracks.length > 0 ? [[legend, ...report.tracks.map((track) => `  ${trackText(track)}`)]] : [],
    assumptions: rankedFor(report.observations[0]?.symptom, report.assumptions).map(({ text }) => text),
    json: jsonOf(report, placeOf),
  }
}

/** Only for a report that would otherwise pass. Its paths are then about a text that kubectl never gets. */
function withSyntaxFaults(report: StartReport, files: readonly ManifestFile[]): StartReport {
  if (["fault", "refused"].includes(outcomeOf(report))) return report
  let linesBefore = 0
  const findings = files.flatMap((file) => {
    const [fault, offset] = [syntaxFaultIn(file), linesBefore]
    const length = file.text.split("\n").length
    linesBefore += length + 1
    return fault ? [{ ...fault, line: offset + Math.min(fault.line ?? 1, length) }] : []
  })
  return findings.length > 0 ? { ...report, findings, tracks: [], assumptions: [] } : report
}

function outcomeOf(report: StartReport): StartOfFiles["outcome"] {
  if (report.findings.some(({ isCertain }) => isCertain)) return "fault"
  if (report.notices.length > 0 || report.objects === 0) return "refused"
  return stopsAnywhere(report) ? "stopped" : "started"
}

/** `line` counts through all files, with a line of `---` between them. */
function placeIn([file, ...others]: readonly ManifestFile[], line: number): Place {
  const length = file?.text.split("\n").length ?? 0
  return line <= length + 1 || others.length === 0
    ? { file: file?.name ?? "", line }
    : placeIn(others, line - length - 1)
}

const prefix = ({ file, line }: Place): string => `${file}:${line}: `

function sentenceOf(track: Track): string {
  const gate = focusOf(track)
  return gate ? sentencesText(gate) : ""
}

function findingsOf({ observations, findings }: StartReport, placeOf: (line: number) => Place): Paragraphs {
  const findingLines = ({ line, isCertain, track }: Finding): readonly string[] => {
    const evidence = focusOf(track)?.evidence
    return [
      `${line === undefined ? "" : prefix(placeOf(line))}${isCertain ? "fault" : "possible fault"}: ${sentenceOf(track)}`,
      ...(evidence ? evidenceLines({ ...evidence, field: undefined }) : []).map((each) => `  ${each}`),
    ]
  }
  return [
    observations.map(({ line, text }) => `${prefix(placeOf(line))}your cluster reports: ${text}`),
    ...findings.map(findingLines),
  ]
}

function jsonOf({ findings, tracks, assumptions }: StartReport, placeOf: (line: number) => Place): object {
  const at = (line: number | undefined): object => (line === undefined ? { file: null, line: null } : placeOf(line))
  return {
    faults: findings.map(({ line, isCertain, track }) => ({
      ...at(line),
      certain: isCertain,
      path: wordsText(track.label),
      gate: focusOf(track)?.name,
      message: sentenceOf(track),
    })),
    paths: tracks.map(({ label, gates }) => ({
      name: wordsText(label),
      gates: gates.map(({ name, state }) => ({ name, state })),
    })),
    assumptions: assumptions.map(({ line, text, command = null, symptoms }) => ({
      ...at(line),
      text,
      command,
      symptoms,
    })),
  }
}
