// Records the baselines of a run, and judges its goals' `preserve` against them.
import { deepFreeze } from "../../../core/base/freeze.ts"
import { instantAt, type Instant } from "../../../core/base/instant.ts"
import { objectionToVariables } from "../code-variables/watch.ts"
import type { ClusterReader, EtcdReader } from "../conditions/cluster-reader.ts"
import { kinds } from "../conditions/objects.ts"
import { isDecided, type GoalState } from "../goals.ts"
import type { RunContext } from "../run-context.ts"
import { timeOf } from "../run-state.ts"
import type { Goal } from "../script/goal.ts"
import type { Baseline } from "./baseline.ts"
import type { Change } from "./change.ts"
import { changesBetween, forbiddenEdits } from "./compare.ts"
import { handworkIn } from "./handwork.ts"
import { find, inventoryOf, isManaged, type Inventory } from "./inventory.ts"
import { machineFindings } from "./machines.ts"
import { isMarker, namesIn } from "./mentions.ts"
import { entryFor, isAccepted, isForbidden, type Preserve } from "./rules.ts"
import { ruleBrokenBy, ruleTexts } from "./violations.ts"
import { lostFiles, volumeFilesOf } from "./volume-files.ts"

/** The step or mark of a goal's baseline. It is "" for the time when the learner first sees the scenario. */
const baselineOf = ({ preserve, since }: Goal): string => preserve?.since ?? since ?? ""

/** Restoring what the cluster had at the step of this name is never a violation. */
const healthyStep = "healthy"

/** Records the baselines that are due. Returns whether one is overdue, because etcd is down. */
export function recordBaselines({ runState, scenario, reader }: RunContext): boolean {
  const isDue = (name: string): boolean =>
    name === "" ? runState.phase === "playing" && !runState.isOpening : timeOf(runState)(name) !== undefined
  const { store } = reader
  const due = scenario.goals
    .filter((goal) => goal.preserve)
    .flatMap((goal) => [baselineOf(goal), healthyStep])
    .filter(isDue)
  for (const key of due.map((name) => `@${name}`)) {
    const earlier = runState.baselines?.[key]
    if (earlier && (earlier.objects || !store)) continue
    // The machines are recorded at once, because the learner works on them while etcd is down.
    const partial = earlier ?? { findings: machineFindings(reader, reader.machines()).map(findingKey), files: [] }
    const baseline = deepFreeze(store ? withObjects(partial, reader, store) : partial)
    runState.baselines = Object.freeze({ ...runState.baselines, [key]: baseline })
  }
  return due.some((name) => !runState.baselines?.[`@${name}`]?.objects)
}

const withoutManaged = (objects: Inventory): Inventory => Object.freeze(objects.filter((object) => !isManaged(object)))

const findingKey = (change: Change): string => `${change.namespace} ${entryFor(change)} ${change.text}`

function withObjects({ findings }: Baseline, reader: ClusterReader, store: EtcdReader): Baseline {
  const all = inventoryOf(store)
  const handwork = handworkIn(all).map(findingKey)
  const objects = withoutManaged(all)
  return { objects, findings: [...findings, ...handwork], files: volumeFilesOf(objects, reader.machines()) }
}

type Objection = Pick<GoalState, "why" | "evidence">

interface Review {
  /** The changes that fail a goal. */
  readonly violations: readonly Change[]
  /** The other changes that `preserve` does not allow. They cost nothing. */
  readonly remarks: readonly Change[]
}

const entriesMax = 12
const remarksMax = 5

const sentenceOf = ({ kind, namespace, name, text }: Change): string =>
  `${kind} ${namespace ? `${namespace}/` : ""}${name} ${text}.`

/** Why a goal cannot pass even if its condition holds; undefined if the cluster is preserved. */
export function objectionTo(ctx: RunContext, goal: Goal, failed: readonly Goal[] = []): Objection | undefined {
  const toVariables = objectionToVariables(ctx, goal)
  if (toVariables) return toVariables
  const changes = reviewOf(ctx, goal).violations.filter((change) => answersFor(ctx, goal, change, failed))
  if (!changes[0]) return undefined
  const rule = ruleBrokenBy(changes[0])
  const entries = [...new Set(changes.map(entryFor))].slice(0, entriesMax)
  return {
    why: `${sentenceOf(changes[0])} ${rule ? ruleTexts[rule] : "The task does not allow that."}`,
    evidence: `preserve: ${entries.join(", ")}`,
  }
}

/** Adds the remarks to the state of a goal that has just been decided. */
export function withRemarks(ctx: RunContext, goal: Goal, state: GoalState): GoalState {
  if (!isDecided(state)) return state
  const changes = reviewOf(ctx, goal)
    .remarks.filter((change) => answersFor(ctx, goal, change))
    .filter(({ kind, text }) => !isMarker(kind, /label (\S+)/.exec(text)?.[1] ?? "", ctx.runState.script))
  const remarks = Object.freeze([...new Set(changes.map(sentenceOf))].slice(0, remarksMax))
  return remarks.length === 0 ? state : { ...state, remarks }
}

/**
 * The final state of a goal that is decided at the end, given its state by its condition alone. `failed` are the checks
 * of its task that have failed by themselves.
 */
export function withPreserve(ctx: RunContext, goal: Goal, judged: GoalState, failed: readonly Goal[] = []): GoalState {
  const state = withRemarks(ctx, goal, judged)
  const objection = objectionTo(ctx, goal, failed)
  if (!objection) return state
  if (state.state === "passed") return { ...state, ...objection, state: "failed" }
  // The violation may be the reason why the condition is false.
  return state.why.includes(objection.why) ? state : { ...state, why: `${state.why} ${objection.why}`.trim() }
}

/**
 * The checks of a task share its `preserve`, but only one of them answers for a change: the one with the fewest points
 * among those that name the object, or among all if none does. A forbidden change fails all of those.
 *
 * One mistake costs one check, so no other check answers for a change that a `failed` one may have found already. It may
 * have if it names the object, or if the change does not last and its test failed after a restart. For example, a kubelet
 * that is not enabled fails the check that reboots its node, and then leaves the check about the node's Pods alone.
 */
function answersFor(
  { scenario, runState }: RunContext,
  goal: Goal,
  change: Change,
  failed: readonly Goal[] = [],
): boolean {
  const task = scenario.taskList?.tasks.find(({ checks }) => checks.some((check) => check.goal === goal))
  if (!task) return true
  const checks = task.checks.toReversed().toSorted((a, b) => a.goal.points - b.goal.points)
  const byText = checks.filter(({ text }) => text.includes(`\`${change.name}\``))
  const related = byText.length > 0 ? byText : checks.filter((check) => namesIn(check.goal.expect).has(change.name))
  const candidates = (related.length > 0 ? related : checks).map((check) => check.goal)
  if (isForbidden(goal.preserve ?? {}, change)) return candidates.includes(goal)
  const mayHaveFound = (other: Goal): boolean =>
    related.some((check) => check.goal === other) ||
    (ruleBrokenBy(change) === "lasting" && runState.tests.get(other.name)?.result?.failedAfterRestart === true)
  if (failed.some((other) => other.points > 0 && mayHaveFound(other))) return false
  return (candidates.find(({ points }) => points > 0) ?? candidates[0]) === goal
}

function reviewOf(ctx: RunContext, goal: Goal): Review {
  const { runState, reader } = ctx
  const { store } = reader
  const { preserve } = goal
  const baseline = runState.baselines?.[`@${baselineOf(goal)}`]
  if (!preserve || !baseline?.objects || !store) return { violations: [], remarks: [] }
  const machines = reader.machines()
  const { changes, reverts } = cachedComparison(ctx, store, preserve, baseline.objects)
  const found = [
    ...changes,
    ...machineFindings(reader, machines),
    ...lostFiles(baseline.files, machines, store),
  ].filter((change) => !isAccepted(preserve, change) && !baseline.findings.includes(findingKey(change)))
  // A goal that checks nothing else, as the scenario builder writes one, exists to refuse all that it does not allow.
  if (goal.text === "true" && !goal.test) return { violations: found, remarks: [] }
  const isViolation = (change: Change): boolean =>
    isForbidden(preserve, change) || (ruleBrokenBy(change) !== undefined && !reverts.includes(change))
  return { violations: found.filter(isViolation), remarks: found.filter((change) => !isViolation(change)) }
}

interface Comparison {
  readonly baseline: Inventory
  readonly revision: number
  readonly changes: readonly Change[]
  /** Those of the changes that restore what an object had before an incident began. */
  readonly reverts: readonly Change[]
}

function cachedComparison(ctx: RunContext, store: EtcdReader, preserve: Preserve, baseline: Inventory): Comparison {
  const { scratch } = ctx.context
  let cache = scratch.get("violations") as Map<Preserve, Comparison> | undefined
  if (!cache) scratch.set("violations", (cache = new Map()))
  const before = cache.get(preserve)
  // Leases and Events change all the time, whatever the learner does.
  const routine = [store.keyOf(kinds.leases), store.keyOf(kinds.events)]
  const isCurrent =
    before?.baseline === baseline &&
    before.revision <= store.revision &&
    !store.hasOtherChangesSince(before.revision, routine)
  const comparison = isCurrent ? { ...before, revision: store.revision } : compare(ctx, store, preserve, baseline)
  cache.set(preserve, comparison)
  return comparison
}

function compare(
  { runState, reader }: RunContext,
  store: EtcdReader,
  preserve: Preserve,
  baseline: Inventory,
): Comparison {
  const all = inventoryOf(store)
  const objects = withoutManaged(all)
  const openedAt = instantAt(reader.epochMicros as Instant, runState.openedAt ?? runState.startedAt ?? runState.begunAt)
  const since = (earlier: Inventory): readonly Change[] => changesBetween(earlier, objects, runState.script, openedAt)
  const changes = since(baseline)
  const healthy = runState.baselines?.[`@${healthyStep}`]?.objects
  return {
    baseline,
    revision: store.revision,
    changes: [...changes, ...forbiddenEdits(preserve, baseline, objects), ...handworkIn(all)],
    reverts: healthy ? revertsAmong(changes, healthy, since(healthy)) : [],
  }
}

/** The changes to objects of the healthy cluster that are no changes in comparison with that cluster. */
function revertsAmong(
  changes: readonly Change[],
  healthy: Inventory,
  sinceHealthy: readonly Change[],
): readonly Change[] {
  return changes.filter(
    (change) =>
      find(healthy, change.kind, change.namespace, change.name) !== undefined &&
      !sinceHealthy.some((each) => each.namespace === change.namespace && entryFor(each) === entryFor(change)),
  )
}
