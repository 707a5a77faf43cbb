// Finds the goals that pass in the recordings of a lesson.
import { minutes, plus, seconds, type Micros } from "../../core/base/time.ts"
import { hostsOf } from "../../world/cluster/hosts.ts"
import { actorAt } from "../../world/cluster/recording/addresses.ts"
import { inputsOf } from "../../world/cluster/recording/branch-inputs.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import { membersAfter } from "../../world/cluster/topology-inputs.ts"
import type { Topology } from "../../world/cluster/topology.ts"
import type { Lesson } from "../../teaching/lessons/contract.ts"
import type { HostEntry } from "../../core/sim/kernel-api.ts"
import type { Input, Saved, SavedBranch } from "../../core/sim/recording.ts"
import { openReplay, redateRun, replayMax, retimeRun, type TrustedRun } from "./replay.ts"
import { isStart } from "./result.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { WrittenScript } from "../../world/scenarios/script/written.ts"
import { rulesHash } from "./rules.ts"
import { markIn, topologyOf, type LessonRecording } from "./lesson-recordings.ts"
import { withSkippedMilestones } from "../../world/cluster/recording/milestones.ts"
import { clusterAsRecorded } from "./recorded-profile.ts"

/** A cluster is saved at intervals, so a goal may have passed after the end of its recording. */
const overtime = minutes(10)
/** Longer than any step of a lesson waits. */
const idleMax = minutes(60)
const stride = seconds(2)

/** A recording and what to replay it with. Without a `script`, it keeps its own. */
interface Trial {
  readonly saved: Saved
  readonly cluster: JsonObject
  readonly script?: WrittenScript
}

/** Those of the goals that pass by the instructor's checks, in the instructor's cluster. */
export const provenGoals = (
  lesson: Lesson,
  recordings: readonly LessonRecording[],
  goals: readonly string[],
): ReadonlySet<string> =>
  passedInAny(
    recordings.map(({ saved }) => ({
      saved,
      cluster: clusterAsRecorded(lesson, saved.topology),
      script: lesson.script,
    })),
    goals,
  )

/**
 * The same, for recordings that began with other machines or first objects. They keep those, as they do in the page:
 * their commands name them, and a lesson lets a student change both anyway.
 */
export function provenAsBegun(
  lesson: Lesson,
  recordings: readonly LessonRecording[],
  goals: readonly string[],
): ReadonlySet<string> {
  const trials = recordings.flatMap((recording): readonly Trial[] => {
    const { saved, scripts } = recording
    const current = { saved, cluster: clusterAsRecorded(lesson, saved.topology), script: lesson.script }
    if (!scripts[0]) return []
    const { manifests = [], addons = [] } = scripts[0]
    const asBegun = { saved, cluster: saved.topology, script: { ...lesson.script, manifests, addons } }
    const hashOf = ({ cluster, script }: typeof current): string =>
      rulesHash(topologyOf(cluster, saved), { addons: [], ...script })
    return hashOf(asBegun) === hashOf(current) ? [] : [asBegun]
  })
  return passedInAny(trials, goals)
}

/** Those of the goals that passed by the checks in the recordings themselves. They explain a claim, and earn nothing. */
export const seenGoals = (recordings: readonly LessonRecording[], goals: readonly string[]): ReadonlySet<string> =>
  passedInAny(
    recordings.map(({ saved }) => ({ saved, cluster: saved.topology })),
    goals,
  )

function passedInAny(trials: readonly Trial[], goals: readonly string[]): ReadonlySet<string> {
  const open = new Set(goals)
  for (const trial of trials) {
    const { branches, branch: shown } = trial.saved
    for (const branch of branches.toSorted((a, b) => Number(b.id === shown) - Number(a.id === shown)))
      if (open.size > 0) for (const goal of passedOnBranch(trial, branch, open)) open.delete(goal)
  }
  return new Set(goals.filter((goal) => !open.has(goal)))
}

/** Those of the `claimed` goals that pass on a branch, at its recorded times or with its waits repeated. */
function passedOnBranch(
  { saved, cluster, script }: Trial,
  branch: SavedBranch,
  claimed: ReadonlySet<string>,
): readonly string[] {
  const topology = topologyOf(cluster, saved)
  const recorded = inputsOf(writeSaved(saved), branch.id)
  const run: TrustedRun = {
    ...(branch.id === saved.branch ? saved : { engine: saved.engine, now: branch.end }),
    topology,
    commits: branch.commits ?? [],
    inputs: withSkippedMilestones(recorded, addressed(topology, script ? withScript(script, recorded) : recorded)),
  }
  const passed = new Set(passedInReplay(run, branch.end, claimed))
  for (const adjust of [retimeRun, redateRun]) {
    const adjusted = passed.size < claimed.size ? adjust(run) : undefined
    if (adjusted) for (const goal of passedInReplay(adjusted, branch.end, claimed)) passed.add(goal)
  }
  return [...passed]
}

/** Replays until the `claimed` goals have passed, or well past the last action. */
function passedInReplay(
  { topology, inputs, commits }: TrustedRun,
  end: Micros,
  claimed: ReadonlySet<string>,
): readonly string[] {
  const { world, runner } = openReplay(topology, inputs, commits)
  const passed = (): readonly string[] =>
    [...claimed].filter((goal) => runner()?.runState?.goals.get(goal)?.state === "passed")
  const limit = Math.min(end + overtime, (inputs.at(-1)?.at ?? 0) + idleMax, replayMax)
  while (world.now < limit && passed().length < claimed.size) {
    world.run(Math.min(limit, plus(world.now, stride)) as Micros)
    world.takeOutputs()
  }
  return passed()
}

/** The student's inputs with the instructor's script, and without those that would replace or end it. */
function withScript(script: WrittenScript, recorded: readonly Input<string>[]): readonly Input<string>[] {
  const start = recorded.find(isStart)
  return recorded.flatMap((input): readonly Input<string>[] => {
    const { body } = input
    if (input === start) return [{ ...input, body: { ...start.body, script } }]
    if (body.type === "play/mark" && start)
      return [{ ...input, body: { ...body, name: markIn(script, start.body.script, body.name) } }]
    if (body.type === "play/check" && start)
      return [{ ...input, body: { ...body, goal: markIn(script, start.body.script, body.goal) } }]
    return ["play/start", "play/update", "play/end"].includes(body.type) ? [] : [input]
  })
}

/** Leaves out the inputs to machines that the cluster lacks. */
function addressed(topology: Topology, recorded: readonly Input<string>[]): readonly Input[] {
  let members: readonly HostEntry[] = hostsOf(topology).map((spec) => ({ spec, removed: false }))
  return recorded.flatMap((input) => {
    const to = actorAt(members, input.to)
    if (to === undefined) return []
    members = membersAfter(topology, members, input.body)
    return [{ ...input, to }]
  })
}
