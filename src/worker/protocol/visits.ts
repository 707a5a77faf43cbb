// Who sends requests, by which way, and what became of single ones.
//
// A *stop* is the ID of a card that a request can pass: an object's key, a machine's name, "docker/NAME", or the ID of
// an entrance.
import type { Micros } from "../../core/base/time.ts"

export interface Visits {
  readonly sources: readonly Source[]
  readonly entrances: readonly Entrance[]
}

/** Simulated users, or a program on the learner's laptop. */
export interface Source {
  /** "users" for the first group of users, "users:FLOW" for any other, "browser" or "terminal". */
  readonly id: string
  readonly type: "users" | "browser" | "terminal"
  /** What it addresses, as it was typed. */
  readonly target: string
  /** Requests per second. Only users have a rate, and it is 0 once they have stopped. */
  readonly rate?: number
  /** How many of its latest requests were lost. "earlier": none of those, but some before. */
  readonly lost: "none" | "earlier" | "some" | "most"
  /** Set if some of them ended at the DNS lookup. */
  readonly hasFailedLookups?: true
  /**
   * The stops at which its requests enter, stage by stage. A request passes one stop of each stage. From the last stage
   * on, the graph's edges lead to the Pods. Empty if nothing has the address.
   */
  readonly way: readonly (readonly string[])[]
  /** The Service, Ingress or Gateway at which its requests used to enter, once that is deleted. */
  readonly missing?: { readonly kind: string; readonly name: string }
}

export type Entrance = Tunnel | Balancer | NodePort

/** What `kubectl port-forward` has opened. */
export interface Tunnel {
  readonly type: "tunnel"
  readonly id: string
  readonly port: number
  readonly pod: string
  /** False once the command has ended. */
  readonly isOpen: boolean
}

export interface Balancer {
  readonly type: "balancer"
  readonly id: string
  readonly service: string
  /** Empty while the cloud has not created it. */
  readonly address: string
}

/** A Service's port on one node. */
export interface NodePort {
  readonly type: "node-port"
  readonly id: string
  readonly service: string
  readonly node: string
  readonly port: number
}

/** The node of a `NodePort`, by its ID. */
export const nodeOfPort = (stop: string): string | undefined => /^port:(.+):\d+$/.exec(stop)?.[1]

/** A source's requests that have ended. One that got an HTTP error counts as lost. */
export interface Tally {
  readonly served: number
  readonly lost: number
}

/** The stops of one request, as far as it got. */
export interface Itinerary {
  /** A source's ID, or the key of the Pod that calls. */
  readonly source: string
  readonly stops: readonly string[]
}

export interface Loss extends Itinerary {
  /**
   * "error" is an HTTP error, and "silence" a timeout. "noEndpoint" is a refusal by a Service's rules. "failed" stands
   * for a cause that the run hides.
   */
  readonly failure: "refused" | "noEndpoint" | "silence" | "error" | "unresolved" | "failed"
  /** The status code of an HTTP error. */
  readonly status?: number
  /** The name that a Pod could not resolve. */
  readonly name?: string
}

/** One real request. It is sent again when its outcome or its last stop changes. */
export interface Journey extends Itinerary {
  readonly id: number
  readonly sentAt: Micros
  /** "waiting": neither answered nor given up yet. "unknown": it is tried again, or its end was not seen. */
  readonly outcome: "waiting" | "served" | "lost" | "unknown"
}
