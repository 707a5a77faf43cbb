// Turns the stops of a run into findings.
import { words, type Words } from "../../../teaching/diagnosis/phrases.ts"
import { focusOf, type Gate } from "../../../teaching/path/contract.ts"
import type { Assumption } from "../../../teaching/resilience/assumptions/contract.ts"
import { fieldIn } from "../../../teaching/resilience/assumptions/preparation.ts"
import type { Finding } from "../../protocol/start-test.ts"
import { doubtAbout, keyOf } from "./doubts.ts"
import { forReader, type Reader } from "./for-reader.ts"
import type { Run } from "./run.ts"

export function findingsIn({ tracks, choices, assumptions: all }: Run, reader: Reader): readonly Finding[] {
  const aboutEverything = all.filter(({ fields }) => fields.length === 0)
  return tracks.flatMap(({ track, object, assumptions }) => {
    const gate = focusOf(track)
    if (!gate || (gate.state !== "stopped" && !gate.isSuspect)) return []
    // The workload's own track has the reason.
    if (gate.name === "pods" && gate.cause && !gate.cause.subject.startsWith("services/")) return []
    if (gate.cause?.certainty === "harmless") return []
    // The reader has said that their cluster is like this. Whether Pods are created does not depend on a stand-in.
    const isCause = ({ id, control }: Assumption): boolean =>
      choices[id] !== undefined && (control === "withdraw" || gate.name !== "created")
    const doubt = ![...assumptions, ...aboutEverything].some(isCause) && doubtAbout(gate, { assumptions, object })
    const because = typeof doubt === "object" ? [words("assumed", { text: doubt.text, context: "because" })] : []
    const marked: Gate = { ...gate, ...(doubt && { isSuspect: true }), sentences: [...withLog(gate), ...because] }
    const shown = forReader({ ...track, gates: track.gates.map((each) => (each === gate ? marked : each)) }, reader)
    const line = focusOf(shown)?.evidence?.field?.line ?? reader.lineAt(fieldIn(object))
    return [{ line, isCertain: !doubt, track: shown }]
  })
}

/** The list of findings shows only sentences, and an exit code alone says little. */
function withLog(gate: Gate): readonly Words[] {
  const line = gate.evidence?.rows.find(({ left }) => keyOf(left?.label) === "path/last-log")?.left?.value
  return typeof line === "string" && gate.cause?.logsCommand
    ? [...gate.sentences, words("log-says", { line })]
    : gate.sentences
}

/** A route and its Service, or the Pods of one workload, often stop for one reason. A later run finds it again. */
export function withoutRepeats(findings: readonly Finding[]): readonly Finding[] {
  const places = findings.map(({ line, track }) =>
    [line, focusOf(track)?.name, focusOf(track)?.evidence?.field?.path].join(),
  )
  return findings.filter((_, i) => places.indexOf(places[i] as string) === i)
}
