// Who calls whom, and where it breaks. The page draws it together with the graph, which has the cards' objects.
import type { CallKind } from "../../core/api/calls/contract.ts"
import type { Values, Words } from "../../teaching/diagnosis/phrases.ts"
import type { Fact } from "./fact.ts"
import type { Field } from "./path.ts"

export { callKinds, type CallKind } from "../../core/api/calls/contract.ts"
export { callsVariable } from "../../core/api/calls/stated-calls.ts"
export { quoted } from "../../machine/shell/quote.ts"

export interface SystemMap {
  readonly workloads: readonly MapWorkload[]
  /** By the key of a Service, the workloads behind it. They stay while they have no Pods, or the selector is wrong. */
  readonly backends: Readonly<Record<string, readonly string[]>>
  readonly entrances: readonly MapEntrance[]
  readonly calls: readonly MapCall[]
  /** Empty while causes are hidden. The one that explains the most comes first. */
  readonly faults: readonly CardFault[]
  /** The visitors, browser or terminal whose latest requests fail, and the card at which they do. */
  readonly failingSources: readonly { readonly source: string; readonly card: string }[]
}

export interface MapWorkload {
  readonly key: string
  /** Whether it is a database, a cache or a queue, to judge by its ports. */
  readonly isStore: boolean
  /** Its usual Service, for a call that the user adds. */
  readonly service?: { readonly name: string; readonly namespace: string; readonly port: number } | undefined
  /** The containers whose calls can be changed, the main one first. */
  readonly editable: readonly CallsVariable[]
}

/** ORRERY_CALLS in a workload's template. */
export interface CallsVariable {
  readonly container: string
  /** Whether kubectl needs the container's name. */
  readonly hasSiblings: boolean
  readonly value: string
}

/** A Service, an Ingress or a Gateway at which requests enter the system. */
export interface MapEntrance {
  readonly key: string
  /** Such as "LoadBalancer", "NodePort", "Ingress" or "Gateway". */
  readonly type: string
  /** False for a Service that only visitors inside the cluster can use. */
  readonly isExposed: boolean
  /** Where visitors would send their requests, such as "node:31000". */
  readonly target: string | undefined
}

export interface MapCall {
  /** It stays the same when the kind changes. */
  readonly id: string
  /** The key of the calling workload. */
  readonly from: string
  /**
   * The key of a Service or a workload. For a wrong name, it is the Service that was probably meant, or else one that
   * does not exist. Undefined for an address outside the cluster.
   */
  readonly to: string | undefined
  /** "seen": the manifest has no such address, but a simulated program has connected. */
  readonly kind: CallKind | "seen"
  /** Undefined for a call that was seen, and while causes are hidden. */
  readonly source?: CallSource | undefined
  /** Set if its address comes with a whole ConfigMap or Secret that several workloads get. */
  readonly isDoubtful?: true | undefined
  /** "passes": its cause is further on, or in the lookup of its name. */
  readonly failure?: "stops" | "blocked" | "passes" | undefined
  /** The NetworkPolicies that block it. */
  readonly policies?: string | undefined
}

/** Where a manifest has a call's address. */
export interface CallSource {
  /** "cart:7070" */
  readonly address: string
  /** Undefined if ORRERY_CALLS could not name the address without giving a Secret away. */
  readonly container: string | undefined
  /** The variable, command or ConfigMap. */
  readonly origin: string
  readonly field: Field
  /** The entries of ORRERY_CALLS that are about it, without their kinds. */
  readonly entries: readonly string[]
  /** Whether only ORRERY_CALLS has it. */
  readonly isAdded: boolean
}

export type FaultName =
  | "scaledToZero"
  | "noPods"
  | "starting"
  | "podsFail"
  | "lacksPods"
  | "nodeLost"
  | "somePodsFail"
  | "serviceBroken"
  | "selectsOthers"
  | "noService"
  | "noWorkload"
  | "deleted"
  | "wrongName"
  | "changedName"
  | "ownPod"
  | "unknownName"
  | "wrongPort"
  | "portClosed"
  | "policy"
  | "entrancePolicy"
  | "dnsPolicy"
  | "dnsDown"
  | "unreachable"
  | "errors"
  | "silent"
  | "broken"
  | "callsFail"
  | "waits"

/** What is wrong with one card. */
export interface CardFault {
  readonly key: string
  /** "suspect" is a cause that may be none: it rests on a doubtful call, or ends by itself. */
  readonly role: "cause" | "suspect" | "affected"
  readonly say: FaultName
  readonly about: Values
  /** The words of a card that say more. */
  readonly detail?: Fact | undefined
  /** The sentences of a path that say more. */
  readonly sentences?: readonly Words[] | undefined
  /** The line to correct. */
  readonly field?: Field | undefined
  /** Set if the visitors' failing requests lead to it. */
  readonly reachesVisitors?: true
}

/** The requests from one card to another in the last seconds. */
export interface CallRate {
  readonly perSecond: number
  /** Estimated from the requests that were followed. Undefined if none was. */
  readonly failingShare: number | undefined
}

/** A Service with one workload is the way into that workload's card. Any other has a card of its own. */
export function cardOfStop(key: string, backends: SystemMap["backends"]): string {
  const [only, ...others] = backends[key] ?? []
  return only !== undefined && others.length === 0 ? only : key
}

/** `from` and `to` are cards. */
export const arrowId = (from: string, to: string): string => `${from} ${to}`
