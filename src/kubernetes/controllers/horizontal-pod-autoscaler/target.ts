import type { Scale } from "../../../core/api/kinds/subresources.ts"
import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { parseApiVersion } from "../../../core/api/meta.ts"
import { goQuote } from "../../../core/api/go-text.ts"
import { objectPath } from "../../../core/api/path.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import type { Reply } from "../runtime/contract.ts"
import type { Autoscaler } from "./decision.ts"

/** The autoscaler's scaleTargetRef. */
export const referenceOf = ({
  spec,
}: Autoscaler): { readonly apiVersion?: string; readonly kind: string; readonly name: string } =>
  spec?.scaleTargetRef ?? { kind: "", name: "" }

/** The discovery path of the target's API group; undefined for a built-in kind. */
export function typesPath(autoscaler: Autoscaler): string | undefined {
  const { apiVersion = "", kind } = referenceOf(autoscaler)
  const { group, version } = parseApiVersion(apiVersion)
  return builtinRegistry.kinds.some((each) => each.group === group && each.kind === kind)
    ? undefined
    : group
      ? `/apis/${group}/${version}`
      : `/api/${version}`
}

interface ResourceList {
  readonly resources?: readonly { readonly name: string; readonly kind: string }[]
}

/** The path of the target's scale subresource. `types` is the discovery response for its group. */
export function scalePath(autoscaler: Autoscaler, types: Reply | undefined): Result<string> {
  const { apiVersion = "", kind, name } = referenceOf(autoscaler)
  const { group, version } = parseApiVersion(apiVersion)
  const builtin = builtinRegistry.kinds.find((each) => each.group === group && each.kind === kind)
  const plural =
    builtin?.plural ??
    (types?.body as ResourceList | null | undefined)?.resources?.find(
      (each) => each.kind === kind && !each.name.includes("/"),
    )?.name
  if (plural === undefined) return refusal(`no matches for kind ${goQuote(kind)} in group ${goQuote(group)}`)
  return success(
    objectPath(
      { group, version: builtin?.version ?? version, plural, namespaced: true },
      autoscaler.metadata.namespace,
      name,
      "scale",
    ),
  )
}

/**
 * A Scale with new replicas and no `resourceVersion`, so that the update cannot conflict. Upstream instead retries on
 * conflict.
 */
export function resized(
  { metadata: { resourceVersion: _any, ...metadata }, ...scale }: Scale,
  replicas: number,
): Scale {
  return { ...scale, metadata, spec: { replicas } }
}
