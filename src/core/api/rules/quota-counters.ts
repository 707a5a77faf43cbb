import type { IPersistentVolumeClaim } from "kubernetes-models/v1"
import { compareQuantity, parseQuantity, quantityOf, roundQuantity, type Quantity } from "../../base/quantity.ts"
import { storageClassOf } from "../kinds/core/volume-columns.ts"
import type { Service } from "../kinds/core/service/service.ts"
import type { Served } from "../meta.ts"
import { selects, type Counter } from "./quota-counter.ts"
import { podCounter } from "./quota-pods.ts"

const one = quantityOf(1)

const serviceCounter: Counter = {
  counts: (name) => ["count/services", "services", "services.nodeports", "services.loadbalancers"].includes(name),
  usage(object) {
    const { type, ports = [], allocateLoadBalancerNodePorts } = (object as Service).spec ?? {}
    const isBalanced = type === "LoadBalancer"
    // With `allocateLoadBalancerNodePorts: false`, only the node ports that the Service specifies itself are counted.
    const nodePorts =
      isBalanced && allocateLoadBalancerNodePorts === false ? ports.filter(({ nodePort }) => nodePort) : ports
    return {
      "count/services": one,
      services: one,
      "services.loadbalancers": quantityOf(isBalanced ? 1 : 0),
      "services.nodeports": quantityOf(isBalanced || type === "NodePort" ? nodePorts.length : 0),
    }
  },
  growsBy: [""],
}

type Claim = Served<IPersistentVolumeClaim>

const ofClaims = ["persistentvolumeclaims", "requests.storage"]
const ofClass = ".storageclass.storage.k8s.io/"

const claimCounter: Counter = {
  counts: (name) =>
    name === "count/persistentvolumeclaims" || ofClaims.some((each) => name === each || name.endsWith(ofClass + each)),
  usage(object) {
    const claim = object as Claim
    const storage = storageOf(claim)
    const own = { persistentvolumeclaims: one, ...(storage ? { "requests.storage": roundQuantity(storage, 0) } : {}) }
    const storageClass = storageClassOf(claim)
    const classed = storageClass
      ? Object.entries(own).map(([name, amount]) => [storageClass + ofClass + name, amount] as const)
      : []
    return { "count/persistentvolumeclaims": one, ...own, ...Object.fromEntries(classed) }
  },
  isIn(scope, object) {
    const { spec, status } = object as Claim
    const classes = [
      spec?.volumeAttributesClassName,
      status?.currentVolumeAttributesClassName,
      status?.modifyVolumeStatus?.targetVolumeAttributesClassName,
    ]
    return (
      scope.scopeName === "VolumeAttributesClass" &&
      selects(
        scope,
        classes.flatMap((name) => name || []),
      )
    )
  },
  growsBy: [""],
}

/** The requested storage, or the allocated storage if that is larger. */
function storageOf({ spec, status }: Claim): Quantity | undefined {
  const requested = parseQuantity(spec?.resources?.requests?.["storage"] ?? "")
  const allocated = parseQuantity(status?.allocatedResources?.["storage"] ?? "")
  return requested && allocated && compareQuantity(allocated, requested) > 0 ? allocated : requested
}

/**
 * Resources whose count a quota can also limit by their bare name ("secrets" as well as "count/secrets"), because they
 * predate the `count/` syntax.
 */
const countedBare = ["configmaps", "secrets", "replicationcontrollers", "resourcequotas"]

const plainCounter = (resource: string): Counter => ({
  counts: (name) => name === `count/${resource}` || (name === resource && countedBare.includes(resource)),
  usage: () => ({ [`count/${resource}`]: one, ...(countedBare.includes(resource) ? { [resource]: one } : {}) }),
  growsBy: [],
})

/**
 * Resources for which a quota can limit only the number of objects. Upstream can count every resource, but Orrery
 * counts only those that a controller already watches.
 */
const plain = [
  ...countedBare,
  "serviceaccounts",
  "endpoints",
  "endpointslices.discovery.k8s.io",
  "poddisruptionbudgets.policy",
  "jobs.batch",
  "cronjobs.batch",
  ...["replicasets", "deployments", "daemonsets", "statefulsets", "controllerrevisions"].map((name) => `${name}.apps`),
]

/** The quota counter of each resource, by names such as "pods" and "deployments.apps". */
export const quotaCounters: ReadonlyMap<string, Counter> = new Map<string, Counter>([
  ["pods", podCounter],
  ["services", serviceCounter],
  ["persistentvolumeclaims", claimCounter],
  ...plain.map((resource) => [resource, plainCounter(resource)] as const),
])

export const counterOf = (group: string, plural: string): Counter | undefined =>
  quotaCounters.get(group ? `${plural}.${group}` : plural)

/** Whether usage of this quota resource is tracked. */
export const isCounted = (name: string): boolean => [...quotaCounters.values()].some((counter) => counter.counts(name))
