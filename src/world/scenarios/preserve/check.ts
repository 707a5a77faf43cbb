// Records the baselines of a run, and judges its goals' `preserve` against them.
import type { ManualWrite } from "../../../kubernetes/apiserver/manual-writes.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { instantAt, type Instant } from "../../../core/base/instant.ts"
import { derived } from "../../../core/base/memo.ts"
import { equalJson, type Json, type JsonObject } from "../../../core/base/json.ts"
import type { ClusterReader, EtcdReader } from "../conditions/cluster-reader.ts"
import { kinds } from "../conditions/objects.ts"
import type { GoalState } from "../goals.ts"
import type { RunContext } from "../run-context.ts"
import { timeOf } from "../run-state.ts"
import type { Goal } from "../script/goal.ts"
import type { Baseline } from "./baseline.ts"
import type { Change } from "./change.ts"
import { changesBetween, forbiddenEdits } from "./compare.ts"
import { handworkIn } from "./handwork.ts"
import { inventoryOf, isManaged, type Inventory } from "./inventory.ts"
import { machineFindings } from "./machines.ts"
import { entryFor, isAccepted, type Preserve } from "./rules.ts"
import { lostFiles, volumeFilesOf } from "./volume-files.ts"

/** The step or mark of a goal's baseline. It is "" for the time when the learner first sees the scenario. */
const baselineOf = ({ preserve, since }: Goal): string => preserve?.since ?? since ?? ""

/** Records the baselines that are due. Returns whether one is overdue, because etcd is down. */
export function recordBaselines({ runState, scenario, reader }: RunContext): boolean {
  const isDue = (name: string): boolean =>
    name === "" ? runState.phase === "playing" && !runState.isOpening : timeOf(runState)(name) !== undefined
  const { store } = reader
  const due = scenario.goals
    .filter((goal) => goal.preserve)
    .map(baselineOf)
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
  const handwork = handworkIn(all, reader.manualWrites()).map(findingKey)
  const objects = withoutManaged(all)
  return { objects, findings: [...findings, ...handwork], files: volumeFilesOf(objects, reader.machines()) }
}

type Objection = Pick<GoalState, "why" | "evidence">

interface Cached {
  readonly baseline: Inventory
  readonly writes: readonly ManualWrite[]
  readonly revision: number
  readonly changes: readonly Change[]
}

const entriesMax = 12

/** Why a goal cannot pass although its condition holds; undefined if the cluster is preserved. */
export function objectionTo(ctx: RunContext, goal: Goal): Objection | undefined {
  const changes = violationsOf(ctx, goal)
  if (!changes[0]) return undefined
  const { kind, namespace, name, aspect, text } = changes[0]
  // A machine may have been in that state from the start, so the learner has to do more, not less.
  const advice = aspect === "reboot" ? "A repair must last." : "The task does not call for that."
  const entries = [...new Set(changes.map(entryFor))].slice(0, entriesMax)
  return {
    why: `${kind} ${namespace ? `${namespace}/` : ""}${name} ${text}. ${advice}`,
    evidence: `preserve: ${entries.join(", ")}`,
  }
}

/** The final state of a goal that is decided at the end, given its state by its condition alone. */
export function withPreserve(ctx: RunContext, goal: Goal, state: GoalState): GoalState {
  const objection = state.state === "passed" ? objectionTo(ctx, goal) : undefined
  return objection ? { ...state, ...objection, state: "failed" } : state
}

function violationsOf(ctx: RunContext, goal: Goal): readonly Change[] {
  const { runState, reader } = ctx
  const { preserve } = goal
  const baseline = runState.baselines?.[`@${baselineOf(goal)}`]
  if (!preserve || !baseline?.objects || !reader.store) return []
  const machines = reader.machines()
  return [
    ...changedObjects(ctx, reader.store, preserve, baseline.objects),
    ...machineFindings(reader, machines),
    ...lostFiles(baseline.files, machines, reader.store),
  ].filter((change) => !isAccepted(preserve, change) && !baseline.findings.includes(findingKey(change)))
}

const scriptText = derived((script: JsonObject) => JSON.stringify(script))

function changedObjects(
  { context, runState, reader }: RunContext,
  store: EtcdReader,
  preserve: Preserve,
  baseline: Inventory,
): readonly Change[] {
  let cache = context.scratch.get("violations") as Map<Preserve, Cached> | undefined
  if (!cache) context.scratch.set("violations", (cache = new Map()))
  const writes = reader.manualWrites()
  const before = cache.get(preserve)
  // Leases and Events change all the time, whatever the learner does.
  const routine = [store.keyOf(kinds.leases), store.keyOf(kinds.events)]
  const isCurrent =
    before?.baseline === baseline &&
    equalJson(before.writes as unknown as Json, writes as unknown as Json) &&
    before.revision <= store.revision &&
    !store.hasOtherChangesSince(before.revision, routine)
  const compare = (): readonly Change[] => {
    const all = inventoryOf(store)
    const objects = withoutManaged(all)
    const openedAt = instantAt(
      reader.epochMicros as Instant,
      runState.openedAt ?? runState.startedAt ?? runState.begunAt,
    )
    return [
      ...changesBetween(baseline, objects, scriptText(runState.script), openedAt),
      ...forbiddenEdits(preserve, baseline, objects),
      ...handworkIn(all, writes),
    ]
  }
  const changes = isCurrent ? before.changes : compare()
  cache.set(preserve, { baseline, writes, revision: store.revision, changes })
  return changes
}
