import { objectPath } from "../../core/api/path.ts"
import { aggregatedRules } from "../../core/api/rbac/aggregation.ts"
import type { Role } from "../../core/api/rbac/policy.ts"
import { equalJson, isObject } from "../../core/base/json.ts"
import { readOf, settled, sources, type Controller } from "./runtime/contract.ts"

const hasRulesOfOtherManager = ({ metadata }: Role): boolean =>
  (metadata.managedFields ?? []).some(
    ({ manager, fieldsV1 }) => manager !== "kube-controller-manager" && isObject(fieldsV1) && "f:rules" in fieldsV1,
  )

/** Keeps the rules of a ClusterRole with an `aggregationRule` equal to those of the ClusterRoles that it selects. */
export const clusterRoleAggregation: Controller = {
  name: "clusterrole-aggregation",
  account: "clusterrole-aggregation-controller",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["clusterRoles"],
  wakes({ key, object, before }, view) {
    if (!object?.metadata.labels && !before?.metadata.labels)
      return (object as Role | undefined)?.aggregationRule ? [key] : []
    return view
      .list<Role>("clusterRoles")
      .filter(({ aggregationRule }) => aggregationRule)
      .map(({ metadata }) => metadata.name)
  },
  reconcile(key, view) {
    const role = view.get<Role>("clusterRoles", key)
    if (!role?.aggregationRule) return settled
    const rules = aggregatedRules(role, view.list<Role>("clusterRoles"))
    if (equalJson(rules, role.rules ?? [])) return settled
    // Upstream uses server-side apply, in which an empty list leaves another manager's rules in place.
    if (rules.length === 0 && hasRulesOfOtherManager(role)) return settled
    const body = { ...role, rules }
    return {
      type: "write",
      writes: [
        { method: "PUT", path: objectPath(sources.clusterRoles, "", key), body, sees: { source: "clusterRoles", key } },
      ],
      because: {
        say: "clusterrole-aggregation/update",
        about: { name: key, rules: rules.length },
        read: [readOf(role)],
      },
    }
  },
}
