import type { ApiObject } from "../../../core/api/meta.ts"
import type { AdmissionPlugin } from "./plugin.ts"

interface Toleration {
  key?: string
  operator?: string
  effect?: string
  tolerationSeconds?: number
}

interface Tolerant extends ApiObject {
  spec?: { tolerations?: Toleration[] }
}

/** The default of `--default-not-ready-toleration-seconds` and `--default-unreachable-toleration-seconds`. */
export const tolerationSeconds = 300
const keys = ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"]

/** Adds tolerations with these durations for not-ready and unreachable nodes, unless the Pod has its own. */
export const toleratingFor = (notReadySeconds: number, unreachableSeconds: number): AdmissionPlugin => ({
  name: "DefaultTolerationSeconds",
  handles: ({ operation, resource, subresource }) =>
    operation !== "DELETE" && resource.kind.kind === "Pod" && resource.kind.group === "" && subresource === "",
  mutate({ object }) {
    const spec = ((object as Tolerant).spec ??= {})
    const given = spec.tolerations ?? []
    const missing = keys.filter(
      (key) =>
        !given.some(
          (toleration) => (toleration.key ?? key) === key && (toleration.effect ?? "NoExecute") === "NoExecute",
        ),
    )
    if (missing.length > 0)
      spec.tolerations = [
        ...given,
        ...missing.map((key) => ({
          key,
          operator: "Exists",
          effect: "NoExecute",
          tolerationSeconds: key === keys[0] ? notReadySeconds : unreachableSeconds,
        })),
      ]
    return undefined
  },
})

/** The plugin with the default of five minutes. */
export const defaultTolerationSeconds = toleratingFor(tolerationSeconds, tolerationSeconds)
