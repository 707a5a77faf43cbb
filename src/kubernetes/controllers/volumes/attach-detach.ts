// The attach/detach controller. Upstream: pkg/controller/volume/attachdetach.
import { goQuote } from "../../../core/api/go-text.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { collectionPath } from "../../../core/api/path.ts"
import {
  allowsManyNodes,
  attachmentName,
  needsAttach,
  outOfServiceTaint,
  uniqueVolumeName,
  type CsiDriver,
  type CsiSource,
  type NodeVolumes,
  type VolumeAttachment,
} from "../../../core/api/rules/csi.ts"
import { allClaimsOf, type Claim, type Volume } from "../../../core/api/rules/volume-matching.ts"
import { minutes, plus, type Micros } from "../../../core/base/time.ts"
import { conditionIn } from "../conditions.ts"
import {
  listNames,
  readOf,
  settled,
  sources,
  type Controller,
  type Plan,
  type SourceChange,
  type ControllerEvent,
  type View,
} from "../runtime/contract.ts"
import { deletion, eventsOf, mergePatch } from "./writes.ts"

/** How long an unhealthy node gets to unmount a volume that no Pod needs there, before it is detached anyway. */
const unmountTimeout = minutes(6)
/** How long the controller waits for a driver before it reports a timeout and waits again. */
const attachTimeout = minutes(2)

const nodePrefix = "node/"
const event = eventsOf("attachdetach-controller")

/**
 * Creates a VolumeAttachment for each node where a Pod needs a CSI volume, and deletes it when the kubelet has unmounted the
 * volume. A key is a volume's unique name, or "node/NAME" for the list of attached volumes in a Node's status.
 */
export const attachDetach: Controller = {
  name: "attachdetach",
  account: "attachdetach-controller",
  qps: 20,
  burst: 30,
  workers: 10,
  watches: ["pods", "nodes", "persistentVolumeClaims", "persistentVolumes", "volumeAttachments", "csiDrivers"],
  wakes: (seen, view) => (seen.source === "nodes" ? keysForNode(seen, view) : wokenBy(seen, view)),
  reconcile: (key, view) =>
    key.startsWith(nodePrefix) ? syncNodeStatus(key.slice(nodePrefix.length), view) : syncVolume(key, view),
}

const keysOfVolume = (volume: Volume | undefined): readonly string[] =>
  volume?.spec?.csi ? [uniqueVolumeName(volume.spec.csi)] : []

const keysOfName = (name: string | undefined, view: View): readonly string[] =>
  keysOfVolume(view.get<Volume>("persistentVolumes", name ?? ""))

const keysOfPod = (pod: Pod | undefined, view: View): readonly string[] =>
  (pod?.spec.nodeName ? allClaimsOf(pod) : []).flatMap((name) => {
    const claim = view.get<Claim>("persistentVolumeClaims", `${pod?.metadata.namespace}/${name}`)
    return keysOfName(claim?.spec?.volumeName, view)
  })

const keysOfAttachment = ({ spec }: VolumeAttachment, view: View): readonly string[] =>
  keysOfName(spec.source.persistentVolumeName, view)

function wokenBy({ source, object, before }: SourceChange, view: View): readonly string[] {
  const changed = object ?? before
  if (view.count("persistentVolumes") === 0 && source !== "volumeAttachments") return []
  switch (source) {
    case "pods":
      return [...keysOfPod(object as Pod | undefined, view), ...keysOfPod(before as Pod | undefined, view)]
    case "persistentVolumeClaims":
      return keysOfName((changed as Claim).spec?.volumeName, view)
    case "persistentVolumes":
      return keysOfVolume(changed as Volume)
    case "volumeAttachments": {
      const attachment = changed as VolumeAttachment
      return [nodePrefix + attachment.spec.nodeName, ...keysOfAttachment(attachment, view)]
    }
    default:
      return view.list<Volume>("persistentVolumes").flatMap(keysOfVolume)
  }
}

function keysForNode({ key, object, before }: SourceChange, view: View): readonly string[] {
  const own = volumesOf(object as Node | undefined).volumesAttached ? [nodePrefix + key] : []
  if (view.count("persistentVolumes") === 0) return own
  const attached = attachmentsOn(key, view).flatMap((attachment) => keysOfAttachment(attachment, view))
  const desired = before ? [] : view.by<Pod>("pods", "node", key).flatMap((pod) => keysOfPod(pod, view))
  return [...(attached.length > 0 ? [nodePrefix + key] : own), ...attached, ...desired]
}

const volumesOf = (node: Node | undefined): NodeVolumes => (node?.status ?? {}) as NodeVolumes

const attachmentsOn = (node: string, view: View): readonly VolumeAttachment[] =>
  view.list<VolumeAttachment>("volumeAttachments").filter(({ spec }) => spec.nodeName === node)

/** The kubelet mounts a volume only when its Node's status lists it as attached. */
function syncNodeStatus(name: string, view: View): Plan {
  const node = view.get<Node>("nodes", name)
  const desired = attachmentsOn(name, view)
    .filter(({ metadata, status }) => status?.attached && !metadata.deletionTimestamp)
    .flatMap((attachment) => keysOfAttachment(attachment, view))
  const listed = (volumesOf(node).volumesAttached ?? []).map((each) => each.name)
  if (!node || desired.join() === listed.join()) return settled
  const volumesAttached = desired.length === 0 ? null : desired.map((each) => ({ name: each, devicePath: "" }))
  return {
    type: "write",
    writes: [mergePatch("nodes", node, { status: { volumesAttached } }, "status")],
    because: { say: "storage/node-status", about: { node: name }, read: [readOf(node)] },
  }
}

/** The controller's memory of a volume, by node. A restart loses it, so the timeouts start again. */
interface Progress {
  /** When it started waiting for the driver, and the driver's last error. */
  attaching: Record<string, { readonly since: Micros; readonly error?: string }>
  /** When the last Pod on that node stopped needing the volume. */
  unneededSince: Record<string, Micros>
  multiAttachReported: Record<string, true>
}

interface VolumeState {
  readonly key: string
  readonly volume: Volume
  readonly csi: CsiSource
  /** The Pods that need it, by node. */
  readonly users: ReadonlyMap<string, readonly Pod[]>
  readonly attachments: readonly VolumeAttachment[]
  readonly known: Progress
  /** Filled in by this sync. */
  readonly next: Progress
  readonly events: ControllerEvent[]
}

const noProgress = (): Progress => ({ attaching: {}, unneededSince: {}, multiAttachReported: {} })

function syncVolume(key: string, view: View): Plan {
  // Several PersistentVolumes may describe the same disk.
  const volumes = view.list<Volume>("persistentVolumes").filter((each) => keysOfVolume(each)[0] === key)
  const [volume] = volumes
  const csi = volume?.spec?.csi
  if (!volume || !csi) return { type: "settled", remember: { [key]: null } }
  const isAttachable = needsAttach(view.get<CsiDriver>("csiDrivers", csi.driver))
  const pods = isAttachable ? volumes.flatMap((each) => podsNeeding(each, view)) : []
  const nodes = new Set(pods.map(({ spec }) => spec.nodeName ?? ""))
  const state: VolumeState = {
    key,
    volume,
    csi,
    users: new Map([...nodes].map((node) => [node, pods.filter(({ spec }) => spec.nodeName === node)])),
    attachments: view
      .list<VolumeAttachment>("volumeAttachments")
      .filter(({ spec }) => volumes.some(({ metadata }) => metadata.name === spec.source.persistentVolumeName)),
    known: view.memory<Progress>(key) ?? noProgress(),
    next: noProgress(),
    events: [],
  }
  const plans = [
    ...state.attachments.map((attachment) => detachIfUnneeded(state, attachment, view)),
    ...[...nodes].map((node) => attachTo(state, node, view)),
  ]
  const waits = plans.filter((plan) => plan.type === "wait").toSorted((a, b) => a.until - b.until)
  const plan = plans.find(({ type }) => type === "write") ?? waits[0] ?? settled
  return { ...plan, remember: { [key]: state.next }, events: state.events }
}

function podsNeeding({ metadata, spec }: Volume, view: View): readonly Pod[] {
  const { namespace = "", name = "" } = spec?.claimRef ?? {}
  const claim = view.get<Claim>("persistentVolumeClaims", `${namespace}/${name}`)
  if (claim?.status?.phase !== "Bound" || claim.spec?.volumeName !== metadata.name) return []
  return view
    .inNamespace<Pod>("pods", namespace)
    .filter(
      (pod) => allClaimsOf(pod).includes(name) && view.get("nodes", pod.spec.nodeName ?? "") && !isTerminated(pod),
    )
}

/** A Terminating Pod on a dead node is not terminated: its last status still shows running containers. */
function isTerminated({ metadata, status }: Pod): boolean {
  if (status.phase === "Succeeded" || status.phase === "Failed") return true
  const containers = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])]
  return metadata.deletionTimestamp !== undefined && !containers.some(({ state }) => state?.running)
}

function detachIfUnneeded(state: VolumeState, attachment: VolumeAttachment, view: View): Plan {
  const name = attachment.spec.nodeName
  if (state.users.has(name) || attachment.metadata.deletionTimestamp) return settled
  const node = view.get<Node>("nodes", name)
  const since = (state.next.unneededSince[name] = state.known.unneededSince[name] ?? view.now)
  const forceAt = plus(since, unmountTimeout)
  const about = { volume: state.volume.metadata.name, node: name }
  const read = [readOf(attachment), ...(node ? [readOf(node)] : [])]
  const detach = (say: string): Plan => ({
    type: "write",
    writes: [deletion("volumeAttachments", attachment)],
    because: { say, about, read },
  })
  // A Node that was deleted can no longer report an unmount.
  if (node && !volumesOf(node).volumesInUse?.includes(state.key)) return detach("storage/detach")
  if (node?.spec?.taints?.some(({ key }) => key === outOfServiceTaint)) return detach("storage/detach-out-of-service")
  if (conditionIn(node?.status?.conditions, "Ready")?.status === "True") return settled
  return view.now >= forceAt
    ? detach("storage/detach-forced")
    : { type: "wait", until: forceAt, why: "storage/await-unmount", about, read }
}

function attachTo(state: VolumeState, node: string, view: View): Plan {
  const { volume, csi, attachments, known, next } = state
  const own = attachments.find(({ spec }) => spec.nodeName === node)
  if (own) return own.metadata.deletionTimestamp ? settled : awaitDriver(state, own, view)
  if (attachments.length > 0 && !allowsManyNodes(volume)) {
    if (!known.multiAttachReported[node]) reportMultiAttach(state, node)
    next.multiAttachReported[node] = true
    return settled
  }
  const pods = state.users.get(node) ?? []
  const name = attachmentName(csi, node)
  next.attaching[node] = { since: view.now }
  const body = {
    apiVersion: "storage.k8s.io/v1",
    kind: "VolumeAttachment",
    metadata: { name },
    spec: { attacher: csi.driver, nodeName: node, source: { persistentVolumeName: volume.metadata.name } },
  }
  const path = collectionPath(sources.volumeAttachments)
  return {
    type: "write",
    writes: [{ method: "POST", path, body, sees: { source: "volumeAttachments", key: name } }],
    because: {
      say: "storage/attach",
      about: { volume: volume.metadata.name, node, pods: listNames(pods) },
      read: [readOf(volume), ...pods.slice(0, 1).map(readOf)],
    },
  }
}

/** Records the result of an attachment as Events on the Pods. */
function awaitDriver(state: VolumeState, attachment: VolumeAttachment, view: View): Plan {
  const { volume, csi, users, known, next, events } = state
  const node = attachment.spec.nodeName
  const name = goQuote(volume.metadata.name)
  const report = (type: "Normal" | "Warning", reason: string, message: string): void =>
    void events.push(...(users.get(node) ?? []).map((pod) => event(pod, type, reason, message)))
  const before = known.attaching[node]
  if (attachment.status?.attached) {
    if (before) report("Normal", "SuccessfulAttachVolume", `AttachVolume.Attach succeeded for volume ${name} `)
    return settled
  }
  const error = attachment.status?.attachError?.message
  const isLate = before !== undefined && view.now >= before.since + attachTimeout
  const timedOut = `timed out waiting for external-attacher of ${csi.driver} CSI driver to attach volume ${csi.volumeHandle}`
  if (isLate || (error !== undefined && error !== before?.error))
    report("Warning", "FailedAttachVolume", `AttachVolume.Attach failed for volume ${name} : ${error ?? timedOut}`)
  const since = before && !isLate ? before.since : view.now
  next.attaching[node] = { since, ...(error === undefined ? {} : { error }) }
  const about = { volume: volume.metadata.name, node }
  const until = plus(since, attachTimeout)
  return { type: "wait", until, why: "storage/await-attach", about, read: [readOf(attachment)] }
}

function reportMultiAttach({ volume, users, attachments, events }: VolumeState, node: string): void {
  const holders = attachments.flatMap(({ spec }) => users.get(spec.nodeName) ?? [])
  for (const pod of users.get(node) ?? []) {
    const message = `Multi-Attach error for volume ${goQuote(volume.metadata.name)} ${whoHolds(holders, pod)}`
    events.push(event(pod, "Warning", "FailedAttachVolume", message))
  }
}

/** Pods in other namespaces are counted, not named. */
function whoHolds(holders: readonly Pod[], { metadata }: Pod): string {
  if (holders.length === 0) return "Volume is already exclusively attached to one node and can't be attached to another"
  const names = holders.flatMap((each) => (each.metadata.namespace === metadata.namespace ? [each.metadata.name] : []))
  const foreign = holders.length - names.length
  const parts = [
    ...(names.length > 0 ? [`pod(s) ${names.join(", ")}`] : []),
    ...(foreign > 0 ? [`${foreign} pod(s) in different namespaces`] : []),
  ]
  return `Volume is already used by ${parts.join(" and ")}`
}
