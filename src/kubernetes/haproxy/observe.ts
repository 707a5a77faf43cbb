import type { Host } from "../../core/sim/host.ts"
import { clientsOf, isUp, type ProxyState } from "./state.ts"

export type HaproxyView = {
  /** The ports that it listens on, and those of them that are in HTTP mode. */
  readonly ports: readonly number[]
  readonly httpPorts: readonly number[]
  readonly servers: readonly {
    /** "BACKEND/NAME" */
    readonly id: string
    readonly address: string
    readonly port: number
    /** A server without a health check gets connections like one that is up. */
    readonly state: "up" | "down" | "unchecked" | "disabled"
    /** HAProxy's description of the last health check. */
    readonly lastCheck: string
    readonly connections: number
  }[]
}

/** What a running HAProxy listens on, and what it knows of the servers that its frontends use. */
export function viewHaproxy({ actors, condition }: Host): HaproxyView | undefined {
  const actor = actors.find((each) => each?.program === "haproxy" && each.condition !== "ended")
  if (!actor || condition === "down") return undefined
  const state = actor.state as ProxyState
  const { listeners, backends } = state.settings
  const servers = backends
    .filter(({ name }) => listeners.some(({ backend }) => backend === name))
    .flatMap((backend) => backend.servers)
  return {
    ports: [...new Set(listeners.map(({ port }) => port))],
    httpPorts: listeners.filter(({ mode }) => mode === "http").map(({ port }) => port),
    servers: servers.map((server) => ({
      id: server.id,
      address: server.address,
      port: server.port,
      state: server.disabled ? "disabled" : !server.check ? "unchecked" : isUp(state, server) ? "up" : "down",
      lastCheck: state.health.get(server.id)?.reason ?? "",
      connections: clientsOf(state, server).length,
    })),
  }
}
