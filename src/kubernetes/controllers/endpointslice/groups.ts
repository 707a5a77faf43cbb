import { byText } from "../../../core/api/go-json.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { groupBy } from "../../../core/base/group.ts"
import { cacheHash } from "../../../core/base/hash.ts"
import { incrementalGroups, incrementalMap, type Group as Labelled } from "../../../core/base/incremental.ts"
import { derived, memoised } from "../../../core/base/memo.ts"
import { hasEndpoint } from "../endpoints/service-pods.ts"
import type { Group } from "./changes.ts"
import { endpointOf, portsOf, zoneOf, type Endpoint, type Port } from "./endpoint.ts"

interface Label {
  readonly ports: readonly Port[]
  /** False for Pods that have no address of the type, or whose Node is unknown. */
  readonly isListed: boolean
}

type Sorter = (pods: readonly Pod[]) => readonly Labelled<Label, Endpoint>[]

/**
 * A Service's endpoints of one address type, grouped by their ports, since a named port may resolve differently in each
 * Pod. Groups and endpoints are sorted by Pod name.
 */
export function groupsOf(
  service: Service,
  addressType: string,
  pods: readonly Pod[],
  nodes: readonly Node[],
): readonly Group[] {
  const sorter = sorterFor(service)(addressType)(nodes)
  const sorted = sorter(pods).toSorted((a, b) => byPodName(a.items[0], b.items[0]))
  return [...groupBy(sorted, ({ label }) => JSON.stringify(label.ports)).values()].map((ofPorts) => ({
    ports: ofPorts[0]?.label.ports ?? [],
    endpoints: ofPorts.find(({ label }) => label.isListed)?.items ?? [],
  }))
}

/**
 * An endpoint is computed once for each version of its Pod, so successive slices share the unchanged ones. All are
 * recomputed when a Node is added, is deleted or changes its zone.
 */
const sorterFor = derived((service: Service) =>
  memoised((addressType) => {
    const placesOf = incrementalMap((node: Node) => `${node.metadata.name} ${zoneOf(node)}`)
    let last: { readonly places: string; readonly sorter: Sorter } | undefined
    return (nodes: readonly Node[]): Sorter => {
      const places = placesOf(nodes).join()
      if (last?.places !== places) last = { places, sorter: newSorter(service, addressType, nodes) }
      return last.sorter
    }
  }),
)

function newSorter(service: Service, addressType: string, nodes: readonly Node[]): Sorter {
  const nodesByName = new Map(nodes.map((node) => [node.metadata.name, node]))
  return incrementalGroups((pod: Pod): (readonly [Label, Endpoint])[] => {
    if (!hasEndpoint(pod, true)) return []
    const node = nodesByName.get(pod.spec.nodeName ?? "")
    const endpoint = deepFreeze(endpointOf(pod, node, service, addressType))
    cacheHash(endpoint)
    const isPlaced = node !== undefined || service.spec?.publishNotReadyAddresses === true
    return [[{ ports: portsOf(service, pod), isListed: isPlaced && endpoint.addresses.length > 0 }, endpoint]]
  }, byPodName)
}

const byPodName = (a: Endpoint | undefined, b: Endpoint | undefined): number =>
  byText(a?.targetRef?.name ?? "", b?.targetRef?.name ?? "")
