import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { inCurrentSandbox, initActions } from "./init-actions.ts"
import { sandboxChange } from "../status/pod-conditions.ts"
import type { ContainerFacts, PodActions } from "./pod-plan.ts"
import {
  allContainersRestart,
  everyContainer,
  shouldStart,
  mayRestart,
  restartsAfter,
  restartsAll,
} from "./restart-policy.ts"
import { latest, type RuntimePod } from "../../../machine/containers/runtime/records.ts"
import { addResizeActions } from "./resize-actions.ts"

/**
 * Whether a container's image differs from the one that its instance was created with (`asked`). Upstream compares a
 * hash of only the name and image, because no other change to the spec replaces a running container.
 */
export const imageChanged: ContainerFacts["changed"] = ({ image }, { asked }) => asked !== (image ?? "")

/**
 * Compares a Pod's spec with its runtime state and returns the actions to take. Pure. Upstream: computePodActions of
 * kuberuntime.
 */
export function podActions(
  pod: Pod,
  runtime: RuntimePod,
  facts: ContainerFacts,
  restartAll = allContainersRestart(pod, runtime, pod.status),
): PodActions {
  const { changed, attempt, sandbox } = sandboxChange(pod, runtime)
  const actions: PodActions = {
    killPod: changed,
    createSandbox: changed,
    sandboxId: sandbox?.id ?? "",
    attempt,
    initToStart: [],
    toStart: [],
    ephemeralToStart: [],
    toKill: [],
    toReset: [],
  }
  if (changed) return withNewSandbox(pod, runtime, actions)
  if (restartAll) return reset(pod, runtime, actions)
  pod.spec.ephemeralContainers?.forEach(({ name }, i) => {
    if (!latest(runtime, name)) actions.ephemeralToStart.push(i)
  })
  const hasInitialized = initActions(pod, inCurrentSandbox(runtime), facts, actions)
  if (actions.killPod || !hasInitialized) return actions
  const kept = pod.spec.containers.filter((container, i) =>
    planRegularContainer(pod, runtime, facts, actions, container, i),
  ).length
  if (kept === 0 && actions.toStart.length === 0) {
    actions.killPod = true
    actions.initToStart = []
  } else addResizeActions(pod, runtime, actions)
  return actions
}

function withNewSandbox(pod: Pod, runtime: RuntimePod, actions: PodActions): PodActions {
  const { spec } = pod
  if (!mayRestart(spec) && actions.attempt !== 0 && runtime.containers.length > 0)
    return { ...actions, createSandbox: false }
  const toStart = spec.containers.flatMap((container, i) => {
    const record = latest(runtime, container.name)
    return record?.state === "exited" && !restartsAfter(container, spec, record.exitCode) ? [] : [i]
  })
  // All containers have finished and none will restart, so no sandbox is needed.
  if (toStart.length === 0 && spec.containers.some(({ name }) => latest(runtime, name)))
    return { ...actions, createSandbox: false }
  return (spec.initContainers?.length ?? 0) > 0 ? { ...actions, initToStart: [0] } : { ...actions, toStart }
}

function reset({ spec }: Pod, runtime: RuntimePod, actions: PodActions): PodActions {
  const instances = [...spec.containers, ...everyContainer({ ...spec, containers: [] })].flatMap((container) =>
    runtime.containers.filter(({ name }) => name === container.name).map((record) => ({ container, record })),
  )
  const triggered = ({ container, record }: (typeof instances)[number]): boolean =>
    record.state === "exited" && restartsAll(container, record.exitCode)
  const inOrder = [...instances.filter((each) => !triggered(each)), ...instances.filter(triggered)]
  return {
    ...actions,
    toReset: inOrder.map(({ container, record }) => ({ id: record.id, container, kill: record.state === "running" })),
  }
}

/** Adds the actions for one regular container. Returns true if it keeps running unchanged. */
function planRegularContainer(
  pod: Pod,
  runtime: RuntimePod,
  facts: ContainerFacts,
  actions: PodActions,
  container: Container,
  index: number,
): boolean {
  const record = latest(runtime, container.name)
  if (record?.state !== "running") {
    if (!shouldStart(container, pod, runtime)) return false
    actions.toStart.push(index)
    // The container may still be running. Kill it first, so that there are never two instances.
    if (record?.state === "unknown")
      actions.toKill.push({
        id: record.id,
        container,
        message: 'Container is in "unknown" state, try killing it before restart',
        reason: "Unknown",
      })
    return false
  }
  const changed = facts.changed(container, record)
  const probe =
    facts.liveness(record.id) === "failure"
      ? "liveness"
      : facts.startup(record.id) === "failure"
        ? "startup"
        : undefined
  if (!changed && !probe) return true
  const restart = changed || (container.restartPolicy ?? pod.spec.restartPolicy) !== "Never"
  if (restart) actions.toStart.push(index)
  const message = changed
    ? `Container ${container.name} definition changed`
    : `Container ${container.name} failed ${probe} probe`
  const reason = changed ? "" : probe === "liveness" ? "LivenessProbe" : "StartupProbe"
  actions.toKill.push({
    id: record.id,
    container,
    message: restart ? `${message}, will be restarted` : message,
    reason,
  })
  return false
}
