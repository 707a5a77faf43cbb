import { objectPath } from "../../../core/api/path.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { compileTerms, matchesAny } from "../../../core/api/rules/node-affinity.ts"
import { selectedNodeAnnotation, selectedNodeOf } from "../../../core/api/rules/csi.ts"
import {
  allowsTopology,
  claimNameOf,
  noProvisioner,
  withClaimRef,
  volumeFor,
  waitsForConsumer,
  type Claim,
  whyNotOwned,
  type Volume,
} from "../../../core/api/rules/volume-matching.ts"
import type { Json } from "../../../core/base/json.ts"
import { plugin, reject, type Snapshot, type Write } from "../framework.ts"
import { claimNamed, classOf, volumeOf } from "./pod-claims.ts"

const name = "VolumeBinding"
const unbound = reject(name, "UnschedulableAndUnresolvable", "pod has unbound immediate PersistentVolumeClaims")
const nodeConflict = reject(
  name,
  "UnschedulableAndUnresolvable",
  "node(s) didn't match PersistentVolume's node affinity",
)
const bindConflict = reject(
  name,
  "UnschedulableAndUnresolvable",
  "node(s) didn't find available persistent volumes to bind",
)
const volumeMissing = reject(
  name,
  "UnschedulableAndUnresolvable",
  "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)",
)

const volumes = { group: "", version: "v1", plural: "persistentvolumes", namespaced: false }
const claims = { ...volumes, plural: "persistentvolumeclaims", namespaced: true }

/**
 * A Pod's volumes: the PersistentVolumes of its bound claims (`bound`), and its unbound WaitForFirstConsumer claims
 * (`waiting`). `why` is set if the Pod cannot be scheduled yet.
 */
interface PodVolumes {
  /** An undefined entry stands for a claim whose PersistentVolume does not exist. */
  readonly bound: readonly (Volume | undefined)[]
  readonly waiting: readonly Claim[]
  readonly why: ReturnType<typeof reject> | undefined
}

/**
 * Schedules a Pod where its bound volumes are accessible. Claims of a WaitForFirstConsumer class get a volume for the
 * chosen node before the Pod is bound.
 */
export const volumeBinding = plugin<PodVolumes & { readonly snapshot: Snapshot }>({
  name,
  preFilter(pod, snapshot) {
    const podVolumes = podVolumesOf(pod, snapshot)
    if (podVolumes.why) return { type: "reject", rejection: podVolumes.why }
    return podVolumes.bound.length + podVolumes.waiting.length === 0
      ? { type: "skip" }
      : { type: "go", state: { ...podVolumes, snapshot } }
  },
  filter(_pod, { node }, { bound, waiting, snapshot }) {
    if (bound.includes(undefined)) return volumeMissing
    if (!node || !bound.every((volume) => volume && isOn(volume, node))) return nodeConflict
    return choose(waiting, node, snapshot).every(({ claim, volume }) => volume || canProvision(claim, node, snapshot))
      ? undefined
      : bindConflict
  },
  preBind(pod, name, snapshot) {
    const node = snapshot.node(name)?.node
    return node
      ? choose(podVolumesOf(pod, snapshot).waiting, node, snapshot).map(({ claim, volume }) =>
          bindingWrite(claim, volume, name),
        )
      : []
  },
  isPrepared(pod, snapshot) {
    const { waiting, why } = podVolumesOf(pod, snapshot)
    // A claim has its `volumeName` briefly before its phase becomes Bound. It is then no longer in `waiting` but counts
    // as `unbound`, so keep waiting.
    return waiting.length === 0 && why !== unbound
  },
  preBindError,
  wokenBy: [
    { on: "nodes", actions: ["add", "node labels"] },
    { on: "storage", actions: ["add", "update"] },
  ],
})

function podVolumesOf(pod: Pod, snapshot: Snapshot): PodVolumes {
  const bound: (Volume | undefined)[] = []
  const waiting: Claim[] = []
  for (const source of pod.spec.volumes ?? []) {
    const each = claimNameOf(pod, source)
    if (each === undefined) continue
    const claim = claimNamed(snapshot, pod, each)
    const problem = whyUnusable(pod, each, claim, source.ephemeral !== undefined)
    if (!claim || problem) return { bound, waiting, why: reject(name, "UnschedulableAndUnresolvable", problem ?? "") }
    const volume = volumeOf(snapshot, claim)
    if (claim.status?.phase === "Bound") bound.push(volume)
    else if (waitsForConsumer(classOf(snapshot, claim)) && !claim.spec?.volumeName) waiting.push(claim)
    else return { bound, waiting, why: unbound }
  }
  return { bound, waiting, why: undefined }
}

function whyUnusable(pod: Pod, claimName: string, claim: Claim | undefined, isEphemeral: boolean): string | undefined {
  const subject = `persistentvolumeclaim "${claimName}"`
  if (!claim)
    return isEphemeral ? `waiting for ephemeral volume controller to create the ${subject}` : `${subject} not found`
  if (claim.status?.phase === "Lost")
    return `${subject} bound to non-existent persistentvolume "${claim.spec?.volumeName}"`
  if (claim.metadata.deletionTimestamp) return `${subject} is being deleted`
  return isEphemeral ? whyNotOwned(pod, claim) : undefined
}

/**
 * Whether the claim's StorageClass can provision a volume for this node. Once a node has been selected for a claim, no
 * other node qualifies.
 */
function canProvision(claim: Claim, node: Node, snapshot: Snapshot): boolean {
  const own = classOf(snapshot, claim)
  if (!own?.provisioner || own.provisioner === noProvisioner) return false
  const selected = selectedNodeOf(claim) ?? node.metadata.name
  return selected === node.metadata.name && allowsTopology(own, node)
}

/**
 * Why binding the Pod's volumes can no longer succeed on this node. Another Pod may have had a claim bound to a volume
 * elsewhere, or the provisioner may have given up on the node by removing the claim's selected-node annotation.
 */
function preBindError(pod: Pod, nodeName: string, snapshot: Snapshot): string | undefined {
  const node = snapshot.node(nodeName)?.node
  if (!node) return `failed to get node "${nodeName}": node "${nodeName}" not found`
  const { bound, waiting } = podVolumesOf(pod, snapshot)
  const misplaced = bound.find((volume) => volume && !isOn(volume, node))
  if (misplaced)
    return `pv "${misplaced.metadata.name}" node affinity doesn't match node "${nodeName}": no matching NodeSelectorTerms`
  const abandoned = choose(waiting, node, snapshot).find(
    ({ claim, volume }) => !volume && selectedNodeOf(claim) !== nodeName,
  )
  return abandoned && `provisioning failed for PVC "${abandoned.claim.metadata.name}"`
}

function isOn({ spec }: Volume, node: Node): boolean {
  const terms = spec?.nodeAffinity?.required?.nodeSelectorTerms
  return !terms || matchesAny(compileTerms(terms), node)
}

/** Picks a distinct available volume on the node for each claim, where there is one. */
function choose(
  claims: readonly Claim[],
  node: Node,
  snapshot: Snapshot,
): readonly { readonly claim: Claim; readonly volume: Volume | undefined }[] {
  if (claims.length === 0) return []
  const free = new Set((snapshot.list("persistentvolumes") as readonly Volume[]).filter((volume) => isOn(volume, node)))
  return claims.map((claim) => {
    const volume = volumeFor(claim, [...free])
    if (volume) free.delete(volume)
    return { claim, volume }
  })
}

/**
 * The API write that reserves `volume` for the claim. If `volume` is undefined, the write instead annotates the claim
 * with the selected node, so that the provisioner creates one.
 */
function bindingWrite(claim: Claim, volume: Volume | undefined, node: string): Write {
  if (volume)
    return {
      method: "PUT",
      path: objectPath(volumes, "", volume.metadata.name),
      body: withClaimRef(volume, claim) as unknown as Json,
    }
  const annotations = { ...claim.metadata.annotations, [selectedNodeAnnotation]: node }
  return {
    method: "PUT",
    path: objectPath(claims, claim.metadata.namespace ?? "", claim.metadata.name),
    body: { ...claim, metadata: { ...claim.metadata, annotations } } as unknown as Json,
  }
}
