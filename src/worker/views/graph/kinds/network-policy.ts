import {
  directionsOf,
  selectedPods,
  type NetworkPolicy,
} from "../../../../kubernetes/addons/kindnet/resolve-policies.ts"
import type { GraphKind } from "../contract.ts"
import { podKey } from "../object-index.ts"

export const networkPolicy: GraphKind<NetworkPolicy> = {
  kind: "NetworkPolicy",
  plural: "networkpolicies",
  role: "attachment",
  describe(policy, index) {
    const pods = selectedPods(policy, index.pods)
    const directions = directionsOf(policy)
    const count = directions.flatMap((direction): readonly unknown[] => policy.spec?.[direction] ?? []).length
    const oneDirection = directions.includes("ingress") ? "isolatesIngress" : "isolatesEgress"
    return {
      status: { say: directions.length > 1 ? "isolatesBoth" : oneDirection },
      detail: pods.length > 0 ? { say: "allowRules", about: { count } } : { say: "selectsNoPods" },
      references: pods.map((pod) => ({ key: podKey(pod), type: "protects" })),
    }
  },
}
