import type { Node } from "../../core/api/kinds/core/node.ts"
import { isReady, type Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { Service } from "../../core/api/kinds/core/service/service.ts"
import type { EndpointSlice } from "../../core/api/kinds/discovery/endpoint-slice.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import type { VolumeAttachment } from "../../core/api/rules/csi.ts"
import { parseInstant } from "../../core/base/instant.ts"
import { seconds } from "../../core/base/time.ts"
import { epochMicros } from "../cluster/epoch.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { cloudProblems } from "./cloud-convergence.ts"
import { ClusterObjects, describe, hasCondition, isTerminal } from "./cluster-objects.ts"
import { workloads } from "./workloads/index.ts"

type Lease = ApiObject & { readonly spec?: { readonly renewTime?: string } }
type Claim = ApiObject & { readonly spec?: { readonly volumeName?: string } }

const leaderLeases = ["kube-controller-manager", "kube-scheduler"]
const leaseAgeMax = seconds(15)

/** How a cluster differs from its desired state, one sentence each. Empty once it has converged. */
export function convergenceProblems(kernel: Kernel): readonly string[] {
  const objects = new ClusterObjects(kernel)
  if (objects.all.length === 0) return ["no etcd member is running"]
  const pods = objects.ofKind<Pod>("Pod")
  return [
    ...objects.ofKind<Node>("Node").flatMap(nodeProblems),
    ...staleLeases(objects, epochMicros + kernel.now),
    ...cloudProblems(kernel),
    ...garbageProblems(objects.all),
    // Every check runs for every seed, because add-ons are workloads too.
    ...workloads.flatMap((workload) => workload.problems?.(objects) ?? []),
    ...pods.flatMap(podProblems),
    ...addressConflicts(pods),
    ...unusedAttachments(objects),
    ...objects.ofKind<Service>("Service").flatMap((service) => serviceProblems(service, objects)),
  ]
}

function nodeProblems(node: Node): readonly string[] {
  const taints = (node.spec?.taints ?? []).filter(({ key }) => key.startsWith("node.kubernetes.io/"))
  return [
    ...(hasCondition(node, "Ready") ? [] : [`${describe(node)} is not Ready`]),
    ...taints.map(({ key }) => `${describe(node)} has the taint ${key}`),
  ]
}

/** While the control plane is down, etcd keeps the last statuses, which may all look healthy. Only the Leases show it. */
function staleLeases(objects: ClusterObjects, nowMicros: number): readonly string[] {
  return objects
    .ofKind<Lease>("Lease")
    .filter(({ metadata }) => metadata.namespace === "kube-node-lease" || leaderLeases.includes(metadata.name))
    .filter(({ spec }) => nowMicros - (parseInstant(spec?.renewTime ?? "") ?? 0) > leaseAgeMax)
    .map((lease) => `${describe(lease)} is not being renewed`)
}

function garbageProblems(all: readonly ApiObject[]): readonly string[] {
  const uids = new Set(all.map(({ metadata }) => metadata.uid))
  return all.flatMap((object) => [
    ...(object.metadata.deletionTimestamp === undefined ? [] : [`${describe(object)} is still terminating`]),
    ...(object.metadata.ownerReferences ?? [])
      .filter(({ uid }) => !uids.has(uid))
      .map(({ kind, name }) => `${describe(object)} outlived its ${kind} ${name}`),
  ])
}

function podProblems(pod: Pod): readonly string[] {
  // An orphaned Pod may have a broken image, and no controller replaces it.
  const isOrphan = (pod.metadata.ownerReferences ?? []).length === 0
  if (isOrphan || isTerminal(pod) || isReady(pod)) return []
  return [`${describe(pod)} on ${pod.spec.nodeName ?? "no node"} is not Ready (${pod.status.phase})`]
}

function addressConflicts(pods: readonly Pod[]): readonly string[] {
  const podsByAddress = new Map<string, Pod>()
  return pods.flatMap((pod) => {
    const address = pod.status.podIP
    if (address === undefined || pod.spec.hostNetwork || isTerminal(pod)) return []
    const other = podsByAddress.get(address)
    podsByAddress.set(address, pod)
    return other ? [`${describe(pod)} and ${describe(other)} have the same address ${address}`] : []
  })
}

/** A disk that its node never unmounted is detached by force, after six minutes. */
function unusedAttachments(objects: ClusterObjects): readonly string[] {
  const claims = objects.ofKind<Claim>("PersistentVolumeClaim")
  const isUsed = ({ spec: { nodeName, source } }: VolumeAttachment): boolean => {
    const claim = claims.find(({ spec }) => spec?.volumeName === source.persistentVolumeName)
    const pods = claim
      ? objects.podsMatching(claim).filter((pod) => pod.spec.nodeName === nodeName && !isTerminal(pod))
      : []
    return pods.some(({ spec }) =>
      spec.volumes?.some((each) => each.persistentVolumeClaim?.claimName === claim?.metadata.name),
    )
  }
  return objects
    .ofKind<VolumeAttachment>("VolumeAttachment")
    .filter((attachment) => !isUsed(attachment))
    .map((attachment) => `${describe(attachment)} remains on ${attachment.spec.nodeName}, where no Pod uses it`)
}

function serviceProblems(service: Service, objects: ClusterObjects): readonly string[] {
  const selector = service.spec?.selector
  if (!selector) return []
  const { name, namespace } = service.metadata
  const expected = objects
    .podsMatching(service, selector)
    .filter((pod) => pod.metadata.deletionTimestamp === undefined && isReady(pod))
    .map(({ status }) => status.podIP ?? "")
    .toSorted()
    .join()
  const actual = objects
    .ofKind<EndpointSlice>("EndpointSlice")
    .filter(
      ({ metadata }) => metadata.namespace === namespace && metadata.labels?.["kubernetes.io/service-name"] === name,
    )
    .flatMap(({ endpoints }) => endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false)
    .flatMap(({ addresses }) => addresses)
    .toSorted()
    .join()
  return actual === expected ? [] : [`${describe(service)} has the endpoints [${actual}], expected [${expected}]`]
}
