import type { Policy } from "../../../core/api/rbac/policy.ts"
import { refusingStage } from "../../../kubernetes/apiserver/access/steps.ts"
import type { Audit, AuditEntry } from "../../../kubernetes/apiserver/audit.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"

export interface AuditedRequest {
  readonly entry: AuditEntry
  /** The current audit policy of its API server. */
  readonly policy: Policy
}

/** The requests in the running API servers' audit logs that match a predicate, oldest first. */
export function auditedRequests(kernel: Kernel, test: (entry: AuditEntry) => boolean): readonly AuditedRequest[] {
  return kernel.hosts
    .flatMap(({ actors }) => {
      const server = actors.find((actor) => actor?.name === "kube-apiserver" && actor.condition !== "ended")
      const { audit, access } = (server?.state ?? {}) as {
        readonly audit?: Audit
        readonly access?: { readonly policy: Policy }
      }
      return audit && access
        ? audit.entries
            .values()
            .filter(test)
            .map((entry) => ({ entry, policy: access.policy }))
        : []
    })
    .toSorted((a, b) => a.entry.at - b.entry.at)
}

export const isRefused = ({ code, steps }: AuditEntry): boolean =>
  code >= 400 && (refusingStage(steps, code) !== "storage" || steps.some(({ outcome }) => outcome === "refused"))

/** A disruption budget answers with 429, and several budgets for one Pod with 500. */
export const isRefusedEviction = ({ subresource, code }: AuditEntry): boolean =>
  subresource === "eviction" && (code === 429 || code === 500)
