import { isSidecar, type Container, type Pod, type PodSpec } from "../../../core/api/kinds/core/pod/types.ts"
import { latest, type RuntimePod } from "../../../machine/containers/runtime/records.ts"

interface ExitCodes {
  readonly operator: "In" | "NotIn"
  readonly values?: readonly number[]
}

type Rule = NonNullable<Container["restartPolicyRules"]>[number]

export const everyContainer = (spec: PodSpec): readonly Container[] => [
  ...(spec.initContainers ?? []),
  ...spec.containers,
]

export const isHostNetwork = ({ spec }: Pod): boolean => spec.hostNetwork ?? false

/** The container's first restart rule that matches this exit code. See KEP-5307, "Container Restart Rules". */
function ruleFor(container: Container, exitCode: number): Rule | undefined {
  return container.restartPolicyRules?.find(({ exitCodes }) => {
    const codes = exitCodes as ExitCodes | undefined
    if (!codes) return false
    return (codes.values?.includes(exitCode) ?? false) === (codes.operator === "In")
  })
}

/**
 * Whether a container that exited with this code is restarted. Its own rules and policy take precedence over the Pod's.
 */
export function restartsAfter(container: Container, spec: PodSpec, exitCode: number): boolean {
  const rule = ruleFor(container, exitCode)
  if (rule) return rule.action === "Restart" || rule.action === "RestartAllContainers"
  const policy = container.restartPolicy ?? spec.restartPolicy ?? "Always"
  return policy === "Always" || (policy === "OnFailure" && exitCode !== 0)
}

/**
 * Whether any of the Pod's containers can be restarted after exiting. Sidecars do not count, because they stop with the
 * others.
 */
export const mayRestart = (spec: PodSpec): boolean =>
  (spec.restartPolicy ?? "Always") !== "Never" ||
  everyContainer(spec).some(
    (container) => !(isSidecar(container) && spec.initContainers?.includes(container)) && restartsItself(container),
  )

const restartsItself = ({ restartPolicy, restartPolicyRules }: Container): boolean =>
  (restartPolicy !== undefined && restartPolicy !== "Never") || (restartPolicyRules?.length ?? 0) > 0

/**
 * Whether the container should be started or restarted. False while its Pod is being deleted. Otherwise true if it has
 * not run yet, its state is unknown, or it has exited and its restart rules or policy require a restart.
 */
export function shouldStart(container: Container, pod: Pod, runtime: RuntimePod): boolean {
  if (pod.metadata.deletionTimestamp !== undefined) return false
  const record = latest(runtime, container.name)
  if (!record) return true
  if (record.state === "running") return false
  if (record.state === "unknown" || record.state === "created") return true
  return restartsAfter(container, pod.spec, record.exitCode)
}

/** The waiting reason of a container during RestartAllContainers. */
export const restartingAll = "RestartingAllContainers"

/** Whether this exit code triggers RestartAllContainers. */
export const restartsAll = (container: Container, exitCode: number): boolean =>
  ruleFor(container, exitCode)?.action === "RestartAllContainers"

/**
 * Whether all of the Pod's containers are being restarted: the Pod's `AllContainersRestarting` condition is true, or a
 * container's exit code matches a `RestartAllContainers` rule.
 */
export function allContainersRestart(
  { spec }: Pod,
  runtime: RuntimePod | undefined,
  status: Pod["status"] | undefined,
): boolean {
  if (status?.conditions?.some(({ type, status: value }) => type === "AllContainersRestarting" && value === "True"))
    return true
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
  return everyContainer(spec).some((container) => {
    const record = runtime && latest(runtime, container.name)
    if (record?.state === "exited" && restartsAll(container, record.exitCode)) return true
    const terminated = statuses.find(({ name }) => name === container.name)?.state?.terminated
    return terminated !== undefined && restartsAll(container, terminated.exitCode)
  })
}

/** Whether the Pod's status shows that a regular container has started, which implies that the Pod is initialized. */
export function anyRegularStarted(
  spec: PodSpec,
  statuses: readonly { readonly name: string; readonly state?: object; readonly lastState?: object }[],
): boolean {
  return spec.containers.some(({ name }) => {
    const status = statuses.find((each) => each.name === name)
    const state = status?.state as { running?: object; terminated?: object } | undefined
    const last = status?.lastState as { terminated?: object } | undefined
    return state?.running !== undefined || state?.terminated !== undefined || last?.terminated !== undefined
  })
}

export const sidecarsOf = (spec: PodSpec): readonly Container[] => (spec.initContainers ?? []).filter(isSidecar)
