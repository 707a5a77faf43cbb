import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Tables } from "../../../machine/net/netfilter.ts"
import { contextOf } from "../../../teaching/diagnosis/blockers.ts"
import { dnsService } from "../../../teaching/diagnosis/facts/pods.ts"
import type { ClusterSnapshot } from "../../../teaching/diagnosis/facts/snapshot.ts"
import { isCustom } from "../../../world/cluster/etcd-keys.ts"
import type { DiagramRequest, Fact, GraphEdge, GraphObject, HeldImage, ObjectGraph } from "../../protocol/diagram.ts"
import type { Degradations } from "../degradations.ts"
import { nodeStatus } from "../node-view.ts"
import type { ObjectTracker } from "../object-changes.ts"
import type { PodActivity } from "../pod-activity.ts"
import { allocationOf } from "./allocation.ts"
import { callsBetween } from "./calls.ts"
import { withPortlessEndpoints } from "./closed-port.ts"
import type { GraphKind, Reference } from "./contract.ts"
import { deletionOf, terminatingFrames } from "./deletion.ts"
import { isApplicationKey, withDelivery, type DeliveryFacts } from "./delivery.ts"
import { selectorOf, withBuilds, withMovedTags, withSlots } from "./desired-state.ts"
import { diagnosed } from "./diagnosed.ts"
import { withHelmReleases } from "./helm-releases.ts"
import { customResource } from "./kinds/custom-resource.ts"
import { graphKindOf } from "./kinds/index.ts"
import { hiddenAddonPermissions } from "./kinds/rbac.ts"
import { withPodLoads } from "./load.ts"
import { withMeantWorkloads } from "./meant-workload.ts"
import { ObjectIndex, pluralOf } from "./object-index.ts"
import { edgesByRules } from "./service-rules.ts"
import { imageVersionOf, withVersionIndexes, type ImageVersion } from "./versions.ts"

/** The Cluster view draws up to 200 Pods, plus the control plane's mirror Pods. */
export const podsMax = 220
export const othersMax = 400

interface Described {
  readonly object: GraphObject
  readonly references: readonly Reference[]
}

interface GraphOptions extends Pick<
  DiagramRequest,
  "hiddenNames" | "include" | "withoutPods" | "withoutCauses" | "marks"
> {
  /** What the diagnoses may see. Without it, cards name no causes. */
  readonly cluster?: ClusterSnapshot | undefined
  readonly delivery?: DeliveryFacts | undefined
  /** The netfilter tables of the nodes, by name. */
  readonly tables?: ReadonlyMap<string, Tables> | undefined
  /** The images in the registry, if they are drawn. */
  readonly pushed?: readonly HeldImage[] | undefined
  /** See `readyImagesIn`. */
  readonly readyImages?: readonly ImageVersion[] | undefined
  /** The time of day. */
  readonly instant?: number | undefined
  readonly activityOf?: ((pods: readonly Pod[]) => PodActivity) | undefined
  /** The Pods that fail requests or are slow, by key. */
  readonly strain?: Readonly<Record<string, Fact>> | undefined
}

/** "default/web" for the key of an object in a namespace, and "/view" for that of one in none. */
function excludedNameOf(key: string): string {
  const name = key.slice(key.indexOf("/") + 1)
  return name.includes("/") ? name : `/${name}`
}

/** The objects of the visible namespaces, and the references between them. */
export function viewGraph(
  objects: ObjectTracker,
  hiddenNamespaces: readonly string[],
  degradations: Degradations = {},
  {
    hiddenNames = [],
    include = [],
    withoutPods = false,
    withoutCauses = false,
    cluster,
    delivery,
    tables = new Map(),
    pushed = [],
    readyImages = [],
    instant,
    strain,
    activityOf,
    marks,
  }: GraphOptions = {},
): ObjectGraph {
  const index = new ObjectIndex(objects.all)
  const hiddenKeys = hiddenAddonPermissions(index, hiddenNamespaces)
  const hasHiddenName = (key: string): boolean =>
    hiddenNames.length > 0 && index.ancestry(key).some((each) => hiddenNames.includes(excludedNameOf(each)))
  const isVisible = (key: string, namespace = ""): boolean =>
    !(withoutPods && pluralOf(key) === "pods") &&
    (!(hiddenNamespaces.includes(namespace) || hiddenKeys.has(key) || hasHiddenName(key)) ||
      include.some((prefix) => key.startsWith(prefix)))
  const visible = [...index.all]
    .filter(([key, { metadata }]) => isVisible(key, metadata.namespace) && drawnKindOf(key) && !isApplicationKey(key))
    .map(([key, object]) => ({ key, order: `${orderOf(object)} ${key}` }))
    .sort((a, b) => (a.order < b.order ? -1 : 1))
    .map(({ key }) => key)
  const keys = [
    ...visible.filter((key) => pluralOf(key) !== "pods").slice(0, othersMax),
    ...visible.filter((key) => pluralOf(key) === "pods").slice(0, podsMax),
  ]
  // The overview of a large cluster does not look inside Pods.
  const runtime = withoutPods ? undefined : cluster?.runtime
  const ctx = cluster && !withoutCauses ? contextOf({ ...cluster, runtime }) : undefined
  function explain(card: GraphObject): GraphObject {
    if (withoutCauses) return withoutCause(card)
    const own = ctx ? diagnosed(card, ctx) : card
    if (own.role !== "pod") return own
    const [first] = degradations[index.all.get(own.key)?.metadata.uid ?? ""] ?? []
    const problem = own.problem ?? (own.look === "ready" ? strain?.[own.key] : undefined)
    return { ...own, ...(problem && { problem }), ...(first && { detail: { say: first.kind } }) }
  }
  const described = keys
    .flatMap((key) => describeObject(key, objects, index) ?? [])
    .map((each): Described => ({ ...each, object: explain(each.object) }))
  // A DNS outage breaks every application, so it shows even while kube-system is hidden.
  const dns = keys.includes(dnsService) ? undefined : describeObject(dnsService, objects, index)
  if (dns?.object.problem) described.push({ ...dns, object: ctx ? diagnosed(dns.object, ctx) : dns.object })
  const declared = connect(described, index)
  // A node that has lost contact keeps old rules, which say nothing about the others.
  const inContact = [...tables].flatMap(([node, own]) => (isInContact(index, node) ? own : []))
  const explained = withoutCauses
    ? declared.objects
    : withMovedTags(runtime ? withPortlessEndpoints(declared, index, runtime) : declared.objects, index, pushed)
  const grouped = withMeantWorkloads(withoutPods ? declared.objects : explained, index, cluster?.directory)
  const connected = {
    objects: withoutPods ? grouped : withSlots(withBuilds(withVersionIndexes(grouped, readyImages)), index, instant),
    edges: edgesByRules(declared, inContact),
  }
  const pods = visible.filter((key) => pluralOf(key) === "pods").map((key) => index.all.get(key) as Pod)
  const activity = withoutCauses || pods.length > podsMax ? undefined : activityOf?.(pods)
  const measuresAll = marks?.cpu === "all"
  const measured = activity
    ? { ...connected, objects: withPodLoads(connected, activity.coresUsed, measuresAll) }
    : connected
  const delivered = withDelivery(measured, objects.all, { facts: delivery, hiddenNamespaces, withoutCauses })
  return {
    ...withHelmReleases(delivered, objects.all, { hiddenNamespaces, withoutCauses }),
    calls: activity && callsBetween(connected.objects, objects.all, activity.connections),
    namespaces: createdNamespaces(index).filter((name) => !hiddenNamespaces.includes(name)),
    terminating: terminatingFrames(index),
    allocation: allocationOf(index),
    omitted: visible.length - keys.length,
    unscheduled: index.pods.filter(({ spec }) => !spec?.nodeName).length,
  }
}

const causalDetails: readonly string[] = ["holdsScaleDown", "atMaximum", "recreates", "recreating", "awaitsConsumer"]

function withoutCause(object: GraphObject): GraphObject {
  // Text that is not from the catalogue quotes settings.
  const quotesSettings = typeof object.detail === "string" && (object.kind === "CronJob" || isCustom(object.key))
  const isCausal = quotesSettings || (typeof object.detail === "object" && causalDetails.includes(object.detail.say))
  // A local volume ties its Pod to one node, as an affinity does.
  const isLocalVolume = typeof object.detail === "object" && object.detail.say === "localOn"
  return {
    ...object,
    problem: undefined,
    placement: undefined,
    ...(isCausal && { detail: undefined }),
    ...(isLocalVolume && { detail: undefined, disk: undefined }),
  }
}

const createdNamespaces = ({ all }: ObjectIndex): readonly string[] =>
  [...all.keys()].flatMap((key) => /^namespaces\/(?!kube-|default$)(.+)/.exec(key)?.[1] ?? []).slice(0, othersMax)

function isInContact({ all }: ObjectIndex, name: string): boolean {
  const node = all.get(`nodes/${name}`) as JsonObject | undefined
  return node !== undefined && nodeStatus(node) !== "unknown"
}

/** The spec of a Pod, or of the Pods that a controller creates. */
function podSpecOf(object: ApiObject): Pod["spec"] | undefined {
  const { spec } = object as { readonly spec?: { readonly template?: Partial<Pod> } }
  return object.kind === "Pod" ? (object as Pod).spec : spec?.template?.spec
}

export const drawnKindOf = (key: string): GraphKind | undefined =>
  graphKindOf(key) ?? (isCustom(key) ? customResource : undefined)

const orderOf = ({ metadata }: ApiObject): string =>
  `${metadata.namespace === "kube-system" ? 1 : 0} ${metadata.creationTimestamp}`

/** One object's box and references; undefined if it does not exist or is not drawn. */
export function describeObject(key: string, objects: ObjectTracker, index: ObjectIndex): Described | undefined {
  const source = index.all.get(key)
  const kind = drawnKindOf(key)
  if (!source || !kind) return undefined
  const view = objects.resourceView(key, source)
  const description = kind.describe(source, index, view)
  if (!description) return undefined
  const { references = [], ...content } = description
  const owner = index.ownerKey(source)
  const firstPod = references.find(({ type }) => type === "selects")?.key
  // A Gateway owns its proxy's Deployment, which is a workload all the same.
  const canBeWorkload = (each: string): boolean => (graphKindOf(each)?.role ?? "gateway") !== "gateway"
  const workload = index.ancestry(firstPod ?? key).findLast(canBeWorkload) ?? key
  const isController = kind.role === "workload" || kind.role === "revision"
  const role = isController ? (workload === key ? "workload" : "revision") : kind.role
  return {
    object: {
      key,
      kind: kind.kind || source.kind,
      namespace: view.namespace,
      name: view.name,
      role,
      look: view.look,
      workload,
      ...(kind !== customResource && imageVersionOf(podSpecOf(source)?.containers[0]?.image)),
      ...(isController && kind !== customResource && content.wanted !== undefined && { selector: selectorOf(source) }),
      ...content,
      ...deletionOf(source, content.status),
    },
    references: owner === undefined ? references : [{ key: owner, type: "owns", reversed: true }, ...references],
  }
}

function connect(described: readonly Described[], index: ObjectIndex): Pick<ObjectGraph, "objects" | "edges"> {
  const objects = new Map(described.map(({ object }) => [object.key, object]))
  const edges = new Map<string, GraphEdge>()
  for (const { object, references } of described)
    for (const { key, type, inactive, reversed } of references) {
      const missing = index.all.has(key) ? undefined : placeholder(key, object.key)
      if (missing) objects.set(key, missing)
      if (!objects.has(key)) continue
      const [from, to] = reversed ? [key, object.key] : [object.key, key]
      edges.set(`${from} ${to}`, { from, to, type, state: missing ? "broken" : inactive ? "inactive" : "active" })
    }
  return { objects: [...objects.values()], edges: [...edges.values()] }
}

function placeholder(key: string, referrer: string): GraphObject | undefined {
  const kind = graphKindOf(key)
  const [, first = "", second] = key.split("/")
  const [namespace, name] = second === undefined ? ["", first] : [first, second]
  return (
    kind && {
      key,
      kind: kind.kind,
      role: kind.role,
      namespace,
      name,
      look: "failed",
      status: { say: "missing" },
      workload: referrer,
      missing: true,
    }
  )
}
