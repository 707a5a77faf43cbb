// A local cluster's nodes are containers, whose ports can be published on localhost when the cluster is created.
import { deepFreeze } from "../../../core/base/freeze.ts"
import type { Context } from "../../../core/sim/types.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { networkOf, type HostNetwork } from "../../../machine/net/host-network.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import { note, type ClusterNode } from "./cluster.ts"

export const forwardOperation = "forward ports"

export function setForwardedPorts(context: Context, ports: unknown): true {
  const network = networkOf(context)
  // The bindings keep other programs, such as kubectl port-forward, off these ports.
  for (const port of Object.keys(network.forwardedPorts ?? {})) context.unbind(`tcp/127.0.0.1:${port}`)
  network.forwardedPorts = deepFreeze(ports as NonNullable<HostNetwork["forwardedPorts"]>)
  for (const port of Object.keys(network.forwardedPorts)) context.bind(`tcp/127.0.0.1:${port}`)
  context.changed()
  return true
}

/** Consecutive ports of the laptop, and those of a node that they lead to. */
export interface PublishedPorts {
  readonly hostPort: number
  readonly nodePort: number
  readonly count: number
  readonly node: ClusterNode
}

/** Reads Docker's `[ADDRESS:]HOST[-LAST]:NODE[-LAST][/tcp]`. */
export function parsePorts(text: string, node: ClusterNode): PublishedPorts {
  const match = /^(?:[\d.]+:)?(\d+)(?:-(\d+))?:(\d+)(?:-(\d+))?(?:\/tcp)?$/i.exec(text)
  if (!match)
    throw commandError(`the port mapping "${text}" is invalid or not simulated: give two TCP ports, as in 8080:30080`)
  const [hostPort, nodePort] = [Number(match[1]), Number(match[3])]
  const [hostLast, nodeLast] = [Number(match[2] ?? hostPort), Number(match[4] ?? nodePort)]
  const count = hostLast - hostPort + 1
  const isInRange = Math.min(hostPort, nodePort, count) > 0 && Math.max(hostLast, nodeLast) <= 65_535
  if (!isInRange || nodeLast - nodePort + 1 !== count) throw commandError(`invalid port mapping "${text}"`)
  return { hostPort, nodePort, count, node }
}

/** Replaces the ports that were published before. */
export function* publishPorts(ranges: readonly PublishedPorts[]): NetworkRun<void> {
  const entries = ranges.flatMap(({ hostPort, nodePort, count, node: { address } }) =>
    Array.from({ length: count }, (_, i) => [hostPort + i, { protocol: "tcp", address, port: nodePort + i }] as const),
  )
  yield { type: "operation", operation: forwardOperation, args: [Object.fromEntries(entries)] }
  for (const { hostPort, nodePort, count, node } of ranges) {
    const from = (first: number): string => (count === 1 ? String(first) : `${first}-${first + count - 1}`)
    yield* note(`localhost:${from(hostPort)} leads to ${node.name}:${from(nodePort)}.`)
  }
}
