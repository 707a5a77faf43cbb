import { deepFreeze } from "../../core/base/freeze.ts"
import { millis, plus, seconds, type Micros } from "../../core/base/time.ts"
import { actorId, type Context, type HostId } from "../../core/sim/types.ts"
import {
  probeTimeoutMicros,
  type AgentReply,
  type AgentRequest,
  type AgentResult,
  type AgentTask,
} from "./agent-protocol.ts"
import { sampleKey, type RunState } from "./run-state.ts"

const samplePeriod = seconds(1)
const replyTimeout = plus(probeTimeoutMicros as Micros, millis(100))
const samplesMax = 200

/** The machine with that name, unless it was removed. */
export function hostNamed({ machines }: Pick<Context, "machines">, name: string): HostId | undefined {
  const index = machines.findIndex(({ spec, removed }) => spec.name === name && !removed)
  return index < 0 ? undefined : ((index + 1) as HostId)
}

/** Sends a task to a machine's agent. A reply with this `id` always follows: the agent's, or a timeout. */
export function callAgent(context: Context, machine: string, id: string, task: AgentTask): void {
  const host = hostNamed(context, machine)
  const request: AgentRequest = { type: "agent/request", id, by: context.self, task }
  if (host !== undefined) context.send(actorId(host, 0), 0, plus(context.now, millis(1)), deepFreeze(request))
  const error = host === undefined ? `there is no machine ${machine}` : `${machine} is powered off or frozen`
  const timeout: AgentReply = { type: "agent/reply", id, result: { error } }
  context.backgroundTimer(`agent/${id}`, plus(context.now, replyTimeout), timeout)
}

/** The latest result of a task, or undefined before the first. The task repeats for as long as this is called. */
export function sample(
  context: Context,
  { samples }: RunState,
  machine: string,
  task: AgentTask,
): AgentResult | undefined {
  const key = sampleKey(machine, task)
  const known = samples.get(key)
  if (!known && samples.size >= samplesMax)
    return { error: `at most ${samplesMax} files, logs and probes can be read at once` }
  if (!known || (known.repliedAt !== undefined && context.now >= plus(known.repliedAt, samplePeriod))) {
    callAgent(context, machine, key, task)
    samples.set(key, Object.freeze({ result: known?.result, repliedAt: undefined }))
  }
  return known?.result
}

/** Cancels the timeout of a call, and stores the result if it is a sample. */
export function receiveReply(context: Context, { samples }: RunState, { id, result }: AgentReply): void {
  context.cancel(`agent/${id}`)
  if (samples.has(id)) samples.set(id, deepFreeze({ result, repliedAt: context.now }))
}

/** Drops samples that no expression refreshes any more, so that a later goal is not judged on an old result. */
export function expireSamples({ now }: Context, { samples }: RunState): void {
  for (const key of samples.keys()) {
    const repliedAt = samples.get(key)?.repliedAt
    if (repliedAt !== undefined && now > repliedAt + 1.5 * samplePeriod) samples.delete(key)
  }
}
