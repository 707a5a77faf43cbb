// What holds back the running Pods of a machine. No API object records it, so observers read it from the machine.
import type { Micros } from "../../core/base/time.ts"
import type { HostNetwork } from "../net/host-network.ts"
import type { Rule } from "../net/places.ts"
import type { Host } from "../../core/sim/host.ts"
import { impairmentsOf, type Impairment } from "./impairments.ts"
import { cgroupsOf } from "./resources/cgroups.ts"
import { throttledContainers } from "./resources/throttled.ts"

export type DegradationKind = "throttled" | "volumeErrors" | "slowVolume" | "clockSkew" | "networkFault" | "dnsFault"

export interface Degradation {
  readonly kind: DegradationKind
  /** The Pod's UID. */
  readonly uid: string
  /** Absent if it affects the whole Pod. */
  readonly container?: string
}

const impairmentKinds: Readonly<Record<Impairment["type"], DegradationKind>> = {
  "volume error": "volumeErrors",
  "volume latency": "slowVolume",
  clock: "clockSkew",
}

export const degradationsOn = (host: Host, rules: readonly Rule[], now: Micros): readonly Degradation[] => [
  ...impairedContainers(host),
  ...podsWithNetworkFaults(host, rules),
  ...throttledContainers(host, now).map(({ uid, name }): Degradation => ({ kind: "throttled", uid, container: name })),
]

function impairedContainers({ disk, actors }: Host): readonly Degradation[] {
  // The monitor applies these faults, so a machine on which it never started has none.
  if (!actors.some((actor) => actor?.program === "resource-monitor")) return []
  const files = {
    read: (key: string) => disk.view.get(key),
    entries: (from: string, below: string) => disk.view.entries(from, below),
  }
  return cgroupsOf(files).flatMap(({ container, uid, name }) =>
    impairmentsOf(files, container).map(({ type }) => ({
      kind: impairmentKinds[type],
      uid,
      container: name.slice(name.indexOf("/") + 1),
    })),
  )
}

function podsWithNetworkFaults({ actors }: Host, rules: readonly Rule[]): readonly Degradation[] {
  const { network } = (actors[0]?.state ?? {}) as { readonly network?: HostNetwork }
  return rules
    .filter(({ pods }) => pods)
    .flatMap(({ from, to, effect }) =>
      [...from, ...to].flatMap((address): readonly Degradation[] => {
        const uid = network?.interfaces.get(address)?.pod
        return uid === undefined ? [] : [{ kind: effect.type === "dns" ? "dnsFault" : "networkFault", uid }]
      }),
    )
}
