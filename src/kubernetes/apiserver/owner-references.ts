import type { ApiObject } from "../../core/api/meta.ts"
import { equalJson, type Json } from "../../core/base/json.ts"
import type { Exchange } from "./exchange.ts"

/** Removes owner references that repeat an earlier one exactly, with a warning. */
export function dropRepeatedOwners({ info, warnings }: Exchange, { metadata }: ApiObject): void {
  const { ownerReferences: owners = [] } = metadata
  if (owners.length < 2) return
  const isRepeated = (owner: unknown, i: number): boolean =>
    owners.slice(0, i).some((earlier) => equalJson(earlier, owner as Json))
  const uids = owners.filter(isRepeated).map(({ uid }) => uid)
  if (uids.length === 0) return
  metadata.ownerReferences = owners.filter((owner, i) => !isRepeated(owner, i))
  // Kubernetes checks the result of a patch only after admission.
  const when = info.verb === "patch" ? " after mutating admission happens" : ""
  warnings.push(
    `.metadata.ownerReferences contains duplicate entries${when}; API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: ${uids.join(", ")}`,
  )
}
