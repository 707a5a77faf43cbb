import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Context } from "../../../core/sim/types.ts"

/**
 * Records the reason for a kubelet's decision about a Pod, for the "Why?" explanations. `say` is the key of the message
 * and `about` has its parameters. The Pod's `resourceVersion` is recorded as the revision that was read.
 */
export function explain(
  context: Context,
  { metadata: { name, namespace = "", resourceVersion = "" } }: Pod,
  say: `kubelet/${string}`,
  about: JsonObject,
): void {
  context.because({
    say,
    about: { name, namespace, node: context.hostName, ...about },
    read: [{ kind: "Pod", name, namespace, revision: resourceVersion }],
  })
}
