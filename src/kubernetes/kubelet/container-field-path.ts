import type { Pod } from "../../core/api/kinds/core/pod/types.ts"

/** The `involvedObject.fieldPath` of an Event about a container. Upstream: `fieldPath` in pkg/kubelet/container/ref.go. */
export function containerFieldPath({ spec }: Pod, name: string): string {
  const lists = ["initContainers", "ephemeralContainers"] as const
  const list = lists.find((each) => spec[each]?.some((container) => container.name === name)) ?? "containers"
  return `spec.${list}{${name}}`
}
