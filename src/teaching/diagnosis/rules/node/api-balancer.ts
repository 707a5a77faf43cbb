import { defineCause, type Reason } from "../../cause.ts"
import type { ClusterSnapshot, MachineState } from "../../facts/snapshot.ts"

const balancerDown = defineCause("not/api-balancer", {
  text: {
    unreachable: "The load balancer in front of the API servers cannot be reached.",
    stopped: "HAProxy, the load balancer in front of the API servers, is not running.",
    failed: "HAProxy, the load balancer in front of the API servers, cannot start: {{error}}",
    port: "HAProxy, the load balancer in front of the API servers, does not listen on port 6443.",
    http: "HAProxy, the load balancer in front of the API servers, is in HTTP mode and rejects the clients' TLS connections.",
    empty: "HAProxy, the load balancer in front of the API servers, has no server to send connections to.",
    down: "Every API server fails the health check of HAProxy, their load balancer: {{error}}",
  },
  gate: "apiServer",
})

const apiPort = 6443

/** Why the load balancer in front of the API servers relays no connections. Empty if it does, or there is none. */
export function balancerOutage({ machines }: ClusterSnapshot): readonly Reason[] {
  const machine = machines.find(({ processes }) => processes.some(({ name }) => name === "haproxy"))
  const problem = machine && problemOf(machine)
  return problem ? [balancerDown(problem, `hosts/${machine.name}`)] : []
}

function problemOf({ condition, cut, processes, haproxy }: MachineState): Readonly<Record<string, string>> | undefined {
  if (condition !== "up" || cut) return { context: "unreachable" }
  const process = processes.find(({ name }) => name === "haproxy")
  if (process?.error !== undefined) return { context: "failed", error: process.error }
  if (!haproxy || process?.condition !== "running") return { context: "stopped" }
  if (!haproxy.ports.includes(apiPort)) return { context: "port" }
  if (haproxy.httpPorts.includes(apiPort)) return { context: "http" }
  if (haproxy.servers.some(({ state }) => state === "up" || state === "unchecked")) return undefined
  const error = haproxy.servers.find(({ lastCheck }) => lastCheck !== "")?.lastCheck
  return error === undefined ? { context: "empty" } : { context: "down", error }
}
