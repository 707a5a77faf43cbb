// The way by which requests to an address enter the cluster. It follows from the present state, so a paused or rewound
// cluster has it too.
import type { Kernel } from "../../../core/sim/kernel.ts"
import { viewLoadBalancers } from "../../observers/load-balancer-view.ts"
import type { Balancer, Entrance } from "../../protocol/visits.ts"
import type { AddressBook } from "./address-book.ts"
import type { Addressee } from "./addressee.ts"
import { routesBehindService, routesOnNode } from "./proxies.ts"

/** Where a client sends its requests. With several addresses, it uses them in turn. */
export interface Destination {
  readonly addresses: readonly string[]
  readonly port: number
  /** The Host header. */
  readonly host: string
}

export interface Way {
  readonly stages: readonly (readonly string[])[]
  readonly entrances: readonly Entrance[]
}

export const noWay: Way = { stages: [], entrances: [] }

export const wayThrough = (...stops: readonly string[]): Way => ({ stages: stops.map((stop) => [stop]), entrances: [] })

/** The nodes that fail a load balancer's health check, by the key of its Service. */
export type UnhealthyNodes = (service: string) => readonly string[]

export function unhealthyNodesIn(kernel: Kernel): UnhealthyNodes {
  const cloud = kernel.hosts.find(({ id, spec }) => spec.facts["role"] === "cloud" && kernel.owns(id))
  return (service) =>
    (cloud && viewLoadBalancers(cloud).find((each) => `services/${each.service}` === service)?.unhealthy) ?? []
}

export function wayTo(book: AddressBook, { addresses, port, host }: Destination, unhealthy: UnhealthyNodes): Way {
  const addressees = addresses.flatMap((address): Addressee | [] => book.at({ address, port }) ?? [])
  const [first] = addressees
  if (!first) return noWay
  const ids = addressees.map(({ id }) => id)
  if (first.type === "tunnel") return { stages: first.isOpen ? [ids, [first.pod]] : [ids], entrances: [first] }
  const routes =
    first.type === "card" ? routesOnNode(book, first.id, port, host) : routesBehindService(book, first.service, host)
  const balancers = first.type === "balancer" ? [first] : []
  if (routes) {
    const stages = [balancers.map(({ id }) => id), routes].filter(({ length }) => length > 0)
    return { stages, entrances: balancers }
  }
  if (first.type === "balancer") return wayBehind(book, first, port, unhealthy)
  if (first.type === "node-port") return { stages: [ids, [first.service]], entrances: book.portsLike(first) }
  return { stages: [ids], entrances: [] }
}

function wayBehind(book: AddressBook, balancer: Balancer, port: number, unhealthy: UnhealthyNodes): Way {
  const { id, service } = balancer
  const nodePort = book.service(service)?.spec?.ports?.find((each) => each.port === port)?.nodePort
  if (!nodePort) return { stages: [[id]], entrances: [balancer] }
  const ports = book.portsLike({ service, port: nodePort })
  const failing = unhealthy(service)
  const used = ports.filter(({ node }) => !failing.includes(node)).map((each) => each.id)
  return { stages: used.length > 0 ? [[id], used, [service]] : [[id]], entrances: [balancer, ...ports] }
}
