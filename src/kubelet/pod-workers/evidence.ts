import type { Pod } from "../../api/kinds/core/pod/types.ts"
import type { JsonObject } from "../../base/json.ts"
import type { Context } from "../../sim/types.ts"

/** Records the reason for a kubelet's decision about a Pod, with the Pod revision that it read. */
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
