import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { controllerOf } from "../../core/api/meta.ts"
import { fromMap, matches, type Labels } from "../../core/api/selectors.ts"
import { systemNamespaces } from "../../core/base/addons.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { contextOf } from "../../teaching/diagnosis/blockers.ts"
import { snapshotOfObjects } from "../../teaching/diagnosis/facts/snapshot.ts"
import type { DiagnosisContext } from "../../teaching/diagnosis/rule.ts"
import { storedKey } from "../../world/cluster/etcd-keys.ts"
import type { Fact, GraphEdge, GraphObject, ObjectGraph } from "../protocol/diagram.ts"
import type { Seen } from "../protocol/knowledge.ts"
import type { NodeView, PodView, ResourceView } from "../protocol/protocol.ts"
import { diagnosed } from "../views/graph/diagnosed.ts"
import { describeObject, drawnKindOf, othersMax, podsMax } from "../views/graph/graph.ts"
import { ObjectIndex, pluralOf } from "../views/graph/object-index.ts"
import { viewNode } from "../views/node-view.ts"
import { ObjectTracker } from "../views/object-changes.ts"
import { viewPod } from "../views/pod-view.ts"
import { nodeOfRow, podOfRow, readyCount, resourceOfRow } from "./row-views.ts"
import type { Sighting } from "./sightings.ts"
import { textAt } from "../../core/base/json-path.ts"

export const staleAfter = seconds(30)

/**
 * The facts that come from an object alone. Others, such as "no Pod matches", are conclusions from objects that may not
 * have been listed.
 */
const ownFacts: ReadonlySet<string> = new Set([
  "cannotCreatePods",
  "containers",
  "exited",
  "imageNotFound",
  "initialising",
  "noNodeFits",
  "outOfMemory",
  "paused",
  "pullDenied",
  "pullFailed",
  "readinessFailing",
  "registryUnreachable",
  "requests",
  "rolloutTimedOut",
  "selector",
  "startFailed",
  "withSidecars",
])
const ownFact = (fact: Fact | undefined): Fact | undefined =>
  typeof fact === "object" && !ownFacts.has(fact.say) ? undefined : fact

/** One object, so that a diagnosis uses nothing that the learner has not seen. A Pod's node is taken to exist. */
function alone(key: string, { all }: ObjectIndex): DiagnosisContext {
  const object = (all.get(key) ?? {}) as JsonObject
  return contextOf(
    snapshotOfObjects(
      new Map([
        [key, object],
        [`nodes/${textAt(object, "spec", "nodeName")}`, {}],
      ]),
    ),
  )
}

const isSystem = (namespace = ""): boolean => systemNamespaces.includes(namespace)

/** Whether the whole object is the latest that the user has seen of it. */
const isCurrent = ({ isWhole, columns }: Sighting): boolean => isWhole && Object.keys(columns).length === 0

/** An object's topmost listed owner. Replicas belong together even if their ReplicaSet has not been listed. */
function workloadOf(key: string, all: ObjectIndex): string {
  const top = all.ancestry(key).at(-1) ?? key
  const object = all.all.get(top)
  const owner = object && controllerOf(object)
  if (!owner || owner.kind === "Node") return top
  const { namespace } = object.metadata
  const deployment = `deployments/${namespace}/${owner.name.replace(/-[^-]+$/, "")}`
  return owner.kind === "ReplicaSet" && all.all.has(deployment)
    ? deployment
    : `${owner.kind.toLowerCase()}s/${namespace}/${owner.name}`
}

/** The views of a cluster that has only the objects that commands have shown, each as it was shown. */
export class SeenCluster {
  readonly nodes = new Map<string, NodeView>()
  readonly pods = new Map<string, PodView>()
  readonly resources = new Map<string, ResourceView>()
  readonly #sightings: ReadonlyMap<string, Sighting>
  /** The objects that were printed in full. */
  readonly #whole: ObjectTracker

  constructor(sightings: ReadonlyMap<string, Sighting>, now: Micros, epochMicros: number) {
    this.#sightings = sightings
    this.#whole = new ObjectTracker(epochMicros)
    for (const sighting of sightings.values()) {
      const { key, at, columns } = sighting
      if (sighting.isWhole) this.#track(key, sighting.object)
      this.#addView(sighting, { at, stale: now - at >= staleAfter, columns }, epochMicros)
    }
    // Without its Node, a Pod would be described as bound to one that does not exist.
    for (const { node } of this.pods.values())
      if (!this.#whole.all.has(`nodes/${node}`))
        this.#track(`nodes/${node}`, { kind: "Node", metadata: { name: node } })
  }

  #track(key: string, object: JsonObject): void {
    this.#whole.apply({ key: storedKey(key), object, before: undefined, revision: 0 })
  }

  #addView(sighting: Sighting, seen: Seen, epochMicros: number): void {
    const { key, object, isWhole } = sighting
    if (pluralOf(key) === "pods") {
      const whole = isWhole ? viewPod(key, object as Pod, epochMicros, false) : undefined
      this.pods.set(key, { ...(whole && isCurrent(sighting) ? whole : podOfRow(sighting, epochMicros, whole)), seen })
    } else if (pluralOf(key) === "nodes") {
      const whole = isWhole ? viewNode(object, undefined, epochMicros) : undefined
      const view = isCurrent(sighting) ? whole : nodeOfRow(sighting, whole)
      if (view) this.nodes.set(key, { ...view, lastHeartbeatAt: undefined, seen })
    } else if (isCurrent(sighting) && pluralOf(key) !== "services") {
      this.resources.set(key, { ...this.#whole.resourceView(key, object), seen })
    } else {
      // A Service's health comes from its EndpointSlices, which are other objects.
      const summary = isCurrent(sighting) ? { summary: this.#whole.resourceView(key, object).summary } : {}
      this.resources.set(key, { ...resourceOfRow(sighting, epochMicros), ...summary, seen })
    }
  }

  graph(hiddenNamespaces: readonly string[]): ObjectGraph {
    // The page's filter offers only the namespaces that have been listed, so no other can be hidden.
    const hidden = hiddenNamespaces.filter((name) => this.#sightings.has(`namespaces/${name}`) && !isSystem(name))
    const isFolded = ({ key, object }: Sighting): boolean =>
      hiddenNamespaces.includes("kube-system") && isSystem(object.metadata.namespace) && !this.#hasProblem(key)
    const all = new ObjectIndex(new Map([...this.#sightings].map(([key, { object }]) => [key, object])))
    const whole = new ObjectIndex(this.#whole.all)
    const listed = [...this.#sightings.values()].filter(
      ({ key, object }) => drawnKindOf(key) && !hidden.includes(object.metadata.namespace ?? ""),
    )
    const visible = listed.filter((sighting) => !isFolded(sighting))
    const drawn = [
      ...visible.filter(({ key }) => !this.pods.has(key)).slice(0, othersMax),
      ...visible.filter(({ key }) => this.pods.has(key)).slice(0, podsMax),
    ]
    const cards = drawn.flatMap((sighting) => this.#card(sighting, all, whole) ?? [])
    const keys = new Set(cards.map(({ object }) => object.key))
    return {
      objects: cards.map(({ object }) => object),
      edges: cards.flatMap(({ edges }) => edges.filter(({ from, to }) => keys.has(from) && keys.has(to))),
      allocation: {},
      omitted: visible.length - drawn.length,
      folded: listed.length - visible.length,
      unscheduled: cards.filter(({ object }) => object.pod?.node === "").length,
    }
  }

  #hasProblem(key: string): boolean {
    const { look = "none" } = this.pods.get(key) ?? this.resources.get(key) ?? {}
    return !["ready", "completed", "none"].includes(look)
  }

  #card(
    sighting: Sighting,
    all: ObjectIndex,
    whole: ObjectIndex,
  ): { readonly object: GraphObject; readonly edges: readonly GraphEdge[] } | undefined {
    const { key, object, columns, isWhole } = sighting
    const pod = this.pods.get(key)
    const resource = this.resources.get(key)
    const view = pod ?? resource
    const kind = drawnKindOf(key)
    const described = isWhole ? describeObject(key, this.#whole, whole) : undefined
    if (!view?.seen || !kind) return undefined
    const current = isCurrent(sighting) && described ? diagnosed(described.object, alone(key, whole)) : undefined
    const owner = all.ownerKey(object)
    const selected = this.#selectedBy(sighting)
    const isController = kind.role === "workload" || kind.role === "revision"
    const card: GraphObject = {
      key,
      kind: object.kind,
      namespace: view.namespace,
      name: view.name,
      role: isController ? (owner === undefined ? "workload" : "revision") : kind.role,
      look: view.look,
      status: pod ? `${pod.status} ${pod.ready}`.trim() : (resource?.summary ?? ""),
      count: pod ? undefined : (current?.count ?? readyCount(columns)),
      detail: ownFact(current?.detail),
      problem: ownFact(current?.problem),
      workload: workloadOf(selected[0]?.key ?? key, all),
      ...(kind.role === "service" && resource && { address: resource.summary }),
      seen: view.seen,
      ...(pod && { pod: { node: pod.node, ip: pod.ip, restarts: pod.restarts, standIn: pod.standIn } }),
    }
    const references = (described?.references ?? []).filter(({ type }) => type !== "owns" && kind.role !== "service")
    const edges: readonly GraphEdge[] = [
      ...(owner === undefined ? [] : [{ from: owner, to: key, type: "owns", state: "active" } as const]),
      ...references.map(({ key: other, type, reversed }): GraphEdge => {
        const [from, to] = reversed ? [other, key] : [key, other]
        return { from, to, type, state: "active" }
      }),
      ...selected.map(({ key: to, look }): GraphEdge => {
        return { from: key, to, type: "selects", state: look === "ready" ? "active" : "inactive" }
      }),
    ]
    return { object: card, edges }
  }

  /** The Pods that a Service selects, as far as its selector and their labels have been shown. */
  #selectedBy({ key, object }: Sighting): readonly PodView[] {
    const { spec } = object as { readonly spec?: { readonly selector?: Labels } }
    const selector = fromMap(pluralOf(key) === "services" ? (spec?.selector ?? {}) : {})
    if (selector.length === 0) return []
    return [...this.pods.values()].filter(
      ({ namespace, labels }) => namespace === object.metadata.namespace && matches(selector, labels),
    )
  }
}
