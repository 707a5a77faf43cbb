// The kubelet's invariants, checked in strict runs only.
import type { Node } from "../../core/api/kinds/core/node.ts"
import { isSidecar, type ContainerStatus, type Pod, type PodStatus } from "../../core/api/kinds/core/pod/types.ts"
import { amountsOf, podRequests } from "../../core/api/rules/pod-requests.ts"
import { assert } from "../../core/base/assert.ts"
import { derived } from "../../core/base/memo.ts"
import { latest, podIn, type RuntimePod } from "../../machine/containers/runtime/records.ts"
import type { Context } from "../../core/sim/types.ts"
import { admittedPods } from "./allocation/allocation.ts"
import type { KubeletState } from "./kubelet-state.ts"
import { isCritical } from "./lifecycle/pod-admission.ts"
import { isTerminalPhase } from "./status/pod-status.ts"

/** A container starts only if no instance of it is running, and only in its turn after the init containers. */
export function checkContainerStart({ metadata, spec }: Pod, runtime: RuntimePod, name: string): void {
  const about = `${metadata.name}/${name}`
  const running = runtime.containers.filter(({ state }) => state === "running").map((instance) => instance.name)
  assert(!running.includes(name), "a second instance of a container is started", about)

  // Sidecars and ephemeral containers may start at any time.
  const inits = (spec.initContainers ?? []).filter((each) => !isSidecar(each)).map((each) => each.name)
  const regular = spec.containers.map((each) => each.name)
  const isInit = inits.includes(name)
  if (!isInit && !regular.includes(name)) return
  const excluded = isInit ? [...inits, ...regular] : inits
  assert(!running.some((other) => excluded.includes(other)), "an init container runs beside another container", about)
  for (const earlier of isInit ? inits.slice(0, inits.indexOf(name)) : inits) {
    // The record of a finished init container may have been removed.
    const record = latest(runtime, earlier)
    const hasSucceeded = !record || (record.state === "exited" && record.exitCode === 0)
    assert(hasSucceeded, "a container is started before an init container has succeeded", about)
  }
}

const statusesOf = ({ initContainerStatuses = [], containerStatuses = [] }: PodStatus): readonly ContainerStatus[] => [
  ...initContainerStatuses,
  ...containerStatuses,
]

/** A terminal phase is final, and restart counts do not fall. */
export function checkStatusChange(uid: string, before: PodStatus, after: PodStatus, runtime: RuntimePod): void {
  assert(!isTerminalPhase(before.phase) || isTerminalPhase(after.phase), "a Pod leaves a terminal phase", uid)
  const statuses = statusesOf(after)
  for (const { name, restartCount, containerID } of statusesOf(before)) {
    const count = statuses.find((each) => each.name === name)?.restartCount ?? restartCount
    if (count >= restartCount) continue
    // The count is read from the newest instance, so it does fall if that one is removed, for example with crictl.
    const isRemoved = !runtime.containers.some(({ id }) => containerID?.endsWith(id))
    assert(isRemoved, "a container's restart count falls", `${uid}/${name}`)
  }
}

const requestsOf = derived((pod: Pod) => podRequests(pod))

/**
 * A newly admitted Pod fits into allocatable beside the Pods that were admitted before. Critical Pods are exempt,
 * and so are Pods that already have a sandbox or arrive before the kubelet knows its Node.
 */
export function checkAdmission(
  state: KubeletState,
  { hostName, disk }: Pick<Context, "hostName" | "disk">,
  pod: Pod,
): void {
  const { name, uid = "" } = pod.metadata
  const node = state.nodes.cache.get(hostName) as Node | undefined
  if (!node || isCritical(pod) || podIn(disk, uid).sandboxes.length > 0) return
  const allocatable = amountsOf(node.status?.allocatable)
  const pods = [...admittedPods(state), pod]
  assert(pods.length <= (allocatable["pods"] ?? 0), "the kubelet admits too many Pods", name)
  for (const resource of ["cpu", "memory", "ephemeral-storage"]) {
    if (!requestsOf(pod)[resource]) continue
    const requested = pods.reduce((sum, each) => sum + (requestsOf(each)[resource] ?? 0), 0)
    assert(requested <= (allocatable[resource] ?? 0), `the kubelet admits more ${resource} than is allocatable`, name)
  }
}
