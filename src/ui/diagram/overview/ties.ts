import type { PodView, ResourceView } from "../../../protocol/protocol.ts"
import type { World } from "../../engine/world.ts"
import { clusterDns } from "./breaks.ts"
import { flowTo } from "../../traffic/service-rates.ts"

/** A line between two things of the picture that belong together. */
export interface Tie {
  readonly from: string
  readonly to: string
  /** Pods of one owner, a Service and a Pod behind it, or the way that a request of users went last. */
  readonly type: "owner" | "selector" | "way"
  /** Whether the Service sends anything there, or the request was answered. */
  readonly live: boolean
}

export interface Ties {
  /** Pods that stand out. */
  readonly marked: ReadonlySet<string>
  readonly lines: readonly Tie[]
}

type Known = Pick<World, "pods" | "resources" | "ownedBy" | "ofPlural"> & Partial<Pick<World, "traffic" | "hosts">>

/** More lines than this say no more. */
const linesMax = 120

export const noTies: Ties = { marked: new Set(), lines: [] }

/** What belongs to the object of this key: a Pod's siblings and Services, a Service's Pods, all Pods that a workload owns. */
export function tiesOf(key: string | undefined, known: Known): Ties {
  const pod = key === undefined ? undefined : known.pods.get(key)
  if (pod) return ofPod(pod, known)
  const resource = key === undefined ? undefined : known.resources.get(key)
  if (!resource) return noTies
  if (resource.endpoints) return ofService(resource, known)
  return { marked: new Set(podsOf(resource.uid, known)), lines: [] }
}

function ofPod(pod: PodView, known: Known): Ties {
  const siblings =
    pod.owner === ""
      ? []
      : (known.ownedBy.get(pod.owner)?.keys() ?? []).filter((key) => key !== pod.key && known.pods.has(key))
  const lines = siblings.slice(0, linesMax).map((key): Tie => ({ from: pod.key, to: key, type: "owner", live: true }))
  for (const service of known.ofPlural.get("services")?.values() ?? []) {
    const endpoint = service.endpoints?.find((each) => each.pod === pod.key)
    if (endpoint) lines.push({ from: service.key, to: pod.key, type: "selector", live: endpoint.ready })
  }
  return { marked: new Set(siblings), lines }
}

function ofService(service: ResourceView, known: Known): Ties {
  const { key, endpoints = [] } = service
  const pods = endpoints.filter(({ pod }) => known.pods.has(pod))
  return {
    marked: new Set(pods.map(({ pod }) => pod)),
    lines: [
      ...pods.slice(0, linesMax).map(({ pod, ready }): Tie => ({ from: key, to: pod, type: "selector", live: ready })),
      ...wayTo(service, known),
    ],
  }
}

/** To the DNS, where a name was asked for; and from the users through the Service's door to the Pod that their last request came to, as far as it got. */
function wayTo(service: ResourceView, { traffic, hosts, pods }: Known): readonly Tie[] {
  const path = traffic && flowTo(traffic, service)?.paths.toSorted((a, b) => b.number - a.number)[0]
  const users = [...(hosts?.values() ?? [])].find(({ role }) => role === "users")
  if (!path || !users) return []
  const live = /^\d+$/.test(path.outcome)
  const address = path.endpoint.split(":")[0] ?? ""
  const pod = address === "" ? undefined : [...pods.values()].find(({ ip }) => ip === address)
  const named: readonly Tie[] = path.name
    ? [{ from: users.name, to: clusterDns, type: "way", live: path.name.address !== "" }]
    : []
  return [
    ...named,
    { from: users.name, to: service.key, type: "way", live: live || pod !== undefined },
    ...(pod ? [{ from: service.key, to: pod.key, type: "way" as const, live }] : []),
  ]
}

/** Tells one way from another: it changes less often than requests come. */
export function wayText(key: string | undefined, known: Known): string {
  const service = key?.startsWith("services/") ? known.resources.get(key) : undefined
  return service
    ? wayTo(service, known)
        .map(({ to, live }) => `${to} ${live}`)
        .join()
    : ""
}

/** Pods below an owner, through what it owns: a Deployment's ReplicaSets, a CronJob's Jobs. */
function podsOf(uid: string, { ownedBy, pods }: Known): string[] {
  const found: string[] = []
  const owners = new Set([uid])
  for (const owner of owners)
    for (const owned of ownedBy.get(owner)?.values() ?? [])
      if (pods.has(owned.key)) found.push(owned.key)
      else owners.add(owned.uid)
  return found
}
