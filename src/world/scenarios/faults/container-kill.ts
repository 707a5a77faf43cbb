import { optional, record } from "../../../core/base/shape/record.ts"
import { text } from "../../../core/base/shape/scalars.ts"
import type { Shaped } from "../../../core/base/shape/shape.ts"
import { seconds } from "../../../core/base/time.ts"
import { toProcess } from "./actions.ts"
import type { ContainerFault } from "./fault.ts"
import { containersOf } from "./pods.ts"

const settings = record({ container: optional(text({ max: 63 })) })

/** Sends SIGKILL to containers once. The Pod stays, and the kubelet applies its restart policy. */
export const containerKill: ContainerFault<Shaped<typeof settings>> = {
  hits: "pods",
  once: true,
  settings,
  afterMicros: seconds(0),
  cannot: (pod, { container }) =>
    container === undefined || containersOf(pod).some(({ name }) => name === container)
      ? undefined
      : `has no container ${container}`,
  selects: ({ name }, { container }) => container === undefined || name === container,
  inject: (process) => toProcess(process, "process/kill"),
}
