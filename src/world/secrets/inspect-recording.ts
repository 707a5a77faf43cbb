// Finds the private values of a recording. Its text has most of them. A replay adds the Secrets that were made from files,
// variables or charts, and shows which values came from the simulation, such as a token that kubeadm printed.
import { textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { Sliced } from "../../core/base/slices.ts"
import { micros, seconds } from "../../core/base/time.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Input, Saved } from "../../core/sim/recording.ts"
import type { TerminalOutput } from "../../machine/shell/terminal.ts"
import { changesAfter, servedUnder } from "../cluster/observe.ts"
import { podWordsIn, replicasIn, type Replica } from "../history/replicas.ts"
import { textsIn } from "./encoded-texts.ts"
import { SecretFilter } from "./filter.ts"
import { SearchableText } from "./occurrences.ts"
import { privateValuesIn, type PrivateValue } from "./private-values.ts"
import { Replayer, type Stop } from "./replay.ts"
import { resultsOf, type Results } from "./results.ts"
import { allInputsOf, authorsTextsOf, textsOf } from "./user-texts.ts"

export interface Inspection {
  readonly filter: SecretFilter
  /** Whether every replay that was needed has reached its end. */
  readonly isComplete: boolean
  /** Undefined if the saved moment was not reached. */
  readonly results: Results | undefined
  /** The Pods that inputs name, by {@link keyOf}. */
  readonly namedPods: ReadonlyMap<string, readonly Replica[]>
  readonly stops: readonly Stop[]
}

/** The decoded texts of an input. */
interface Written {
  readonly at: number
  readonly texts: readonly string[]
}

/** What the cluster has printed or stored, and the time of the last input before that. */
interface Shown {
  readonly after: number
  readonly text: string
}

const mayMakeSecret = /\bsecrets?\b(?!["']?:)|secretGenerator|\bhelm[ :]/i
/** Long enough for a command to write its Secrets. */
const commandTime = seconds(30)

/** Such a text gets a slice of work to itself. */
export const isLong = (text: string): boolean => text.length > 10_000

export const keyOf = (branch: number, { number }: Input): string => `${branch}/${number}`

/** `live` is the running cluster. Its Secrets are used if the recording cannot be replayed. */
export function* inspectRecording(saved: Saved, live?: Kernel): Sliced<Inspection> {
  const written: Written[] = []
  for (const input of allInputsOf(saved).toSorted((a, b) => a.at - b.at)) {
    written.push({ at: input.at, texts: textsOf(input).flatMap(textsIn) })
    if (textsOf(input).some(isLong)) yield
  }
  const texts = written.flatMap((each) => each.texts)
  const namedPods = new Map<string, readonly Replica[]>()
  const hasNothing = !texts.some((text) => mayMakeSecret.test(text)) && privateValuesIn(texts).length === 0
  if (hasNothing)
    return { filter: new SecretFilter([], []), isComplete: true, results: undefined, namedPods, stops: [] }

  const stops = stopsOf(saved)
  const current = live ? servedUnder(live, "/registry/secrets/") : []
  const secrets = new Set<JsonObject>()
  const shown: Shown[] = []
  const replayer = new Replayer()
  let results: Results | undefined
  let isComplete = true
  for (const stop of stops) {
    let [after, revision] = [0, 0]
    const hasEnded = yield* replayer.replay(saved, stop, {
      beforeInput(input, kernel) {
        const words = input.number > stop.shared ? podWordsIn(input.body) : new Set<string>()
        const pods = words.size > 0 ? replicasIn(kernel).filter(({ name, ip }) => words.has(name) || words.has(ip)) : []
        if (pods.length > 0) namedPods.set(keyOf(stop.branch, input), pods)
        after = input.at
        return input
      },
      afterSlice(kernel) {
        const written = secretsWrittenAfter(kernel, revision)
        revision = written.revision
        for (const secret of written.secrets) secrets.add(secret)
        const stored = written.secrets.flatMap((secret) => textsIn(JSON.stringify(secret["data"] ?? {})))
        shown.push(...[...stored, ...printedBy(kernel)].map((text) => ({ after, text })))
      },
      atSavedMoment: (kernel, sent) => void (results = resultsOf(kernel, sent)),
    })
    isComplete &&= hasEnded
  }
  const values = privateValuesIn(texts, [...secrets, ...(isComplete ? [] : current)]).filter(
    ownValuesOf(written, shown, authorsTextsOf(saved).flatMap(textsIn)),
  )
  return { filter: new SecretFilter(values, texts), isComplete, results, namedPods, stops }
}

/** The saved moment, and the last input of each branch that may make a Secret or name a Pod. Parents come first. */
function stopsOf({ branches, branch: shownBranch, now }: Saved): readonly Stop[] {
  const matters = (input: Input): boolean =>
    podWordsIn(input.body).size > 0 || textsOf(input).some((text) => /secret|helm|apply/i.test(text))
  return branches.flatMap(({ id, inputs, end, shared }) => {
    const last = inputs.findLast(matters)
    const until = Math.max(id === shownBranch ? now : 0, last ? Math.min(end, last.at + commandTime) : 0)
    return until > 0 ? [{ branch: id, shared, until: micros(until) }] : []
  })
}

function secretsWrittenAfter(kernel: Kernel, after: number): { revision: number; secrets: readonly JsonObject[] } {
  const { revision, changes } = changesAfter(kernel, after)
  const isUsers = (secret: JsonObject): boolean => !textAt(secret, "type").startsWith("helm.sh/")
  const secrets = changes.flatMap(({ key, object }) => (key.startsWith("secrets/") && object ? [object] : []))
  return { revision, secrets: secrets.filter(isUsers) }
}

const printedBy = (kernel: Kernel): readonly string[] =>
  (kernel.takeOutputs() as readonly (TerminalOutput | null)[]).flatMap((output) =>
    output?.type === "terminal/out" ? output.text : [],
  )

/** A value is the user's if they wrote it before the cluster had it, and no lesson or scenario has it too. */
function ownValuesOf(
  written: readonly Written[],
  shown: readonly Shown[],
  authorsTexts: readonly string[],
): (value: PrivateValue) => boolean {
  const searchable = (texts: readonly string[]): readonly SearchableText[] =>
    texts.map((text) => new SearchableText(text))
  const inputs = written.map(({ at, texts }) => ({ at, texts: searchable(texts) }))
  const authors = searchable(authorsTexts)
  return (value) => {
    const has = (text: SearchableText): boolean => text.spansOf(value).length > 0
    if (authors.some(has)) return false
    if (value.isWord) return true
    const first = inputs.find(({ texts }) => texts.some((text) => has(text) || text.plain.includes(value.plain)))
    return first !== undefined && !shown.some(({ after, text }) => after < first.at && text.includes(value.value))
  }
}
