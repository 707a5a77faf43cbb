import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ProcessConfig } from "../../../machine/containers/programs/contract.ts"
import { latest } from "../../../machine/containers/runtime/records.ts"
import { runtimePodOf, type Machine } from "./machines.ts"
import { lastingContainers } from "./pod-progress.ts"

/** A container, with the variables and mounts that it was given when it started. */
export interface RunningContainer extends Pick<ProcessConfig, "env" | "mounts" | "files" | "security"> {
  readonly id: string
  readonly spec: Container
}

export function runningContainers(pod: Pod, machine: Machine): readonly RunningContainer[] {
  if (machine.host.condition === "down") return []
  const runtime = runtimePodOf(machine, pod)
  return lastingContainers(pod).flatMap((spec) => {
    const record = latest(runtime, spec.name)
    if (record?.process === undefined) return []
    const process = machine.host.actors.find((actor) => actor?.id === record.process)
    const { env, mounts, files = {}, security } = (process?.config ?? {}) as Partial<ProcessConfig>
    return env && mounts && security ? [{ id: record.id, spec, env, mounts, files, security }] : []
  })
}

const charactersMax = 40

/** The first line of a value or a name, with an ellipsis if there is more. */
export function abbreviated(value: string): string {
  const whole = value.trim()
  const [start = ""] = whole.slice(0, charactersMax).split("\n", 1)
  return start.length < whole.length ? `${start.trimEnd()}…` : start
}
