// The events that the journal notes, each with the setting that timed it.
import type { Node } from "../../../core/api/kinds/core/node.ts"
import { isReady, type ContainerStatus, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { conditionOf, numberAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { micros, seconds, type Micros } from "../../../core/base/time.ts"
import type { KernelApi } from "../../../core/sim/kernel-api.ts"
import type { Evidence } from "../../../core/sim/types.ts"
import { noExecuteTaints, tolerationSeconds } from "../../../kubernetes/controllers/taint-eviction.ts"
import { everyContainer } from "../../../kubernetes/kubelet/kuberuntime/restart-policy.ts"
import { objectAt } from "../observe.ts"
import type { MarkEntry, StatusEntry, Wait } from "./journal.ts"

export type NewMark = Pick<MarkEntry, "key" | "mark" | "container" | "detail" | "failures" | "wait">

const secondsAgo = ({ now }: KernelApi, count: number): Micros => micros(now - seconds(count))

const statusesOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status.initContainerStatuses ?? []),
  ...(status.containerStatuses ?? []),
]

const ifSeveral = (pod: Pod | undefined, container: string): string | undefined =>
  pod && everyContainer(pod.spec).length > 1 ? container : undefined

const lastExit = (status: ContainerStatus | undefined): JsonObject | undefined =>
  status?.state?.terminated ?? status?.lastState?.terminated

export function* marksOfPodChange(kernel: KernelApi, key: string, before: Pod, pod: Pod): Generator<NewMark> {
  for (const status of statusesOf(pod)) {
    const earlier = statusesOf(before).find(({ name }) => name === status.name)
    const container = ifSeveral(pod, status.name)
    const exit = lastExit(status)
    const isNewExit = textAt(exit, "containerID") !== textAt(lastExit(earlier), "containerID")
    if (isNewExit && textAt(exit, "reason") === "OOMKilled") yield { key, mark: "outOfMemory", container, detail: "" }
    if ((status.restartCount ?? 0) > (earlier?.restartCount ?? 0)) yield { key, mark: "restart", container, detail: "" }
  }
  const disruption = disruptionOf(pod)
  if (!disruption || disruptionOf(before)) return
  const reason = textAt(disruption, "reason")
  yield {
    key,
    mark: reason === "PreemptionByScheduler" ? "preemption" : "eviction",
    detail: textAt(disruption, "message"),
    wait: reason === "DeletionByTaintManager" ? tolerationWait(kernel, pod) : undefined,
  }
}

function disruptionOf(pod: Pod): JsonObject | undefined {
  const condition = conditionOf(pod, "DisruptionTarget")
  return textAt(condition, "status") === "True" ? condition : undefined
}

function tolerationWait(kernel: KernelApi, { spec }: Pod): Wait | undefined {
  const node = objectAt(kernel, `nodes/${spec.nodeName}`) as Node | undefined
  const tolerated = tolerationSeconds(noExecuteTaints(node), spec.tolerations ?? [])
  if (!tolerated) return undefined
  return { type: "toleration", since: secondsAgo(kernel, tolerated), setting: `tolerationSeconds: ${tolerated}` }
}

export function markOfDecision(kernel: KernelApi, { say, about }: Evidence): NewMark | undefined {
  if (say === "kubelet/probe-failed") return markOfProbe(kernel, about)
  if (say !== "node-lifecycle/silent") return undefined
  const grace = numberAt(about, "seconds")
  const setting = `--node-monitor-grace-period=${grace}s`
  const wait: Wait = { type: "heartbeat", since: secondsAgo(kernel, grace), setting }
  return { key: `nodes/${textAt(about, "name")}`, mark: "heartbeat", detail: "", wait }
}

/** Failures after the threshold change nothing, and would crowd out other entries. */
function markOfProbe(kernel: KernelApi, about: JsonObject | undefined): NewMark | undefined {
  const [count, threshold] = [numberAt(about, "times"), numberAt(about, "threshold")]
  if (count > threshold) return undefined
  const key = `pods/${textAt(about, "namespace")}/${textAt(about, "name")}`
  const kind = textAt(about, "probe") as "readiness" | "liveness" | "startup"
  const pod = objectAt(kernel, key) as Pod | undefined
  const mark: NewMark = {
    key,
    mark: kind,
    container: ifSeveral(pod, textAt(about, "container")),
    detail: textAt(about, "message").slice(0, 200),
    failures: [count, threshold],
  }
  const probe = pod && everyContainer(pod.spec).find(({ name }) => name === about?.["container"])?.[`${kind}Probe`]
  if (!probe || count < threshold || (kind === "readiness" && !isReady(pod))) return mark
  const { periodSeconds = 10, timeoutSeconds = 1 } = probe
  const since = secondsAgo(kernel, Math.max(periodSeconds, timeoutSeconds) * threshold + timeoutSeconds)
  return {
    ...mark,
    wait: { type: "probe", since, setting: `periodSeconds: ${periodSeconds}, failureThreshold: ${threshold}` },
  }
}

/** The entry is the Pod's current status, and `ids` are those of the containers. */
export function markOfSignal(
  kernel: KernelApi,
  { key, status, at: since }: StatusEntry,
  ids: readonly string[],
  isKill: boolean,
): NewMark {
  const pod = objectAt(kernel, key) as Pod | undefined
  const names = (pod ? statusesOf(pod) : [])
    .filter(({ containerID }) => ids.some((id) => containerID?.endsWith(id)))
    .map(({ name }) => name)
  const mark: NewMark = {
    key,
    mark: isKill ? "sigkill" : "sigterm",
    container: ifSeveral(pod, names.join(", ")),
    detail: "",
  }
  if (!pod || status?.look !== "terminating") return mark
  const grace = pod.metadata.deletionGracePeriodSeconds
  const field = grace === pod.spec.terminationGracePeriodSeconds ? "terminationGracePeriodSeconds: " : "--grace-period="
  // A signal that comes much later has waited for something else, such as a kubelet that was down.
  if (since < secondsAgo(kernel, (grace ?? 0) + 3)) return mark
  if (isKill) return { ...mark, wait: { type: "gracePeriod", since, setting: `${field}${grace}` } }
  // A sidecar also waits for the other containers, so its hook alone does not explain the delay.
  const hasHook = pod.spec.containers.some(({ name, lifecycle }) => names.includes(name) && lifecycle?.preStop)
  return hasHook ? { ...mark, wait: { type: "preStop", since, setting: "preStop" } } : mark
}
