import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { equalJson, type JsonObject } from "../../core/base/json.ts"
import type { ObjectChange } from "../../world/cluster/observe.ts"
import { listAt, nameOf, textAt } from "../../core/base/json-path.ts"
import { nodeStatus, viewNode } from "./node-view.ts"
import { viewPod } from "./pod-view.ts"
import type { NodeView, PodView, ResourceView } from "../protocol/protocol.ts"
import { viewResource } from "./resource-view.ts"
import { isCustom, pageKey } from "../../world/cluster/etcd-keys.ts"

/** The object changes in one update to the page (a frame). */
export interface ObjectUpdates {
  readonly nodes: readonly NodeView[]
  readonly pods: readonly PodView[]
  readonly resources: readonly ResourceView[]
  readonly gone: readonly string[]
}

const nodeLeases = "leases/kube-node-lease/"

/** Limits on one frame's objects, by count and by characters. The rest follow in the next frame. */
const objectsMax = 500
const sizeMax = 64_000
const goneMax = 2_000

/**
 * The page's copy of the objects in etcd. It queues each changed object once, in the order of its first change. The
 * cost is proportional to the changes, not to the number of objects.
 */
export class ObjectTracker {
  readonly #epochMicros: number
  readonly #all = new Map<string, JsonObject>()
  readonly #leases = new Map<string, JsonObject>()
  /** The EndpointSlices of each Service, by the Service's key. */
  readonly #slices = new Map<string, Map<string, JsonObject>>()
  /** Pod keys by node name, because a Pod's displayed status depends on its node's. */
  readonly #podsOn = new Map<string, Set<string>>()
  /** The keys of ready, non-terminating Pods outside kube-system. */
  readonly #ready = new Set<string>()
  #changed = new Set<string>()
  #gone = new Set<string>()
  #version = 0

  constructor(epochMicros: number) {
    this.#epochMicros = epochMicros
  }

  apply({ key: stored, object, before }: ObjectChange): void {
    const either = object ?? before
    const key = pageKey(stored)
    // Ignore the kind of a custom resource, because it may have the same name as a built-in kind such as "Pod".
    const kind = isCustom(key) ? "" : either?.["kind"]
    const name = nameOf(either)
    if (kind === "Event") return this.#noteEvent(object)
    if (kind === "Lease") return this.#noteLease(textAt(either, "metadata", "namespace"), name, object)
    this.#version++
    const known = this.#all.get(key)
    if (kind === "EndpointSlice") this.#noteSlice(key, either as JsonObject, object)
    if (kind === "Node" && object && (!known || nodeStatus(object) !== nodeStatus(known)))
      for (const pod of this.#podsOn.get(name) ?? []) this.#changed.add(pod)
    if (kind === "Pod") this.#notePod(key, textAt(known, "spec", "nodeName"), object)
    if (object) this.#all.set(key, object)
    else this.#all.delete(key)
    ;(object ? this.#gone : this.#changed).delete(key)
    ;(object ? this.#changed : this.#gone).add(key)
  }

  /** Replaces all objects after a move to another time. Those that differ from before are marked as changed. */
  replaceAll(objects: readonly ObjectChange[]): void {
    const present = new Set<string>()
    // Cards read Events too, which are not compared here.
    this.#version++
    for (const change of objects) {
      const key = pageKey(change.key)
      present.add(key)
      if (!equalJson(this.#known(key), change.object)) this.apply(change)
    }
    for (const [key, before] of [...this.#all, ...this.#leasesByKey()])
      if (!present.has(key)) this.apply({ key, object: undefined, before, revision: 0 })
  }

  /** A card can name a failing probe, which changes no object until it reaches its threshold. */
  #noteEvent(event: JsonObject | undefined): void {
    if (event?.["reason"] === "Killing" || event?.["reason"] === "Unhealthy") this.#version++
  }

  get hasUnsent(): boolean {
    return this.#changed.size + this.#gone.size > 0
  }

  /** Marks every object as not yet sent. */
  resendAll(): void {
    this.#changed = new Set(this.#all.keys())
    this.#gone.clear()
  }

  /** Every object but Events and Leases, by key. */
  get all(): ReadonlyMap<string, JsonObject> {
    return this.#all
  }

  /** Increases whenever {@link all} changes, or an Event reports a failing probe. */
  get version(): number {
    return this.#version
  }

  resourceView(key: string, object: ApiObject): ResourceView {
    return viewResource(key, object, this.#epochMicros, [...(this.#slices.get(key)?.values() ?? [])])
  }

  nodeViews(): readonly NodeView[] {
    return [...this.#all].flatMap(([key, node]) =>
      key.startsWith("nodes/") ? [viewNode(node, this.#leases.get(nameOf(node)), this.#epochMicros)] : [],
    )
  }

  /** The number of ready, non-terminating Pods outside kube-system. */
  get ready(): number {
    return this.#ready.size
  }

  /** Whether a node is Unknown, because it sent no heartbeat for the grace period. */
  isUnknown(node: string): boolean {
    const known = this.#all.get(`nodes/${node}`)
    return known !== undefined && nodeStatus(known) === "unknown"
  }

  /** Takes the changes not yet sent, up to a frame's limit. Watched objects come first. */
  take(watched: readonly string[]): ObjectUpdates {
    const updates = { nodes: [] as NodeView[], pods: [] as PodView[], resources: [] as ResourceView[] }
    let size = 0
    let count = 0
    for (const key of this.#inSendOrder(watched)) {
      if (count >= objectsMax || size >= sizeMax) break
      this.#changed.delete(key)
      const object = this.#all.get(key)
      if (!object) continue
      const view = this.#view(key, object)
      if (view.type === "node") updates.nodes.push(view.view)
      else if (view.type === "pod") updates.pods.push(view.view)
      else updates.resources.push(view.view)
      count++
      size += JSON.stringify(view.view).length
    }
    const gone = [...this.#gone].slice(0, goneMax)
    for (const key of gone) this.#gone.delete(key)
    return { ...updates, gone }
  }

  *#inSendOrder(watched: readonly string[]): Iterable<string> {
    for (const key of watched) if (this.#changed.has(key)) yield key
    yield* this.#changed
  }

  #view(
    key: string,
    object: JsonObject,
  ): { type: "node"; view: NodeView } | { type: "pod"; view: PodView } | { type: "resource"; view: ResourceView } {
    const known = object as ApiObject
    if (isCustom(key)) return { type: "resource", view: viewResource(key, known, this.#epochMicros, []) }
    if (known.kind === "Node")
      return { type: "node", view: viewNode(object, this.#leases.get(known.metadata.name), this.#epochMicros) }
    if (known.kind !== "Pod") return { type: "resource", view: this.resourceView(key, known) }
    return {
      type: "pod",
      view: viewPod(key, known as Pod, this.#epochMicros, this.isUnknown(textAt(object, "spec", "nodeName"))),
    }
  }

  #known(key: string): JsonObject | undefined {
    return (
      this.#all.get(key) ?? (key.startsWith(nodeLeases) ? this.#leases.get(key.slice(nodeLeases.length)) : undefined)
    )
  }

  #leasesByKey(): [string, JsonObject][] {
    return [...this.#leases].map(([name, lease]) => [nodeLeases + name, lease])
  }

  #noteLease(namespace: string, name: string, object: JsonObject | undefined): void {
    if (namespace !== "kube-node-lease") return
    if (object) this.#leases.set(name, object)
    else this.#leases.delete(name)
    if (this.#all.has(`nodes/${name}`)) this.#changed.add(`nodes/${name}`)
  }

  #noteSlice(key: string, either: JsonObject, object: JsonObject | undefined): void {
    const service = textAt(either, "metadata", "labels", "kubernetes.io/service-name")
    if (service === "") return
    const serviceKey = `services/${textAt(either, "metadata", "namespace")}/${service}`
    const slices = this.#slices.get(serviceKey) ?? new Map<string, JsonObject>()
    if (object) slices.set(key, object)
    else slices.delete(key)
    if (slices.size > 0) this.#slices.set(serviceKey, slices)
    else this.#slices.delete(serviceKey)
    if (this.#all.has(serviceKey)) this.#changed.add(serviceKey)
  }

  #notePod(key: string, oldNode: string, pod: JsonObject | undefined): void {
    if (pod && isReady(pod)) this.#ready.add(key)
    else this.#ready.delete(key)
    const newNode = textAt(pod, "spec", "nodeName")
    if (oldNode === newNode) return
    const left = this.#podsOn.get(oldNode)
    left?.delete(key)
    if (left?.size === 0) this.#podsOn.delete(oldNode)
    if (newNode === "") return
    const present = this.#podsOn.get(newNode) ?? new Set<string>()
    this.#podsOn.set(newNode, present.add(key))
  }
}

/** Whether a Pod is ready, not terminating and outside kube-system. */
function isReady(pod: JsonObject): boolean {
  if (textAt(pod, "metadata", "namespace") === "kube-system" || textAt(pod, "metadata", "deletionTimestamp") !== "")
    return false
  return listAt(pod, "status", "conditions").some(({ type, status }) => type === "Ready" && status === "True")
}
