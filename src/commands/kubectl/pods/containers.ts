import { goQuote } from "../../../core/api/go-text.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"

/** The annotation that names the container to use when a command specifies none. */
const defaultAnnotation = "kubectl.kubernetes.io/default-container"

/** Lists a Pod's containers for messages, marking init and ephemeral ones. */
function listed({ spec }: Pod): string {
  const named = (list: readonly { readonly name: string }[] | undefined, sort: string): readonly string[] =>
    (list ?? []).map(({ name }) => name + sort)
  return [
    ...named(spec.containers, ""),
    ...named(spec.ephemeralContainers, " (ephem)"),
    ...named(spec.initContainers, " (init)"),
  ].join(", ")
}

/** The names of a Pod's init, regular and ephemeral containers, in that order. */
export const containerNames = ({ spec }: Pod): readonly string[] =>
  [spec.initContainers, spec.containers, spec.ephemeralContainers].flatMap((list) =>
    (list ?? []).map(({ name }) => name),
  )

/** Returns `name` if the Pod has such a container, and throws otherwise. */
export function containerNamed(pod: Pod, name: string, prefix = ""): string {
  if (containerNames(pod).includes(name)) return name
  throw commandError(`${prefix}container ${name} is not valid for pod ${pod.metadata.name} out of: ${listed(pod)}`)
}

/**
 * The container to use if none is specified, and the notice to print about that choice. Upstream:
 * podcmd.FindOrDefaultContainerByName.
 */
export function defaultContainer(pod: Pod): {
  readonly name: string
  readonly annotated: boolean
  readonly notice: string
} {
  const annotated = pod.metadata.annotations?.[defaultAnnotation] ?? ""
  if (annotated !== "") return { name: annotated, annotated: true, notice: "" }
  const name = pod.spec.containers[0]?.name ?? ""
  return {
    name,
    annotated: false,
    notice: containerNames(pod).length > 1 ? `Defaulted container ${goQuote(name)} out of: ${listed(pod)}\n` : "",
  }
}
