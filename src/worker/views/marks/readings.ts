// What a card lists on request, line by line: a node's routes, a container's settings and a workload's field managers.
import { listAt, textAt } from "../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import type { Host } from "../../../core/sim/host.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { boundingSet } from "../../../machine/containers/security.ts"
import type { Route } from "../../../machine/net/places.ts"
import { clusterDns, nodeResolver, parseResolvConf } from "../../../machine/net/resolver.ts"
import { networkOn } from "../../../world/cluster/service-rules.ts"
import type { ReadingFact } from "../../../world/scenarios/direction.ts"
import type { Reading, ReadingWords } from "../../protocol/marks.ts"
import { abbreviated, type RunningContainer } from "./containers.ts"

const readingsMax = 6
const podDevices = /^(cni0|flannel\.\d+)$/
const tokenDirectory = /\/secrets\/kubernetes\.io\/serviceaccount$/
/** The fields that people and controllers usually compete for. */
const contestedFields = ["replicas", "template"]

/** Its routes to Pods: through its bridge, through a tunnel, or to another node. */
export function routeReadings(host: Host, kernel: Kernel): readonly Reading[] {
  const wayOf = ({ via, device }: Route): ReadingWords | undefined => {
    if (podDevices.test(device)) return { say: device === "cni0" ? "ownPods" : "tunnel", about: { device } }
    const next = kernel.hosts.find(({ spec }) => via !== undefined && spec.facts["address"] === via)
    return next && { say: "via", about: { node: next.spec.name } }
  }
  const routes = [...(networkOn(host)?.routes.values() ?? [])].filter(({ to }) => !to.endsWith("/0"))
  return routes
    .flatMap((route): Reading | [] => {
      const value = wayOf(route)
      return value ? { label: route.to, value } : []
    })
    .slice(0, readingsMax)
}

function dnsReadings({ files }: RunningContainer): readonly Reading[] {
  const { servers, search, ndots } = parseResolvConf(files["/etc/resolv.conf"] ?? "")
  const [address] = servers
  if (address === undefined) return []
  const say = address === clusterDns.address ? "clusterDns" : address === nodeResolver ? "nodeResolver" : undefined
  return [
    { label: { say: "nameServer" }, value: say ? { say, about: { address } } : address },
    { label: { say: "searchDomains" }, value: String(search.length) },
    { label: "ndots", value: String(ndots) },
  ]
}

/** Each line has the riskiest value of all containers, so that a hardened sidecar cannot hide one that runs as root. */
function securityReadings(containers: readonly RunningContainer[]): readonly Reading[] {
  const settings = containers.map(({ security }) => security)
  if (settings.length === 0) return []
  const users = new Set(settings.map(({ user }) => user.uid))
  const capabilities = Math.max(...settings.map((security) => boundingSet(security).length))
  const isWritable = settings.some(({ readOnlyRoot }) => !readOnlyRoot)
  const isUnfiltered = settings.some(({ seccomp }) => !seccomp)
  return [
    { label: { say: "user" }, value: users.has(0) ? "root" : [...users].join(", "), isRisky: users.has(0) },
    { label: { say: "capabilities" }, value: String(capabilities), isRisky: capabilities > 0 },
    { label: { say: "rootFiles" }, value: { say: isWritable ? "writable" : "readOnly" }, isRisky: isWritable },
    { label: { say: "seccomp" }, value: { say: isUnfiltered ? "off" : "on" }, isRisky: isUnfiltered },
  ]
}

function tokenReadings(containers: readonly RunningContainer[]): readonly Reading[] {
  const isMounted = containers.flatMap(({ mounts }) => mounts).some(({ path }) => tokenDirectory.test(path))
  return [{ label: { say: "token" }, value: { say: isMounted ? "mounted" : "notMounted" } }]
}

/** The DNS settings belong to the Pod, so they are read from any one container. */
export function podReadings(
  containers: readonly RunningContainer[],
  facts: readonly ReadingFact[],
): readonly Reading[] {
  const [first] = containers
  if (!first) return []
  return [
    ...(facts.includes("dns") ? dnsReadings(first) : []),
    ...(facts.includes("security") ? securityReadings(containers) : []),
    ...(facts.includes("token") ? tokenReadings(containers) : []),
  ]
}

/** Who owns a workload's replica count, and who a part of its Pod template. */
export function managerReadings(workload: JsonObject): readonly Reading[] {
  const entries = listAt(workload, "metadata", "managedFields")
  return contestedFields.flatMap((field): Reading | [] => {
    const owners = entries.filter(({ fieldsV1 }) => {
      const spec = isObject(fieldsV1) ? fieldsV1["f:spec"] : undefined
      return isObject(spec) && `f:${field}` in spec
    })
    const managers = new Set(owners.map((entry) => abbreviated(textAt(entry, "manager"))))
    return managers.size > 0 ? { label: { say: "ownerOf", about: { field } }, value: [...managers].join(", ") } : []
  })
}
