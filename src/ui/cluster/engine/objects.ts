import { equalJson } from "../../../core/base/json.ts"
import { Table } from "../../../core/base/table.ts"
import type { Frame, PodView, ResourceView } from "../../../worker/protocol/protocol.ts"

/**
 * The page's copy of the cluster's objects, sorted by key and indexed for React components. Applying an update from the
 * engine (a frame) takes time in proportion to its changes. Untouched tables keep their identity, so a component that
 * selects `podsOn.get("node-1")` re-renders only for that node. Only {@link mergeChanged} modifies a table.
 */
export interface ObjectTables {
  readonly pods: Table<string, PodView>
  readonly resources: Table<string, ResourceView>
  /** Pods by node; those without one under "". */
  readonly podsOn: Table<string, Table<string, PodView>>
  /** Pods and resources by the uid of their controller. */
  readonly ownedBy: Table<string, Table<string, PodView | ResourceView>>
  /** Resources by the plural name of their kind, such as "deployments". */
  readonly ofPlural: Table<string, Table<string, ResourceView>>
  /** Object keys, by the object's UID. */
  readonly keyOf: Table<string, string>
}

export const noObjects: ObjectTables = {
  pods: new Table(),
  resources: new Table(),
  podsOn: new Table(),
  ownedBy: new Table(),
  ofPlural: new Table(),
  keyOf: new Table(),
}

/** Applies a frame's object changes. Returns the same value if there are none. */
export function mergeChanged(tables: ObjectTables, frame: Pick<Frame, "pods" | "resources" | "gone">): ObjectTables {
  const pods = frame.pods.filter((view) => !same(tables.pods.get(view.key), view))
  const resources = frame.resources.filter((view) => !same(tables.resources.get(view.key), view))
  const gone = frame.gone.filter((key) => tables.pods.has(key) || tables.resources.has(key))
  if (pods.length + resources.length + gone.length === 0) return tables
  const draft = new Draft(tables)
  for (const key of gone) draft.remove(key)
  for (const pod of pods) draft.putPod(pod)
  for (const resource of resources) draft.putResource(resource)
  return draft.done()
}

/**
 * Compares two objects by value. The casts are safe because they are plain JSON, like everything that the engine sends.
 */
const same = (a: PodView | ResourceView | undefined, b: PodView | ResourceView): boolean =>
  a !== undefined && equalJson(a, b)

/** A copy-on-write update: each table is cloned when it is first written to. */
class Draft {
  readonly #from: ObjectTables
  readonly #tables: { -readonly [K in keyof ObjectTables]: ObjectTables[K] }
  /** The inner tables that this draft has already cloned. */
  readonly #own = new Set<unknown>()

  constructor(from: ObjectTables) {
    this.#from = from
    const { pods, resources, podsOn, ownedBy, ofPlural, keyOf } = from
    this.#tables = { pods, resources, podsOn, ownedBy, ofPlural, keyOf }
  }

  done(): ObjectTables {
    return this.#tables
  }

  putPod(pod: PodView): void {
    const before = this.#tables.pods.get(pod.key)
    if (before && before.node !== pod.node) this.#drop("podsOn", before.node, pod.key)
    if (before) this.#forgetOwner(before, pod)
    this.#table("pods").set(pod.key, pod)
    this.#put("podsOn", pod.node, pod)
    this.#keep(pod)
  }

  putResource(resource: ResourceView): void {
    const before = this.#tables.resources.get(resource.key)
    if (before) this.#forgetOwner(before, resource)
    this.#table("resources").set(resource.key, resource)
    this.#put("ofPlural", pluralOf(resource.key), resource)
    this.#keep(resource)
  }

  remove(key: string): void {
    const pod = this.#tables.pods.get(key)
    const resource = this.#tables.resources.get(key)
    if (pod) {
      this.#table("pods").delete(key)
      this.#drop("podsOn", pod.node, key)
    }
    if (resource) {
      this.#table("resources").delete(key)
      this.#drop("ofPlural", pluralOf(key), key)
    }
    const gone = pod ?? resource
    if (gone) this.#forgetOwner(gone, undefined)
  }

  #keep(view: PodView | ResourceView): void {
    if (view.owner !== "") this.#put("ownedBy", view.owner, view)
    this.#table("keyOf").set(view.uid, view.key)
  }

  #forgetOwner(before: PodView | ResourceView, after: PodView | ResourceView | undefined): void {
    if (before.owner !== "" && before.owner !== after?.owner) this.#drop("ownedBy", before.owner, before.key)
    if (before.uid !== after?.uid && this.#tables.keyOf.get(before.uid) === before.key)
      this.#table("keyOf").delete(before.uid)
  }

  #table<K extends keyof ObjectTables>(name: K): ObjectTables[K] {
    if (this.#tables[name] === this.#from[name]) this.#tables[name] = this.#from[name].clone() as ObjectTables[K]
    return this.#tables[name]
  }

  #put(index: "podsOn" | "ownedBy" | "ofPlural", group: string, view: PodView | ResourceView): void {
    this.#group(index, group).set(view.key, view)
  }

  #drop(index: "podsOn" | "ownedBy" | "ofPlural", group: string, key: string): void {
    const left = this.#group(index, group)
    left.delete(key)
    if (left.size === 0) this.#table(index).delete(group)
  }

  #group(index: "podsOn" | "ownedBy" | "ofPlural", name: string): Table<string, PodView | ResourceView> {
    const groups = this.#table(index) as Table<string, Table<string, PodView | ResourceView>>
    let group = groups.get(name)
    if (group && this.#own.has(group)) return group
    group = group?.clone() ?? new Table()
    this.#own.add(group)
    groups.set(name, group)
    return group
  }
}

const pluralOf = (key: string): string => key.slice(0, key.indexOf("/"))
