import type { Json } from "../../core/base/json.ts"
import { textAt } from "../../core/base/json-path.ts"
import type { Micros } from "../../core/base/time.ts"
import { differingFields, type FieldDifference } from "../../world/changes/fields.ts"
import { storedObjects, type StoredObjects } from "../../world/changes/objects.ts"
import type { EventLog } from "../history/event-log.ts"
import { localOf, type History } from "../history/history.ts"
import type { ShardedWorld } from "../shards/sharded-world.ts"
import { EventFeed } from "../history/event-feed.ts"
import type { Compared, Curve, Difference } from "../protocol/time.ts"
import { ClusterObserver } from "./cluster-view.ts"
import { viewTrafficHistory } from "./history/history-facts.on-demand.ts"

/**
 * `objectsMax` limits the objects reported, `fieldsMax` the fields per object, and `valueMax` the characters per value.
 */
const objectsMax = 200
const fieldsMax = 20
const valueMax = 120

/** How much of the time before the fork is shown, as a share of the time after it. */
const leadShare = 0.25

type Field = Difference["fields"][number]

/** While the other branch is replayed, the number of events between two readings of its ready Pods. */
const eventsPerPoll = 200

/**
 * Compares the history's current branch with another at the current time. The other branch runs in a temporary copy of
 * the simulation (a scratch world) that is then discarded. `eventLogs` has the current branch's log, then the other
 * branch's, which may end before the current time. `yieldToTasks` is called regularly during the replay.
 */
export async function compareAt(
  history: History,
  branch: number,
  eventLogs: readonly [EventLog, EventLog],
  yieldToTasks: () => Promise<void>,
): Promise<Omit<Compared, "type" | "id" | "branches">> {
  const at = history.now
  const other = await history.scratch(branch, Math.min(at, eventLogs[1].coveredUntil) as Micros, yieldToTasks)
  try {
    const [shown, left] = eventLogs
    const ends = [latest(at, shown.coveredUntil), latest(at, left.coveredUntil)] as const
    // The number of ready Pods over time on each branch. If the other branch's log extends past `at`, all of its
    // recorded counts are used. Otherwise that branch is run up to `at`.
    const ready = [
      shown.ready,
      left.coveredUntil > at ? left.ready : await readyUntil(other, at, left, yieldToTasks),
    ] as const
    const forkedAt = forkOf(history, branch)
    const sinceFork = Math.max(...ends) - forkedAt
    const from = sinceFork > 0 ? Math.max(0, Math.floor((forkedAt - sinceFork * leadShare) / 1e6)) : 0
    return {
      at,
      forkedAt,
      ready,
      histories: [
        viewTrafficHistory(history.local.kernel, history.receivedInputs, { from, until: ends[0] / 1e6 }),
        viewTrafficHistory(localOf(other).kernel, other.inputs, { from, until: ends[1] / 1e6 }),
      ],
      ...differencesOf(storedObjects(history.local.kernel), storedObjects(localOf(other).kernel)),
    }
  } finally {
    other.close()
  }
}

const latest = (a: Micros, b: Micros): Micros => (a > b ? a : b)

/**
 * Runs a world until `at`, and returns its number of ready Pods over time: the counts already in the log `known`,
 * extended by those from this run.
 */
async function readyUntil(
  world: ShardedWorld,
  at: Micros,
  known: EventLog,
  yieldToTasks: () => Promise<void>,
): Promise<Curve> {
  const eventFeed = new EventFeed(known.upTo(at, world.inputs.length))
  const view = new ClusterObserver(localOf(world), eventFeed)
  view.switchTo(localOf(world))
  while (await world.advance(at, eventsPerPoll)) {
    view.poll(world.inputs, false)
    await yieldToTasks()
  }
  view.poll(world.inputs, true)
  return eventFeed.eventLog.ready
}

/**
 * The time at which two branches diverge: that of the first input that only one of them received, or the current time
 * if that is earlier.
 */
function forkOf({ branch: shown, branches, now }: History, other: number): Micros {
  const otherInputs = branches.find(({ id }) => id === other)?.inputs ?? []
  const i = shown.inputs.findIndex((input, n) => input !== otherInputs[n])
  const next = Math.min(
    shown.inputs[i === -1 ? shown.inputs.length : i]?.at ?? Infinity,
    otherInputs[i === -1 ? shown.inputs.length : i]?.at ?? Infinity,
  )
  return Math.min(next, now) as Micros
}

/** The objects that differ. Those in both branches come first, starting with those whose spec differs. */
export function differencesOf(
  first: StoredObjects,
  second: StoredObjects,
): { readonly differences: readonly Difference[]; readonly more: number } {
  const all: Difference[] = []
  for (const key of [...new Set([...first.keys(), ...second.keys()])].sort()) {
    const [a, b] = [first.get(key), second.get(key)]
    const kind = textAt(a ?? b, "kind")
    if (!a || !b) all.push({ key, kind, only: a ? "first" : "second", fields: [] })
    else {
      const fields = [...differingFields(a, b)].slice(0, fieldsMax).map(fieldOf)
      if (fields.length > 0) all.push({ key, kind, fields })
    }
  }
  const sorted = all.sort((a, b) => rankOf(a) - rankOf(b))
  return { differences: sorted.slice(0, objectsMax), more: Math.max(0, sorted.length - objectsMax) }
}

const rankOf = ({ only, fields }: Difference): number =>
  only ? 2 : fields.some(({ path }) => path.startsWith("spec.")) ? 0 : 1

const fieldOf = ({ path, before, after }: FieldDifference): Field => ({
  path,
  ...(before !== undefined && { first: textOf(before) }),
  ...(after !== undefined && { second: textOf(after) }),
})

function textOf(value: Json): string {
  const text = typeof value === "string" ? value : JSON.stringify(value)
  return text.length > valueMax ? `${text.slice(0, valueMax)}…` : text
}
