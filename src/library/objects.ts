// Reads and watches objects in etcd, as a scenario's expressions do. It sends no requests, so it changes nothing.
import type { Kind } from "../core/api/kind.ts"
import type { ApiObject } from "../core/api/meta.ts"
import { NoValue } from "../core/cel/values.ts"
import { readerOfKernel } from "../world/cluster/cluster-reader.ts"
import { etcdRevision } from "../world/cluster/observe.ts"
import type { EtcdReader } from "../world/scenarios/conditions/cluster-reader.ts"
import { etcdDown, kindOf, selected } from "../world/scenarios/conditions/objects.ts"
import { checkOptions, checkType, copyAsJson } from "./arguments.ts"
import type { ListOptions, WatchEvent } from "./contract.ts"
import { invalid, OrreryError } from "./errors.ts"
import type { Simulation } from "./simulation.ts"

export function getObject(simulation: Simulation, kindName: string, name: string, namespace = "default"): unknown {
  checkType("name", name, "string")
  if (namespace === "*") throw invalid('namespace: get reads one namespace; use list to search "*"')
  const store = storeOf(simulation)
  const kind = kindNamed(store, kindName)
  const object = store.object(kind, name, namespace)
  return object && copyOf(kind, object)
}

export function listObjects(simulation: Simulation, kindName: string, options: ListOptions): unknown[] {
  const store = storeOf(simulation)
  const kind = kindNamed(store, kindName)
  return queryOf(kind, options)(store).map((object) => copyOf(kind, object))
}

/** Compares the matching objects after each write, so it also follows a restore of etcd and a change of labels. */
export function watchObjects(
  simulation: Simulation,
  kindName: string,
  listener: (event: WatchEvent<unknown>) => void,
  options: ListOptions,
): () => void {
  checkType("listener", listener, "function")
  const first = storeOf(simulation)
  const kind = kindNamed(first, kindName)
  const query = queryOf(kind, options)
  const prefixes = [first.keyOf(kind)]
  const byUid = (store: EtcdReader) => new Map(query(store).map((object) => [object.metadata.uid, object]))
  let [known, revision] = [byUid(first), first.revision]
  const report = (type: WatchEvent["type"], object: ApiObject): void => {
    if (simulation.observers.has(observer)) listener({ type, object: copyOf(kind, object), time: simulation.now / 1e6 })
  }
  function observer(): void {
    const store = etcdRevision(simulation.kernel) === revision ? undefined : readerOfKernel(simulation.kernel).store
    if (!store) return
    const hasChanges = store.revision < revision || store.hasChangesSince(revision, prefixes)
    revision = store.revision
    if (!hasChanges) return
    const before = known
    known = byUid(store)
    for (const [uid, object] of before) if (!known.has(uid)) report("DELETED", object)
    for (const [uid, object] of known) {
      const version = before.get(uid)?.metadata.resourceVersion
      if (version !== object.metadata.resourceVersion) report(version === undefined ? "ADDED" : "MODIFIED", object)
    }
  }
  simulation.observers.add(observer)
  return () => void simulation.observers.delete(observer)
}

function storeOf(simulation: Simulation): EtcdReader {
  const { store } = readerOfKernel(simulation.kernel)
  if (!store) throw new OrreryError("failed", etcdDown)
  return store
}

function kindNamed(store: EtcdReader, name: string): Kind {
  checkType("kind", name, "string")
  const kind = kindOf(store, name)
  if (kind instanceof NoValue) throw invalid(`the cluster has no kind "${name}"; see kubectl api-resources`)
  return kind
}

function queryOf(kind: Kind, options: ListOptions): (store: EtcdReader) => readonly ApiObject[] {
  checkOptions(options, { namespace: "string", selector: "string" })
  const { namespace = "default", selector = "" } = options
  return (store) => {
    const objects = selected(store.objects(kind, namespace === "*" ? undefined : namespace), selector)
    if (objects instanceof NoValue) throw invalid(`selector: ${objects.message}`)
    return objects
  }
}

const copyOf = ({ view }: Kind, object: ApiObject): unknown => copyAsJson("object", view?.fromStored(object) ?? object)
