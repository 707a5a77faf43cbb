import { world } from "./world.ts"

/**
 * The ID to select in the diagram for the subject of an event log line. A Node selects its machine, a leader election
 * Lease selects the process that uses it, and another object selects itself while it exists.
 */
export function selectionIdOf(subject: string): string | undefined {
  const { hosts, nodes, pods, resources } = world.getState()
  if (pods.has(subject) || resources.has(subject)) return subject
  const [kind, name = ""] = subject.split("/")
  if (kind === "leases") {
    for (const host of hosts.values())
      for (const process of host.processes) if (process.lease === subject) return `${host.name}/${process.name}`
    return undefined
  }
  const host = kind === "nodes" ? (nodes.get(name)?.host ?? name) : name
  return hosts.has(host) ? host : undefined
}
