// The names that a cluster has had. An address that is like none of them is assumed to be outside the cluster. Nothing
// is removed when an object is deleted, so a call to a deleted Service fails.
import { deepFreeze } from "../../base/freeze.ts"
import { groupBy } from "../../base/group.ts"
import { listAt, nameOf, numberAt, textAt, valueAt } from "../../base/json-path.ts"
import { equalJson, isObject, type JsonObject } from "../../base/json.ts"
import type { Labels } from "../selectors.ts"
import type { Address, Caller, ServiceName } from "./contract.ts"

export type KnownPort = {
  readonly port: number
  /** 0 if it is a name. */
  readonly targetPort: number
  readonly isUdp?: true
}

export type KnownService = ServiceName & {
  readonly type: "service"
  readonly clusterIP: string
  readonly ports: readonly KnownPort[]
  /** Absent if it leads to endpoints that were made by hand, or to an external name. */
  readonly selector?: Labels
  readonly externalName?: string
}

type KnownWorkload = ServiceName & { readonly type: "workload" }

/** The hosts that one version of a container was given, by setting. */
type KnownHosts = ServiceName & {
  readonly type: "hosts"
  readonly container: string
  readonly hosts: Readonly<Record<string, readonly string[]>>
}

export type DirectoryEntry = KnownService | KnownWorkload | KnownHosts

/** Oldest first. */
export type Directory = readonly DirectoryEntry[]

export const emptyDirectory: Directory = Object.freeze([])

const entriesMax = 3_000

const workloadKinds: ReadonlySet<string> = new Set(["Deployment", "StatefulSet", "DaemonSet", "ReplicationController"])

/** Undefined for an object that has no place in the directory. */
export function entryOf(object: JsonObject): KnownService | KnownWorkload | undefined {
  const kind = textAt(object, "kind")
  const isBarePod = kind === "Pod" && valueAt(object, ["metadata", "ownerReferences"]) === undefined
  if (kind !== "Service" && !isBarePod && !workloadKinds.has(kind)) return undefined
  const name = { namespace: textAt(object, "metadata", "namespace") || "default", name: nameOf(object) }
  if (kind !== "Service") return { type: "workload", ...name }
  const selector = valueAt(object, ["spec", "selector"])
  const externalName = textAt(object, "spec", "externalName")
  const hasSelector = isObject(selector) && Object.keys(selector).length > 0 && externalName === ""
  const ports = listAt(object, "spec", "ports").map((each): KnownPort => {
    const port = numberAt(each, "port")
    const targetPort = typeof each["targetPort"] === "string" ? 0 : numberAt(each, "targetPort") || port
    return { port, targetPort, ...(each["protocol"] === "UDP" && { isUdp: true }) }
  })
  return {
    type: "service",
    ...name,
    clusterIP: textAt(object, "spec", "clusterIP"),
    ports,
    ...(hasSelector && { selector: { ...selector } as Labels }),
    ...(externalName && { externalName }),
  }
}

export const settingOf = ({ origin, setting }: Address): string => (origin.type === "variable" ? origin.name : setting)

export function hostsEntryOf({ namespace, workload, container, addresses }: Caller): KnownHosts {
  const bySetting = groupBy(addresses, settingOf)
  const hosts = Object.fromEntries([...bySetting].map(([setting, same]) => [setting, same.map(({ host }) => host)]))
  return { type: "hosts", namespace, name: workload, container, hosts }
}

export const hasEntry = (directory: Directory, entry: DirectoryEntry): boolean =>
  directory.some((each) => each.name === entry.name && equalJson(each, entry))

/** A Service replaces its earlier version. */
export function withEntry(directory: Directory, entry: DirectoryEntry): Directory {
  if (hasEntry(directory, entry)) return directory
  const isReplaced = ({ type, namespace, name }: DirectoryEntry): boolean =>
    type === "service" && entry.type === "service" && name === entry.name && namespace === entry.namespace
  const kept = directory.filter((each) => !isReplaced(each))
  // A full directory forgets its oldest entry, and a Service last of all.
  const forgotten = kept.length < entriesMax ? undefined : (kept.find(({ type }) => type !== "service") ?? kept[0])
  return Object.freeze([...kept.filter((each) => each !== forgotten), deepFreeze(entry)])
}

/** The directory of a cluster that has only ever had these objects. */
export const directoryOf = (objects: readonly JsonObject[]): Directory =>
  deepFreeze(objects.flatMap((object) => entryOf(object) ?? []))
