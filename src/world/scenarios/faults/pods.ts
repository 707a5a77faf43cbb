import { listAt } from "../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { optional } from "../../../core/base/shape/record.ts"
import { text } from "../../../core/base/shape/scalars.ts"

/** The containers of a Pod's spec, without init containers. */
export const containersOf = (pod: JsonObject): readonly JsonObject[] => listAt(pod, "spec", "containers")

/** Whether a container has that probe, with one of these handlers. */
export function hasProbe(
  container: JsonObject,
  name: "livenessProbe" | "readinessProbe",
  ...handlers: readonly string[]
): boolean {
  const probe = container[name]
  return isObject(probe) && handlers.some((handler) => handler in probe)
}

/** The setting that limits a fault to one container of each Pod. */
export const containerField = { container: optional(text({ max: 63 })) }

export interface ContainerChoice {
  readonly container?: string
}

export const isChosenContainer = (each: JsonObject, { container }: ContainerChoice): boolean =>
  container === undefined || each["name"] === container

/** Why a fault on a named container cannot act on this Pod. */
export const lacksContainer = (pod: JsonObject, choice: ContainerChoice): string | undefined =>
  containersOf(pod).some((each) => isChosenContainer(each, choice)) ? undefined : `has no container ${choice.container}`
