// Answers the page's questions about changes, from copies of the cluster at other moments.
import { because } from "../../../core/base/reason.ts"
import { millis, type Micros } from "../../../core/base/time.ts"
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

async function listChanges(state: SessionState, { id, from, to }: RequestOf<"changes/list">): Promise<ChangesListed> {
  const { knowledge, outbox, policy } = state
  const [before, after] = [await kernelAt(state, from), await kernelAt(state, to)]
  const { changes, statuses } = knownChanges(
    { changes: changesBetween(before, after), statuses: statusChangesBetween(before, after) },
    policy.level,
    { objects: knowledge.shownObjects, printed: outbox.printed },
  )
  const lacksObjects = policy.level === "Everything" && (etcdRevision(before) === 0 || etcdRevision(after) === 0)
  return {
    type: "changes/listed",
    id,
    from,
    to,
    changes: changes.slice(0, listedMax),
    statuses: statuses.slice(0, listedMax),
    omitted: Math.max(0, changes.length - listedMax) + Math.max(0, statuses.length - listedMax),
    ...(lacksObjects && { lacksObjects }),
  }
}
