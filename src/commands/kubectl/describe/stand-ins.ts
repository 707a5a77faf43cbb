import { possibleWriter, standInsOf } from "../../../core/api/images/assumptions.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import type { NotSimulated } from "../../../core/api/not-simulated.ts"
import type { Run } from "../../../machine/command-kit/effects.ts"
import { CommandError } from "../../../machine/command-kit/errors.ts"
import type { DescribeContext } from "./describer.ts"

/** What a Pod's stand-ins assume, and what it may be waiting for another stand-in to create. */
export function* standInNotes(
  ctx: DescribeContext,
  object: ApiObject,
  events: readonly string[],
): Run<readonly NotSimulated[]> {
  if (ctx.kind.kind !== "Pod") return []
  const pod = object as Pod
  const notes = standInsOf(pod).map(({ image, assumptions }) => ({ path: `image ${image}`, why: assumptions }))
  const [, missing] = /((?:secret|configmap) "[^"]+") not found/.exec(events.join("\n")) ?? []
  const writer = missing && pod.status.phase === "Pending" && possibleWriter(yield* neighboursOf(ctx, pod))
  if (!missing || !writer) return notes
  const why = `if ${writer} would create it, its placeholder will not, so create it yourself`
  return [...notes, { path: missing, why }]
}

/** Empty if the user may not list Pods. */
function* neighboursOf({ call, kind }: DescribeContext, { metadata }: Pod): Run<readonly Pod[]> {
  try {
    return (yield* call.client.list(kind, metadata.namespace ?? "", {})).items as Pod[]
  } catch (error) {
    if (error instanceof CommandError) return []
    throw error
  }
}
