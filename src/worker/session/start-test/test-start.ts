// Runs a pasted text, and reports what stops, on which line, and what had to be assumed.
import { toYaml } from "../../../core/api/yaml-writer.ts"
import { nameOf } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { refusal, success } from "../../../core/base/result.ts"
import type { Field } from "../../../teaching/diagnosis/evidence.ts"
import type { Track } from "../../../teaching/path/contract.ts"
import type { Assumption, Choices } from "../../../teaching/resilience/assumptions/contract.ts"
import { kindOf, namespaceOf } from "../../../teaching/resilience/manifest.ts"
import { isExported, isMadeByCluster, portable } from "../../../teaching/resilience/reading/assigned-fields.ts"
import { observationsIn } from "../../../teaching/resilience/reading/observations.ts"
import {
  lineOf,
  readPasted,
  secretHider,
  type Pasted,
  type Source,
} from "../../../teaching/resilience/reading/pasted.ts"
import { limitExceededBy } from "../../../teaching/resilience/test-cluster.ts"
import type { Finding, ListedAssumption, StartReport, StartTestResponse } from "../../protocol/start-test.ts"
import { assumedInReading } from "./assumed-in-reading.ts"
import { withoutFaults } from "./bypass.ts"
import { findingsIn, withoutRepeats } from "./findings.ts"
import { forReader, type Reader } from "./for-reader.ts"
import { withoutPods } from "./refused-track.ts"
import { runOnce, type Run, type RunTrack } from "./run.ts"
import { validate } from "./validate.ts"

const charactersMax = 1_000_000
const objectsMax = 200
/** Each run after the first has one more fault of every track out of the way. */
const runsMax = 4

/**
 * A Pod stops at its first fault, which hides the others. So the faults that a run has found are taken out of a copy of
 * the text, and the copy is run again. Each run yields a report, and the first has everything but those later faults.
 */
export function* testStart(text: string, choices: Choices = {}): Generator<StartTestResponse, void> {
  if (text.length > charactersMax) return yield refusal("The test takes at most 1 MB of text.")
  const pasted = readPasted(text)
  const all = pasted.sources.map(({ object }) => object)
  const own = pasted.sources.filter(({ object }) => !isMadeByCluster(object, all))
  if (own.length > objectsMax)
    return yield refusal(`The test takes at most ${objectsMax} objects, and the text has ${own.length}.`)
  const tooLarge = limitExceededBy(own.map(({ object }) => object))
  if (tooLarge !== undefined) return yield refusal(tooLarge)

  const validated = validate(own, pasted.unreadable)
  const reader: Reader = {
    objects: validated.objects,
    hideSecrets: secretHider(pasted),
    lineAt(field) {
      const source = sourceOf(field, validated.sources)
      return source && lineOf(source, field.path)
    },
  }
  const invalid = validated.findings.map((finding) => ({
    ...finding,
    track: forReader(finding.track, { ...reader, lineAt: () => finding.line }),
  }))
  let { objects } = validated
  let run = runOnce(objects, choices, [])
  const report = {
    ...aboutText(pasted),
    observations: observationsIn(pasted).map((each) => ({ ...each, text: reader.hideSecrets(each.text) })),
    tracks: tracksOf(run, invalid, reader),
    assumptions: [...run.assumptions.map((each) => listed(each, reader)), ...assumedInReading(pasted)],
  }
  let findings: readonly Finding[] = []
  for (let count = 1; ; count++) {
    const found = findingsIn(run, reader).filter((finding) => !validated.explains(finding))
    findings = withoutRepeats([...findings, ...found.map((each) => ({ ...each, isLater: count > 1 }))])
    const next = count < runsMax ? withoutFaults(objects, found) : undefined
    yield success({ ...report, findings: [...invalid, ...findings].toSorted(inOrder), isComplete: !next })
    if (!next) return
    objects = next
    run = runOnce(objects, choices, run.waiting)
  }
}

/** An invalid object has run without its fault, but its track ends there, and so do those that lead to its Pods. */
function tracksOf(run: Run, invalid: readonly Finding[], reader: Reader): readonly Track[] {
  const refused = invalid.filter(({ isCertain }) => isCertain).map(({ track }) => track)
  const refusalOf = (object: JsonObject): Track | undefined =>
    refused.find(({ label }) => label === `${kindOf(object)} ${nameOf(object)}`)
  const asWritten = ({ track, workloads }: RunTrack): Track => {
    const [first, ...more] = workloads.map(refusalOf)
    const shown = forReader(track, reader)
    return first && more.every(Boolean) ? withoutPods(shown, first) : shown
  }
  const others = run.tracks.filter(({ object }) => !refusalOf(object)).map(asWritten)
  const all = [...refused, ...others, ...invalid.map(({ track }) => track)]
  return all.filter(({ id }, i) => all.findIndex((each) => each.id === id) === i)
}

function listed({ fields: [field], gate: _gate, ...assumption }: Assumption, reader: Reader): ListedAssumption {
  const { text, command } = assumption
  return {
    ...assumption,
    text: reader.hideSecrets(text),
    ...(command && { command: reader.hideSecrets(command) }),
    line: field && reader.lineAt(field),
  }
}

const inOrder = (a: Finding, b: Finding): number =>
  Number(a.isOutdated ?? 0) - Number(b.isOutdated ?? 0) ||
  Number(b.isCertain) - Number(a.isCertain) ||
  (a.line ?? Number.MAX_SAFE_INTEGER) - (b.line ?? Number.MAX_SAFE_INTEGER)

/** An object without a namespace may have been given one. */
function sourceOf({ kind, name, namespace }: Field, sources: readonly Source[]): Source | undefined {
  const named = sources.filter(({ object }) => kindOf(object) === kind && nameOf(object) === name)
  return named.findLast(({ object }) => namespaceOf(object) === namespace) ?? named[0]
}

function aboutText(
  pasted: Pasted,
): Omit<StartReport, "observations" | "findings" | "tracks" | "assumptions" | "isComplete"> {
  const objects: readonly JsonObject[] = pasted.sources.map(({ object }) => object)
  const copy = objects.some(isExported) ? portable(objects).map(toYaml).join("---\n") : ""
  return {
    objects: objects.length + pasted.unreadable.length,
    notices: pasted.notices,
    portableCopy: copy || undefined,
  }
}
