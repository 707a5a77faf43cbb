// `docker run --restart`. Upstream: Docker's restart manager.
import { millis, minutes, seconds, type Micros } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { containerKey, type ContainerRecord, type LocalContainer, type Restarts } from "./records.ts"

export interface RestartDue {
  readonly type: "daemon/restart"
  readonly id: string
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    restartPolicy: RestartDue
  }
}

const firstDelay = millis(100)
const delayMax = minutes(1)
/** A container that has run for this long starts again with the first delay. */
const stableAfter = seconds(10)

const none: Restarts = Object.freeze({ count: 0, delayMicros: 0, status: "started" })

function record(
  { disk }: Context,
  { id, restartPolicy, restarts = none }: LocalContainer,
  changes: Partial<Restarts>,
): void {
  if (!restartPolicy) return
  const stored = disk.read(containerKey(id)) as ContainerRecord
  disk.write(containerKey(id), { ...stored, restarts: { ...restarts, ...changes } })
}

/** Schedules the restart of a container that has just exited, if its policy asks for one. */
export function scheduleRestart(context: Context, container: LocalContainer, exitCode: number): void {
  const { id, restartPolicy: policy, restarts = none, runtime } = container
  if (!policy || restarts.status === "stopped") return
  const hasRetries = policy.retriesMax === 0 || restarts.count < policy.retriesMax
  if (policy.name === "on-failure" && (exitCode === 0 || !hasRetries)) return
  const wasStable = context.now - (runtime.startedAt ?? 0) >= stableAfter
  const delayMicros = wasStable ? firstDelay : Math.min(2 * restarts.delayMicros || firstDelay, delayMax)
  record(context, container, { count: restarts.count + 1, delayMicros, status: "waiting" })
  const due: RestartDue = { type: "daemon/restart", id }
  context.timer(`restart/${id}`, (context.now + delayMicros) as Micros, due)
}

/** The delay is over. */
export const noteRestart = (context: Context, container: LocalContainer): void =>
  record(context, container, { status: "started" })

/** A user has started or stopped the container. A stopped one stays so, whatever its policy. */
export function overrideRestarts(context: Context, container: LocalContainer, status: "started" | "stopped"): void {
  context.cancel(`restart/${container.id}`)
  record(context, container, status === "started" ? none : { status })
}
