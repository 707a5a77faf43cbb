// Keeps a fault on the containers of its target Pods, while they restart and are replaced.
import { parseInstant } from "../../core/base/instant.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import { equalJson, type JsonObject } from "../../core/base/json.ts"
import type { HostId } from "../../core/sim/types.ts"
import type { ContainerFault, FaultInput, Process, TargetedContainer } from "./faults/fault.ts"
import { containersOf } from "./faults/pods.ts"
import { sendInput, type RunContext } from "./run-context.ts"
import type { StepState } from "./run-state.ts"
import type { FaultAction } from "./script/actions.ts"
import { hostOf, nameOf, runsImage } from "./targets.ts"

/** A fault remembers its current containers, and at most this many earlier ones. */
const rememberedMax = 500

interface Injection {
  readonly id: string
  readonly action: FaultAction
  readonly fault: ContainerFault
}

type HitContainers = Pick<StepState, "affected" | "announced" | "withdrawn">

/** Hits the containers that are new since the last call. Returns undefined if nothing has changed. */
export function injectIntoContainers(
  ctx: RunContext,
  injection: Injection,
  before: HitContainers,
  pods: readonly JsonObject[],
): HitContainers | undefined {
  const { fault, action } = injection
  const current = new Set(pods.flatMap((pod) => running(ctx, injection, pod)))
  const known = new Set(before.affected)
  const fresh = [...current].filter((key) => !known.has(key))
  for (const key of fresh) sendInput(ctx, fault.inject(processOf(key), action.settings))

  const earlier = before.announced ?? []
  const announced = fault.announce ? pods.flatMap((pod) => targetedContainers(ctx, injection, pod)) : []
  const updates = equalJson(earlier, announced) ? [] : announcements(injection, earlier, announced)
  for (const input of updates) sendInput(ctx, input)
  if (fresh.length === 0 && updates.length === 0) return undefined

  const hit = [...before.affected, ...fresh]
  const affected = hit.filter((key, i) => current.has(key) || i >= hit.length - rememberedMax)
  const announcedKeys = new Set(announced.map(keyOf))
  const withdrawn = [...(before.withdrawn ?? []), ...earlier].filter((each) => !announcedKeys.has(keyOf(each)))
  return { affected, announced, withdrawn: withdrawn.slice(-rememberedMax) }
}

/** The inputs that undo {@link injectIntoContainers}. */
export function releaseContainers(
  injection: Injection,
  { affected, announced = [], withdrawn = [] }: HitContainers,
): readonly FaultInput[] {
  const { fault, action } = injection
  const processes = [...affected.map(processOf), ...withdrawn, ...announced]
  return [
    ...announcements(injection, announced, []),
    ...processes.flatMap((process) => fault.release?.(process, action.settings) ?? []),
  ]
}

/** Gives each machine its new list, which is empty if the machine has no targeted container left. */
function announcements(
  { id, fault }: Injection,
  before: readonly TargetedContainer[],
  after: readonly TargetedContainer[],
): readonly FaultInput[] {
  const hosts = new Set([...before, ...after].map(({ host }) => host))
  return [...hosts].flatMap((host) => {
    const containers = after.filter((container) => container.host === host)
    return fault.announce?.(host, id, containers) ?? []
  })
}

const processName = (pod: JsonObject, container: JsonObject): string => `${nameOf(pod)}/${textAt(container, "name")}`

function targetedContainers(
  ctx: RunContext,
  { fault, action }: Injection,
  pod: JsonObject,
): readonly TargetedContainer[] {
  const host = hostOf(ctx, pod)
  if (host === undefined) return []
  const namespace = textAt(pod, "metadata", "namespace")
  return containersOf(pod)
    .filter((container) => runsImage(container, action.target) && (fault.selects?.(container, action.settings) ?? true))
    .map((container) => ({ host, namespace, name: processName(pod, container), image: textAt(container, "image") }))
}

/** The keys of a Pod's targeted containers that have run for long enough. A restarted container has a new key. */
function running(ctx: RunContext, injection: Injection, pod: JsonObject): readonly string[] {
  const now = ctx.reader.epochMicros + ctx.context.now
  const targeted = targetedContainers(ctx, injection, pod)
  return listAt(pod, "status", "containerStatuses").flatMap((status) => {
    const since = parseInstant(textAt(status, "state", "running", "startedAt"))
    const isDue = since !== undefined && now >= since + injection.fault.afterMicros
    const container = targeted.find(({ name }) => name === processName(pod, status))
    return isDue && container ? [`${keyOf(container)} ${textAt(status, "containerID")}`] : []
  })
}

const keyOf = ({ host, namespace, name }: Process): string => `${host} ${namespace} ${name}`

function processOf(key: string): Process {
  const [host = "", namespace = "", name = ""] = key.split(" ")
  return { host: Number(host) as HostId, namespace, name }
}
