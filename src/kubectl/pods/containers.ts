import { goQuote } from "../../api/go-text.ts"
import type { Pod } from "../../api/kinds/core/pod/types.ts"
import { refuse } from "../../command-kit/errors.ts"

/** The container that commands take where none is said. */
const defaultAnnotation = "kubectl.kubernetes.io/default-container"

/** All of them as messages list them: those that are not regular say what they are. */
function listed({ spec }: Pod): string {
  const named = (list: readonly { readonly name: string }[] | undefined, sort: string): readonly string[] =>
    (list ?? []).map(({ name }) => name + sort)
  return [
    ...named(spec.containers, ""),
    ...named(spec.ephemeralContainers, " (ephem)"),
    ...named(spec.initContainers, " (init)"),
  ].join(", ")
}

/** In the order in which they start. */
export const containerNames = ({ spec }: Pod): readonly string[] =>
  [spec.initContainers, spec.containers, spec.ephemeralContainers].flatMap((list) =>
    (list ?? []).map(({ name }) => name),
  )

/** A container of that name; where there is none the command ends. */
export function containerNamed(pod: Pod, name: string, lead = ""): string {
  if (containerNames(pod).includes(name)) return name
  throw refuse(`${lead}container ${name} is not valid for pod ${pod.metadata.name} out of: ${listed(pod)}`)
}

/** The one that is meant where none is said, and what is said about that. Upstream: podcmd.FindOrDefaultContainerByName. */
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
