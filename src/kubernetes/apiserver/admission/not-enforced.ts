import { rbacGroup } from "../../../core/api/rbac/policy.ts"
import type { AdmissionPlugin } from "./plugin.ts"

const groups = [
  rbacGroup,
  "admissionregistration.k8s.io",
  "apiregistration.k8s.io",
  "certificates.k8s.io",
  "node.k8s.io",
]

/** In cluster profile 1, which has no access control and no NetworkPolicy, returns a warning when an object that would configure them is created. */
export const notEnforced: AdmissionPlugin = {
  name: "NotEnforced",
  handles: ({ operation, resource: { kind } }) =>
    operation === "CREATE" && kind.simulated && (groups.includes(kind.group) || kind.kind === "NetworkPolicy"),
  validate({ resource, warnings }) {
    warnings.push(`${resource.kind.plural} are not simulated in cluster profile 1: they are stored but have no effect`)
    return undefined
  },
}
