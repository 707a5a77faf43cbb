import { isSidecar, type Container, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Kill, ContainerFacts, PodActions } from "./pod-plan.ts"
import { restartsAfter } from "./restart-policy.ts"
import { latest, type RuntimeContainer, type RuntimePod } from "../../../machine/containers/runtime/records.ts"

interface InitScan {
  readonly pod: Pod
  readonly facts: ContainerFacts
  readonly actions: PodActions
  readonly inits: readonly Container[]
  /** Whether a container that comes after the one being examined, in startup order, has already started. */
  laterStarted: boolean
  hasInitialized: boolean
  /** Whether initialization has failed permanently: an init container failed and will not be restarted. */
  failed: boolean
}

/**
 * Adds the actions for init containers and sidecars. Each starts once the previous one has succeeded (or, for a
 * sidecar, started), and sidecars that exited are restarted. Returns whether the Pod is initialized. Iterates from last
 * to first, because finished init containers may have been removed. Upstream: computeInitContainerActions of
 * kuberuntime.
 */
export function initActions(pod: Pod, runtime: RuntimePod, facts: ContainerFacts, actions: PodActions): boolean {
  const inits = pod.spec.initContainers ?? []
  if (inits.length === 0) return true
  const hasInitialized = pod.spec.containers.some(({ name }) =>
    ["created", "running"].includes(latest(runtime, name)?.state ?? ""),
  )
  const scan: InitScan = { pod, facts, actions, inits, laterStarted: hasInitialized, hasInitialized, failed: false }
  for (let i = inits.length - 1; i >= 0 && !scan.failed; i--) {
    const container = inits[i] as Container
    const record = latest(runtime, container.name)
    if (!record) {
      if (scan.laterStarted && isSidecar(container)) actions.initToStart.push(i)
    } else if (!scan.laterStarted || isSidecar(container)) {
      if (isSidecar(container)) sidecar(scan, container, record, i)
      else initContainer(scan, container, record, i)
      scan.laterStarted = true
    }
  }
  if (scan.failed) {
    actions.killPod = true
    actions.initToStart = []
    return false
  }
  if (!scan.laterStarted) actions.initToStart.push(0)
  actions.initToStart.reverse()
  return scan.hasInitialized
}

function initContainer(scan: InitScan, container: Container, record: RuntimeContainer, index: number): void {
  const { pod, actions } = scan
  if (record.state === "running") return
  if (record.state === "created") return void actions.initToStart.push(index)
  if (record.state === "exited" && record.exitCode === 0) return startNext(scan, index)
  if (!restartsAfter(container, pod.spec, record.exitCode || 1)) {
    scan.failed = true
    return
  }
  if (record.state === "unknown") actions.toKill.push(unknown(container, record))
  actions.initToStart.push(index)
}

function sidecar(scan: InitScan, container: Container, record: RuntimeContainer, index: number): void {
  const { facts, actions } = scan
  const restart = (kill?: Kill): void => {
    if (kill) actions.toKill.push(kill)
    actions.initToStart.push(index)
  }
  if (record.state === "unknown") return restart(unknown(container, record))
  if (record.state !== "running") return restart()
  const failed = (probe: "startup" | "liveness"): Kill => ({
    id: record.id,
    container,
    message: `Init container ${container.name} failed ${probe} probe`,
    reason: probe === "startup" ? "StartupProbe" : "LivenessProbe",
  })
  if (container.startupProbe) {
    const startup = facts.startup(record.id)
    if (startup === "failure") restart(failed("startup"))
    if (startup !== "success") return
  }
  startNext(scan, index)
  if (facts.changed(container, record))
    restart({ id: record.id, container, message: `Init container ${container.name} definition changed`, reason: "" })
  else if (container.livenessProbe && facts.liveness(record.id) === "failure") restart(failed("liveness"))
}

/**
 * Called when the init container at `index` has succeeded (or, for a sidecar, started). Plans the start of the next one
 * unless it has already started. After the last one, marks the Pod as initialized.
 */
function startNext(scan: InitScan, index: number): void {
  if (index === scan.inits.length - 1) scan.hasInitialized = true
  else if (!scan.laterStarted) scan.actions.initToStart.push(index + 1)
}

const unknown = (container: Container, { id }: RuntimeContainer): Kill => ({
  id,
  container,
  message: 'Init container is in "unknown" state, try killing it before restart',
  reason: "Unknown",
})

/**
 * Leaves out the containers of earlier sandboxes, so that every init container runs again in a new one, as after a reboot.
 * Upstream removes the old init containers instead (purgeInitContainers).
 */
export function inCurrentSandbox({ sandboxes, containers }: RuntimePod): RuntimePod {
  const since = sandboxes[0]?.createdAt ?? 0
  return { sandboxes, containers: containers.filter(({ createdAt }) => createdAt >= since) }
}
