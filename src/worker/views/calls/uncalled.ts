// Finds the Services that no request can reach, because they are neither exposed nor called. Their Pods can fail
// without the users noticing, usually because the address is built into the image of a stand-in.
import { isStorePort } from "../../../core/api/calls/protocols.ts"
import { systemNamespaces } from "../../../core/base/addons.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { callsOfPod } from "../../../teaching/diagnosis/facts/calls.ts"
import type { ClusterSnapshot } from "../../../teaching/diagnosis/facts/snapshot.ts"
import { rulesOf } from "../../../teaching/path/service/routes.ts"
import type { Target } from "../../../world/traffic/flows.ts"
import type { CallNote } from "../../protocol/call-note.ts"
import { httpRoute } from "../graph/kinds/gateway.ts"
import type { ObjectIndex } from "../graph/object-index.ts"
import { isExposed, objectsOf, serviceKeyOf, workloadsIn, type Service, type Workload } from "./workloads.ts"

const namedMax = 3

const addonNamespaces = new Set([...systemNamespaces, "gateway-system", "ingress-nginx", "kubernetes-dashboard"])

export const isUsersObject = (object: JsonObject): boolean =>
  !addonNamespaces.has(textAt(object, "metadata", "namespace"))

function isTargetOf(target: Target, { metadata, spec }: Service): boolean {
  if (target.type === "address") return target.address === spec?.clusterIP
  return target.type === "name" && `.${target.name}`.includes(`.${metadata.name}.${metadata.namespace}.svc.`)
}

/** The keys of the Services that get requests from outside the user's workloads. */
function entrancesIn(
  index: ObjectIndex,
  services: readonly Service[],
  targets: readonly Target[],
): ReadonlySet<string> {
  const direct = services.filter((each) => isExposed(each) || targets.some((target) => isTargetOf(target, each)))
  const routed = objectsOf(index, "ingresses", httpRoute.plural).flatMap((route) => rulesOf(route))
  const webhooks = objectsOf(index, "validatingwebhookconfigurations", "mutatingwebhookconfigurations")
    .flatMap((configuration) => listAt(configuration, "webhooks"))
    .map((webhook) => ({
      namespace: textAt(webhook, "clientConfig", "service", "namespace"),
      name: textAt(webhook, "clientConfig", "service", "name"),
    }))
  return new Set(
    [...direct.map(({ metadata }) => metadata), ...routed.map(({ service }) => service), ...webhooks].map(serviceKeyOf),
  )
}

/** Undefined if every workload with a Service is exposed or called. `targets` are those of the users' traffic. */
export function uncalledNote(
  index: ObjectIndex,
  cluster: ClusterSnapshot,
  targets: readonly Target[],
): CallNote | undefined {
  const services: readonly Service[] = objectsOf(index, "services").filter(isUsersObject)
  const workloads = workloadsIn(index, isUsersObject)
  const entrances = entrancesIn(index, services, targets)
  const called = new Set(
    workloads
      .flatMap(({ template, standIn }) =>
        [template, ...(standIn ? [standIn] : [])].flatMap((each) => callsOfPod(each, cluster)),
      )
      .flatMap(({ kind, service }) =>
        service && kind !== "unused" && kind !== "outside" ? serviceKeyOf(service) : [],
      ),
  )
  const hasServiceIn =
    (keys: ReadonlySet<string>) =>
    (workload: Workload): boolean =>
      workload.services.some(({ metadata }) => keys.has(serviceKeyOf(metadata)))
  const [exposed, inner] = [workloads.filter(hasServiceIn(entrances)), workloads.filter(hasServiceIn(called))]
  const reached = new Set([...exposed, ...inner])
  const firstServices = new Set(workloads.flatMap((each) => (reached.has(each) ? [] : each.services.slice(0, 1))))
  // A web service is nearer to the users than a store, so its call is the one to add first.
  const uncalled = [...firstServices].toSorted((a, b) => Number(isStore(a)) - Number(isStore(b)))
  if (uncalled.length === 0) return undefined
  const named = uncalled.slice(0, uncalled.length > namedMax ? namedMax - 1 : namedMax)
  return {
    type: "uncalled",
    services: named.map(({ metadata }) => metadata.name),
    more: uncalled.length - named.length,
  }
}

const portOf = ({ spec }: Service): number => spec?.ports?.[0]?.port ?? 80

const isStore = (service: Service): boolean => isStorePort(portOf(service))
