// Answers the page's questions about changes, from copies of the cluster at other moments.
import { because } from "../../../core/base/reason.ts"
import { millis, seconds, type Micros } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { changesBetween, statusChangesBetween } from "../../../world/changes/changes.ts"
import { etcdRevision } from "../../../world/cluster/observe.ts"
import { localOf } from "../../history/history.ts"
import { knownChanges } from "../../knowledge/looked-at.ts"
import type { ChangesListed, ChangesRequest } from "../../protocol/changes.ts"
import type { RequestOf } from "../request-categories.ts"
import type { SessionState } from "../session-state.ts"
import { storyOf } from "./story.ts"
import { suspectsIn } from "./suspects.ts"
import { foldIntoCommits } from "../../../world/changes/deployed.ts"
import { periodStart } from "../../../world/changes/period.ts"
import { journalOf } from "../../../world/cluster/journal/journal.ts"
import type { Interval } from "../../../world/history/contract.ts"
import { toSeconds } from "../../../world/history/intervals.ts"
import { readBuckets } from "../../../world/history/requests.ts"
import { readTracks } from "../../../world/history/tracks.ts"
import { failuresOf } from "../../../world/traffic/buckets.ts"
import { actionsOf, storiesStart } from "../../views/history/history-facts.ts"

const listedMax = 100

export async function answerChanges(state: SessionState, request: ChangesRequest): Promise<void> {
  const { env, observed } = state
  const { id } = request
  if (request.type === "changes/list") return env.respond(await listChanges(state, request))
  // The run's own view lacks the times that are yet to come.
  const latest = await kernelAt(state, state.history.end)
  const run = observed.scenarioRuns.viewIn(latest)
  if (!run?.diagnosis) return state.refuse({ why: because("knowledge/hidden") }, request)
  const { diagnosis, begunAt, startedAt = begunAt, endedAt = latest.now, openedAt = endedAt } = run
  const opening = await kernelAt(state, openedAt)
  if (request.type === "changes/suspects")
    return env.respond({ type: request.type, id, ...suspectsIn(opening, startedAt, diagnosis) })
  const before = await kernelAt(state, ((diagnosis.beganAt ?? startedAt) - millis(1)) as Micros)
  env.respond({ type: request.type, id, ...storyOf(before, opening, diagnosis.culprits) })
}

/** Only this worker's part of it is read, which has the control plane. */
async function kernelAt({ history, soon }: SessionState, at: Micros): Promise<Kernel> {
  const world = await history.scratch(history.branch.id, Math.max(0, Math.min(at, history.end)) as Micros, soon)
  world.close()
  return localOf(world).kernel
}

/** The failures that the learner may see. Any other would give its time away. */
function knownFailures(kernel: Kernel, { policy, knowledge }: SessionState): readonly Interval[] {
  const journal = journalOf(kernel)
  const filter = {
    withoutCauses: policy.level !== "Everything" || !policy.can.seeCauses,
    only: policy.level === "Commands" ? [...knowledge.shownObjects.keys()] : undefined,
  }
  const tracks = journal ? [...readTracks(journal, filter).values()] : []
  // A new Service has no endpoints until its first Pod is ready.
  const statuses = tracks.flatMap((track) => track.statuses.slice(track.key.startsWith("endpoints/") ? 1 : 0))
  const buckets = [...readBuckets(kernel, { from: 0, until: toSeconds(kernel.now) }).values()].flat()
  return [
    ...statuses.filter(({ look }) => look === "failed" || look === "unknown"),
    // A bucket can begin before the action that made its requests fail.
    ...buckets.filter(({ bucket }) => failuresOf(bucket) > 0).map(({ until }) => ({ from: until, until })),
  ]
}

async function listChanges(state: SessionState, request: RequestOf<"changes/list">): Promise<ChangesListed> {
  const { knowledge, outbox, policy, history, observed } = state
  const { id, to } = request
  const after = await kernelAt(state, to)
  // Only the end of the branch tells whether the learner has yet to name the cause.
  const run = observed.scenarioRuns.viewIn(to < history.end ? await kernelAt(state, history.end) : after)
  // Below this level, the learner is to find out what the scenario did.
  const shownRun = policy.level === "Everything" ? run : undefined
  const done = policy.can.seeHistory ? actionsOf({ kernel: after, inputs: history.branch.inputs, run: shownRun }) : []
  const bounds = { from: storiesStart(run), until: toSeconds(to) }
  const from = request.from ?? seconds(periodStart(knownFailures(after, state), done, bounds))
  const before = await kernelAt(state, from)
  const actions = done.filter(({ at }) => seconds(at) >= from && seconds(at) <= to).toSorted((a, b) => a.at - b.at)
  const { changes: known, statuses } = knownChanges(
    { changes: changesBetween(before, after), statuses: statusChangesBetween(before, after) },
    policy.level,
    { objects: knowledge.shownObjects, printed: outbox.printed },
  )
  const changes = foldIntoCommits(known)
  const lacksObjects = policy.level === "Everything" && (etcdRevision(before) === 0 || etcdRevision(after) === 0)
  return {
    type: "changes/listed",
    id,
    from,
    to,
    actions: actions.slice(0, listedMax),
    changes: changes.slice(0, listedMax),
    statuses: statuses.slice(0, listedMax),
    omitted: [actions, changes, statuses].reduce((sum, { length }) => sum + Math.max(0, length - listedMax), 0),
    ...(lacksObjects && { lacksObjects }),
  }
}
