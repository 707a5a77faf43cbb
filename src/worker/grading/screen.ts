import { textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { micros, seconds, type Micros } from "../../core/base/time.ts"
import { hostsOf, scenarioRunnerOf } from "../../world/cluster/hosts.ts"
import { actorAt } from "../../world/cluster/recording/addresses.ts"
import { inputsOf } from "../../world/cluster/recording/branch-inputs.ts"
import type { ScenarioFile } from "../../world/cluster/scenario-file.ts"
import { membersAfter } from "../../world/cluster/topology-inputs.ts"
import { allowedFeatures, isAllowedInput } from "../../world/scenarios/exam.ts"
import type { HostEntry } from "../../core/sim/kernel-api.ts"
import type { Input, Saved } from "../../core/sim/recording.ts"
import { openingTime } from "./replay.ts"
import type { Delay } from "../../world/cluster/recording/retiming/delays.ts"
import { hasPast } from "../../world/scenarios/script/written.ts"
import { withSkippedMilestones } from "../../world/cluster/recording/milestones.ts"

interface Violation {
  readonly at: Micros
  readonly type: string
  readonly description: string
}

/**
 * How long before the start a student may have typed. The page starts the scenario as soon as it sees that the cluster
 * has booted, and a line typed during the boot can get in first. Only the time is limited, not what is typed.
 */
const setupMax = seconds(2)

const wasTypedDuringSetup = ({ at, body }: Input<string>, start: Input<string>): boolean =>
  /^terminal\/(line|type|interrupt|eof)$/.test(body.type) && start.at - at <= setupMax

interface Screened {
  readonly inputs: readonly Input[]
  readonly violations: readonly Violation[]
  /** The end of the recording, which moves with its inputs. */
  readonly now: Micros
  readonly delays: readonly Delay[]
}

/**
 * Splits a recording into the inputs to replay on the instructor's cluster, including `start`, and the rest.
 * With other rules or another engine, a scenario's past may last longer than the student saw. So unless the replay
 * `isExact`, inputs wait for the opening, and are not refused for coming before it.
 */
export function screenInputs(
  { script, topology }: ScenarioFile,
  saved: Saved<string>,
  start: Input<string>,
  isExact: boolean,
): Screened {
  const allowed = allowedFeatures(script)
  const openedAt = hasPast(script) ? openingTime(topology, { ...start, to: scenarioRunnerOf(topology) }) : 0
  // A learner who gives up keeps the points of the goals that have passed.
  const isAttempt = start.body.type === "play/start" && start.body.attempt !== undefined
  const mayGiveUp = isAttempt || (script.goals ?? []).some(({ stage }) => stage !== undefined)
  const isAllowed = (type: string): boolean => isAllowedInput(type, allowed) || (mayGiveUp && type === "play/end")
  const inputs: Input[] = []
  const violations: Violation[] = []
  let members: readonly HostEntry[] = hostsOf(topology).map((spec) => ({ spec, removed: false }))
  const all = inputsOf(saved, saved.branch)
  const firstAt = all.find(({ number }) => number > start.number)?.at ?? Infinity
  const delay = isExact ? 0 : Math.max(0, openedAt + 1 - firstAt)
  for (const recorded of all) {
    const delayed = recorded.number > start.number ? { ...recorded, at: micros(recorded.at + delay) } : recorded
    const input = recorded.number === start.number ? start : delayed
    const { at, body } = input
    const to = actorAt(members, input.to)
    const forbid = (description: string): void => void violations.push({ at, type: body.type, description })
    if (input.number < start.number && !wasTypedDuringSetup(input, start)) forbid("acted before the scenario started")
    else if (input !== start && at < openedAt) forbid("acted before the scenario opened")
    else if (input !== start && !isAllowed(body.type)) forbid(describe(input))
    else if (to === undefined) forbid(`used ${input.to}, which the scenario's cluster does not have`)
    else {
      inputs.push({ ...input, to })
      members = membersAfter(topology, members, body)
    }
  }
  // Only the first branch has never been rewound.
  const branch = saved.branches.find(({ id }) => id === saved.branch)
  if (branch && branch.id !== 1 && !allowed.includes("rewind"))
    violations.push({ at: branch.forkedAt, type: "rewind", description: "rewound and continued on another branch" })
  const delays = [{ from: start.at, firstInput: start.number + 1, by: micros(delay) }]
  return {
    inputs: withSkippedMilestones(all, inputs),
    delays,
    violations: violations.toSorted((a, b) => a.at - b.at),
    now: micros(saved.now + delay),
  }
}

function describe({ to, body }: Input<string>): string {
  const fields = body as unknown as JsonObject
  const descriptions: Readonly<Record<string, string>> = {
    "play/reveal": "revealed the hidden faults",
    "play/recover": `ended the fault "${textAt(fields, "cue")}"`,
    "play/fault": `injected a ${textAt(fields, "fault", "kind")} fault`,
    "play/update": "replaced the scenario's script",
    "play/start": "started another scenario",
    "play/end": "ended the scenario and its faults",
    host: `used the machine menu of ${to}`,
    process: `used the process menu of ${textAt(fields, "process")} on ${to}`,
    net: "changed a network link",
    topology: "added or removed machines",
    traffic: "changed the user traffic",
  }
  const [family = ""] = body.type.split("/")
  return descriptions[body.type] ?? descriptions[family] ?? `sent the input ${body.type}`
}
