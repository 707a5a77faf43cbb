import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { allClaimsOf } from "../../../core/api/rules/volume-matching.ts"
import { plugin, reject } from "../framework.ts"
import { existingClaims } from "./pod-claims.ts"

const name = "VolumeRestrictions"
const inUse = reject(
  name,
  "Unschedulable",
  "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod",
)

interface Exclusive {
  readonly claims: readonly string[]
  /** How many Pods on any node use one of them. */
  readonly users: number
}

const conflicts = (other: Pod, pod: Pod, claims: readonly string[]): boolean =>
  other.metadata.namespace === pod.metadata.namespace && allClaimsOf(other).some((claim) => claims.includes(claim))

/** Only one Pod in the cluster may use a ReadWriteOncePod claim. Preemption can free it. */
export const volumeRestrictions = plugin<Exclusive>({
  name,
  preFilter(pod, snapshot) {
    const claims = existingClaims(snapshot, pod)
      .filter(({ spec }) => spec?.accessModes?.includes("ReadWriteOncePod"))
      .map(({ metadata }) => metadata.name)
    if (claims.length === 0) return { type: "skip" }
    const users = snapshot.nodes.flatMap(({ pods }) => pods).filter((other) => conflicts(other.pod, pod, claims)).length
    return { type: "go", state: { claims, users } }
  },
  filter: (_pod, _node, { users }) => (users > 0 ? inUse : undefined),
  changeState: (state, pod, other, _node, by) =>
    conflicts(other.pod, pod, state.claims) ? { ...state, users: state.users + by } : state,
  wokenBy: [
    { on: "pods", actions: ["delete"] },
    { on: "nodes", actions: ["add"] },
    { on: "storage", actions: ["add"] },
  ],
})
