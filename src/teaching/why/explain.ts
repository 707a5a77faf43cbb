import type { EventId } from "../../core/sim/types.ts"
import { requestChanges, requestFindings, type HistoryQuery } from "./history-requests.ts"
import { chainOf, chainOfEvent, type WorldFacts } from "./chain.ts"
import type { Chain, Question, Explanation } from "./contract.ts"
import type { Change } from "./ledger.ts"
import { isNotable, sentenceOfCondition } from "./sentences.ts"
import { noFindings } from "../diagnosis/diagnose.ts"

/** Explains a question, or returns undefined if nothing is known about it. */
export function* explain(question: Question, facts: WorldFacts): HistoryQuery<Explanation | undefined> {
  switch (question.type) {
    case "object":
      return yield* ofObject(question.key, facts)
    case "condition":
      return yield* ofCondition(question.key, question.condition, facts)
    case "event": {
      const chain = yield* chainOfEvent(question.event as EventId, question.at, question.revision, facts)
      return chain && { subject: chain.sentences[0]?.subject ?? "", chains: [chain], ...noFindings }
    }
    default:
      return question satisfies never
  }
}

/**
 * Explains an object's creation, scheduling, state and deletion. Each of these gets a causal chain that starts at the
 * latest such change since the object was last created.
 */
function* ofObject(key: string, facts: WorldFacts): HistoryQuery<Explanation | undefined> {
  // Read the findings first, because tracing causes can replay history for seconds, and the cluster keeps running
  // meanwhile.
  const findings = yield* requestFindings(key)
  const all = yield* requestChanges(key)
  const life = all.slice(
    Math.max(
      0,
      all.findLastIndex(({ what }) => what === "made"),
    ),
  )
  const latest = (matches: (change: Change) => boolean): Change | undefined => life.findLast(matches)
  const questions: readonly (readonly [asks: string, change: Change | undefined])[] = [
    ["why>here", latest(({ what }) => what === "made")],
    ["why>placed", latest(({ what }) => what === "placed")],
    ["why>state", latest(({ what, lines }) => what === "asked" || (what === "changed" && lines.length > 0))],
    ["why>going", latest(({ what }) => what === "going") ?? latest(({ what }) => what === "gone")],
  ]
  const chains: Chain[] = []
  for (const [titleKey, change] of questions)
    if (change)
      chains.push(
        yield* chainOf(
          titleKey,
          change,
          facts,
          undefined,
          titleKey === "why>here" ? undefined : (each) => each.key === key && each.what === "made",
        ),
      )
  const release = yield* releaseChain(life, facts)
  if (release) chains.unshift(release)
  return chains.length === 0 && findings.blockers.length === 0 ? undefined : { subject: key, chains, ...findings }
}

/** The change, its sync and the commit. A commit further back explains an earlier change. */
const namesCommit = ({ sentences }: Chain): boolean => sentences[2]?.say === "why/commit"

const setsTemplate = ({ template }: Change): boolean => template !== undefined

/** How many repairs of the same template are passed over in search of its commit. */
const releasesTracedMax = 5

/**
 * Traces the change that gave a workload from Git the Pod template that this object has. The object's own causes do not
 * lead there if it is a replacement Pod, or has been scaled since.
 */
function* releaseChain(life: readonly Change[], facts: WorldFacts): HistoryQuery<Chain | undefined> {
  const pod = life.find(({ templateSource }) => templateSource !== undefined)
  const own = (pod?.templateSource ? yield* requestChanges(pod.templateSource) : life).findLast(setsTemplate)
  if (!own) return undefined
  const changes = yield* requestChanges(own.owner || own.key)
  const releases = changes.filter(
    ({ template, revision }) => template === own.template && revision < (pod?.revision ?? Infinity),
  )
  for (const release of releases.slice(-releasesTracedMax).toReversed()) {
    const chain = yield* chainOf("why>release", release, facts)
    if (namesCommit(chain)) return chain
    if (!chain.sentences[1]?.say.startsWith("argocd/")) break
  }
  return undefined
}

/** Explains a condition by the last change to it or, if there is none, by the object's last notable change. */
function* ofCondition(key: string, condition: string, facts: WorldFacts): HistoryQuery<Explanation | undefined> {
  const findings = yield* requestFindings(key)
  const changes = yield* requestChanges(key)
  const change = changes.findLast(({ conditions }) => conditions.some(({ type }) => type === condition))
  if (change)
    return {
      subject: key,
      chains: [yield* chainOf("why>condition", change, facts, sentenceOfCondition(change, condition))],
      ...findings,
    }
  const made = changes.findLast((each) => isNotable(each))
  return made && { subject: key, chains: [yield* chainOf("why>here", made, facts)], ...findings }
}
