import { groupBy } from "../../../core/base/group.ts"
import { equalJson, type JsonObject } from "../../../core/base/json.ts"
import type { Endpoints } from "../../../core/api/kinds/core/endpoints.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import { keyOf } from "../../../core/api/meta.ts"
import { collectionPath, objectPath } from "../../../core/api/path.ts"
import { involving } from "../../client/event-correlation.ts"
import {
  listNames,
  readMax,
  readOf,
  serverMessagePlaceholder,
  settled,
  sources,
  type Controller,
  type Plan,
  type ControllerEvent,
  type View,
  type Write,
} from "../runtime/contract.ts"
import {
  hasOwnEndpoints,
  headlessLabel,
  isHeadless,
  podsBehind,
  selectedPods,
  affectedServices,
} from "./service-pods.ts"
import { sizeOf, subsetsOf, truncated, type Address, type Subset } from "./subsets.ts"
import { triggerTime, triggerTimeAnnotation, type TriggerTimes } from "./trigger-time.ts"

const managedLabel = "endpoints.kubernetes.io/managed-by"
const component = "endpoint-controller"
const overCapacity = "endpoints.kubernetes.io/over-capacity"

/**
 * The endpoints controller: maintains the legacy Endpoints object of each Service. A Service is reconciled when it
 * changes, when a Pod's address, readiness, deletion or labels change, and when its Endpoints object is deleted (but
 * not when it is edited). At startup the controller also deletes Endpoints whose Service is gone.
 */
export const endpoints: Controller = {
  name: "endpoints",
  account: component,
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["services", "pods", "endpoints"],
  wakes(seen, view) {
    if (seen.source === "services") return [seen.key]
    if (seen.source === "pods") return view.now === view.beganAt ? [] : affectedServices(seen, view)
    return seen.object === undefined || view.now === view.beganAt ? [seen.key] : []
  },
  reconcile(key, view) {
    const service = view.get<Service>("services", key)
    if (!service) return deleteOrphaned(key, view)
    if (!hasOwnEndpoints(service)) return settled
    const pods = selectedPods(service, view)
    const { at, times } = triggerTime(service, pods, view.memory<TriggerTimes>(key))
    const plan = bringUpToDate(service, pods, at, view)
    return { ...plan, remember: { [key]: times } }
  },
}

/**
 * Deletes the Endpoints of a Service that no longer exists, and forgets the state behind its last-change-trigger-time
 * annotation.
 */
function deleteOrphaned(key: string, view: View): Plan {
  const present = view.get<Endpoints>("endpoints", key)
  if (!present && view.memory(key) === undefined) return settled
  const [namespace = "", name = ""] = key.split("/")
  const remove: Write = {
    method: "DELETE",
    path: objectPath(sources.endpoints, namespace, name),
    sees: { source: "endpoints", key },
  }
  return {
    type: "write",
    writes: [remove],
    because: { say: "endpoints/service-gone", about: { namespace, name }, read: present ? [readOf(present)] : [] },
    remember: { [key]: null },
  }
}

function bringUpToDate(service: Service, pods: readonly Pod[], at: string | undefined, view: View): Plan {
  const present = view.get<Endpoints>("endpoints", keyOf(service))
  const subsets = subsetsOf(service, pods)
  if (present && isCurrent(present, subsets, service)) return settled
  const cut = truncated(subsets)
  const { namespace = "", name } = service.metadata
  const { [triggerTimeAnnotation]: _at, [overCapacity]: _over, ...kept } = present?.metadata.annotations ?? {}
  const annotations = {
    ...kept,
    ...(at === undefined ? {} : { [triggerTimeAnnotation]: at }),
    ...(cut ? { [overCapacity]: "truncated" } : {}),
  }
  const labels = {
    ...service.metadata.labels,
    ...(isHeadless(service) ? { [headlessLabel]: "" } : {}),
    [managedLabel]: component,
  }
  const { subsets: _old, ...rest }: JsonObject = present ?? { apiVersion: "v1", kind: "Endpoints" }
  const metadata = { ...(present?.metadata ?? { name, namespace }), labels, annotations }
  const body = {
    ...rest,
    metadata,
    ...(subsets.length > 0 ? { subsets: cut ?? subsets } : {}),
  }
  const changed = movedPods(pods, present?.subsets ?? [], subsets, view)
  const because = {
    say: "endpoints/changed",
    about: { namespace, name, addresses: sizeOf(subsets), pods: listNames(changed) },
    read: [service, ...changed.slice(0, readMax - 1)].map(readOf),
  }
  const [method, path] = present
    ? (["PUT", objectPath(sources.endpoints, namespace, name)] as const)
    : (["POST", collectionPath(sources.endpoints, namespace)] as const)
  return {
    type: "write",
    writes: [{ method, path, body, sees: { source: "endpoints" }, refused: refusedEvent(service, present) }],
    because,
  }
}

function isCurrent({ subsets = [], metadata }: Endpoints, desired: readonly Subset[], service: Service): boolean {
  const { [headlessLabel]: _headless, [managedLabel]: manager, ...labels } = metadata.labels ?? {}
  const { [headlessLabel]: _own, ...given } = service.metadata.labels ?? {}
  if (manager !== component || !equalJson(labels, given)) return false
  return metadata.annotations?.[overCapacity] === undefined && equalJson(subsets, desired)
}

/** The Pods whose subset or readiness has changed, or all Pods if the number of subsets has changed. */
function movedPods(
  pods: readonly Pod[],
  before: readonly Subset[],
  now: readonly Subset[],
  view: View,
): readonly Pod[] {
  if (before.length !== now.length) return pods
  const moved = now.flatMap((subset, i) =>
    (["addresses", "notReadyAddresses"] as const).flatMap((list) =>
      symmetricDifference(before[i]?.[list] ?? [], subset[list] ?? []),
    ),
  )
  return podsBehind(moved, view)
}

/** The addresses of Pods that are in only one of the two lists. Successive lists usually differ in one short range. */
function symmetricDifference(before: readonly Address[], now: readonly Address[]): readonly Address[] {
  const shorter = Math.min(before.length, now.length)
  let [head, tail] = [0, 0]
  while (head < shorter && Object.is(before[head], now[head])) head++
  while (head + tail < shorter && Object.is(before.at(-1 - tail), now.at(-1 - tail))) tail++
  const differing = [before, now].flatMap((list) => list.slice(head, list.length - tail))
  return [...groupBy(differing, ({ targetRef }) => targetRef?.uid ?? "").values()]
    .filter((each) => each.length === 1)
    .flat()
}

function refusedEvent(service: Service, present: Endpoints | undefined): ControllerEvent {
  const { namespace = "", name } = service.metadata
  const involved = involving({ apiVersion: "v1", kind: "Endpoints" }, present?.metadata ?? { namespace, name })
  const [reason, message] = present
    ? ["FailedToUpdateEndpoint", `Failed to update endpoint ${namespace}/${name}: ${serverMessagePlaceholder}`]
    : [
        "FailedToCreateEndpoint",
        `Failed to create endpoint for service ${namespace}/${name}: ${serverMessagePlaceholder}`,
      ]
  return { component, draft: { involved, type: "Warning", reason, message } }
}
