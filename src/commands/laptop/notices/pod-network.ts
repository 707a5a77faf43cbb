// What Flannel leaves undone, which a real cluster would not mention.
import type { JsonObject } from "../../../core/base/json.ts"
import { podNetworkOf } from "../../../machine/config/cni.ts"
import type { Request } from "../../../machine/terminal/effects.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import { list, ofKind } from "./written.ts"

export function* podNetworkNotices(objects: readonly JsonObject[], request: Request): NetworkRun<readonly string[]> {
  const hasPolicy = ofKind(objects, "NetworkPolicy").length > 0
  if (!hasPolicy && !ofKind(objects, "DaemonSet").some(podNetworkOf)) return []
  const installed = ((yield* list(request, "/apis/apps/v1/daemonsets")) ?? []).map(podNetworkOf)
  if (!installed.includes("flannel")) return []
  if (!installed.includes("kindnet"))
    return hasPolicy ? ["this cluster's Pod network is Flannel, which does not enforce NetworkPolicies"] : []
  const advice = "To keep Flannel, run: kubectl -n kube-system delete daemonset kindnet"
  return hasPolicy ? [] : [`kindnet and Flannel are both installed, and overwrite each other's routes. ${advice}`]
}
