// Finds the Services that no request can reach, because they are neither exposed nor called. Their Pods can fail
// without the users noticing, usually because the address is built into the image of a stand-in.
import type { IService } from "kubernetes-models/v1"
import { isStorePort } from "../../../core/api/calls/protocols.ts"
import { callsVariable } from "../../../core/api/calls/stated-calls.ts"
import { standInsOf } from "../../../core/api/images/assumptions.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject, Served } from "../../../core/api/meta.ts"
import { fromMap, matches } from "../../../core/api/selectors.ts"
import { systemNamespaces } from "../../../core/base/addons.ts"
import { listAt, textAt, valueAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { quoted } from "../../../machine/shell/quote.ts"
import { callsOfPod } from "../../../teaching/diagnosis/facts/calls.ts"
import type { ClusterSnapshot } from "../../../teaching/diagnosis/facts/snapshot.ts"
import { rulesOf } from "../../../teaching/path/service/routes.ts"
import type { Target } from "../../../world/traffic/flows.ts"
import type { CallNote } from "../../protocol/call-note.ts"
import { httpRoute } from "../graph/kinds/gateway.ts"
import { pluralOf, podKey, type ObjectIndex } from "../graph/object-index.ts"

type Service = Served<IService>

interface Workload {
  readonly object: ApiObject
  /** Its template as a Pod, so that a workload keeps its calls while it has no Pods. */
  readonly pod: Pod
  /** One of its Pods with a stand-in, which may have started with other addresses. */
  readonly running: Pod | undefined
  readonly services: readonly Service[]
}

const namedMax = 3

const addonNamespaces = new Set([...systemNamespaces, "gateway-system", "ingress-nginx", "kubernetes-dashboard"])

export const isUsersObject = (object: JsonObject): boolean =>
  !addonNamespaces.has(textAt(object, "metadata", "namespace"))

const keyOf = ({ namespace, name }: { readonly namespace?: string; readonly name: string }): string =>
  `services/${namespace}/${name}`

const objectsOf = (index: ObjectIndex, ...plurals: readonly string[]): readonly ApiObject[] =>
  [...index.all].flatMap(([key, object]) => (plurals.includes(pluralOf(key)) ? [object] : []))

const workloadPlurals = [
  "deployments",
  "statefulsets",
  "daemonsets",
  "replicasets",
  "replicationcontrollers",
  "cronjobs",
  "jobs",
  "pods",
]

/** The user's workloads, by name. One that another of them owns, such as a ReplicaSet, is part of its owner. */
function workloadsIn(index: ObjectIndex, services: readonly Service[]): readonly Workload[] {
  const isWorkload = (key = ""): boolean => workloadPlurals.includes(pluralOf(key))
  const topOf = (pod: Pod): ApiObject | undefined =>
    index.all.get(index.ancestry(podKey(pod)).findLast(isWorkload) ?? "")
  // Only a Pod's status says for certain which containers are stand-ins.
  const running = new Map(index.pods.filter((pod) => standInsOf(pod).length > 0).map((pod) => [topOf(pod), pod]))
  return objectsOf(index, ...workloadPlurals)
    .filter((object) => isUsersObject(object) && !isWorkload(index.ownerKey(object)))
    .toSorted((a, b) => Number(a.metadata.name > b.metadata.name) - Number(a.metadata.name < b.metadata.name))
    .map((object) => {
      const { name, namespace } = object.metadata
      const holder = valueAt(object, ["spec", "jobTemplate"]) ?? object
      const template = (valueAt(holder, ["spec", "template"]) ?? object) as Pod
      const metadata = { ...template.metadata, name, namespace }
      const selects = ({ metadata: own, spec }: Service): boolean => {
        const selector = own.namespace === namespace ? fromMap(spec?.selector ?? {}) : []
        return selector.length > 0 && matches(selector, metadata.labels)
      }
      const pod = { ...template, metadata, status: running.get(object)?.status ?? {} } as Pod
      return { object, pod, running: running.get(object), services: services.filter(selects) }
    })
}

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
  const isExposed = ({ spec }: Service): boolean =>
    spec?.type === "LoadBalancer" || spec?.type === "NodePort" || Boolean(spec?.externalIPs?.length)
  const direct = services.filter((each) => isExposed(each) || targets.some((target) => isTargetOf(target, each)))
  const routed = objectsOf(index, "ingresses", httpRoute.plural).flatMap((route) => rulesOf(route))
  const webhooks = objectsOf(index, "validatingwebhookconfigurations", "mutatingwebhookconfigurations")
    .flatMap((configuration) => listAt(configuration, "webhooks"))
    .map((webhook) => ({
      namespace: textAt(webhook, "clientConfig", "service", "namespace"),
      name: textAt(webhook, "clientConfig", "service", "name"),
    }))
  return new Set(
    [...direct.map(({ metadata }) => metadata), ...routed.map(({ service }) => service), ...webhooks].map(keyOf),
  )
}

/** Undefined if every workload with a Service is exposed or called. `targets` are those of the users' traffic. */
export function uncalledNote(
  index: ObjectIndex,
  cluster: ClusterSnapshot,
  targets: readonly Target[],
): CallNote | undefined {
  const services: readonly Service[] = objectsOf(index, "services").filter(isUsersObject)
  const workloads = workloadsIn(index, services)
  const entrances = entrancesIn(index, services, targets)
  const called = new Set(
    workloads
      .flatMap(({ pod, running }) => [pod, ...(running ? [running] : [])].flatMap((each) => callsOfPod(each, cluster)))
      .flatMap(({ kind, service }) => (service && kind !== "unused" && kind !== "outside" ? keyOf(service) : [])),
  )
  const hasServiceIn =
    (keys: ReadonlySet<string>) =>
    (workload: Workload): boolean =>
      workload.services.some(({ metadata }) => keys.has(keyOf(metadata)))
  const [exposed, inner] = [workloads.filter(hasServiceIn(entrances)), workloads.filter(hasServiceIn(called))]
  const reached = new Set([...exposed, ...inner])
  const firstServices = new Set(workloads.flatMap((each) => (reached.has(each) ? [] : each.services.slice(0, 1))))
  // A web service is nearer to the users than a store, so its call is the one to add first.
  const uncalled = [...firstServices].toSorted((a, b) => Number(isStore(a)) - Number(isStore(b)))
  const [callee] = uncalled
  if (!callee) return undefined
  const likelyCallers = isStore(callee) ? [...inner, ...exposed] : [...exposed, ...inner]
  const command = likelyCallers.map((caller) => commandToCall(caller, callee)).find(Boolean)
  const named = uncalled.slice(0, uncalled.length > namedMax ? namedMax - 1 : namedMax)
  return {
    type: "uncalled",
    services: named.map(({ metadata }) => metadata.name),
    more: uncalled.length - named.length,
    ...(command && { command }),
  }
}

const portOf = ({ spec }: Service): number => spec?.ports?.[0]?.port ?? 80

const isStore = (service: Service): boolean => isStorePort(portOf(service))

/** Undefined unless the workload has a stand-in, whose variables kubectl can set. */
function commandToCall({ object, pod }: Workload, callee: Service): string | undefined {
  const { containers } = pod.spec
  const container = containers.find(({ name }) => standInsOf(pod).some((standIn) => standIn.container === name))
  if (!container || object.kind === "Pod" || object.kind === "Job") return undefined
  const { name, namespace } = callee.metadata
  const own = object.metadata.namespace ?? "default"
  const address = `${namespace === own ? name : `${name}.${namespace}`}:${portOf(callee)}`
  // The command replaces the variable, so it must repeat the calls that are already there.
  const earlier = container.env?.find((variable) => variable.name === callsVariable)?.value
  return quoted([
    "kubectl",
    "set",
    "env",
    `${object.kind.toLowerCase()}/${object.metadata.name}`,
    ...(own === "default" ? [] : ["-n", own]),
    ...(containers.length > 1 ? ["-c", container.name] : []),
    `${callsVariable}=${earlier ? `${earlier},` : ""}${address}`,
  ])
}
