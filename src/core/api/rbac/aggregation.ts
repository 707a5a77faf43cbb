import { fromObject, matches } from "../selectors.ts"
import type { Role } from "./policy.ts"
import { ruleText, type PolicyRule } from "./rules.ts"

/** The distinct rules of the ClusterRoles that a role's `aggregationRule` selects. `clusterRoles` are sorted by name. */
export function aggregatedRules(role: Role, clusterRoles: readonly Role[]): readonly PolicyRule[] {
  const rules = (role.aggregationRule?.clusterRoleSelectors ?? []).flatMap((object) => {
    const selector = fromObject(object)
    return clusterRoles
      .filter(({ metadata }) => metadata.name !== role.metadata.name)
      .filter(({ metadata }) => selector.ok && matches(selector.value, metadata.labels))
      .flatMap((source) => source.rules ?? [])
  })
  return [...new Map(rules.map((rule) => [ruleText(rule), rule])).values()]
}
