import { goQuote } from "../go-text.ts"
import type { Container, PodSpec } from "../kinds/core/pod/types.ts"
import { allContainers } from "../rules/pod-references.ts"

/** A Pod or a Pod template. */
export type CheckedPod = {
  readonly metadata?: { readonly annotations?: Readonly<Record<string, string>> }
  readonly spec: PodSpec
}

export interface Violation {
  readonly reason: string
  readonly detail: string
}

/** One control of the Pod Security Standards, as Kubernetes 1.`minor` defines it. */
export type Check = (pod: CheckedPod, minor: number) => Violation | undefined

export const plural = (word: string, items: readonly unknown[]): string => (items.length === 1 ? word : `${word}s`)

export const quoted = (values: readonly string[]): string => values.map(goQuote).join(", ")

export const distinct = (values: readonly string[]): readonly string[] => [...new Set(values)].sort()

/** `container "a"` or `containers "a", "b"`. */
export const listed = (noun: string, names: readonly string[]): string => `${plural(noun, names)} ${quoted(names)}`

export const uses = (users: readonly unknown[]): string => (users.length === 1 ? "uses" : "use")

/** The names of the containers that match a predicate. */
export const containersWhere = (spec: PodSpec, test: (container: Container) => unknown): readonly string[] =>
  allContainers(spec)
    .filter(test)
    .map(({ name }) => name)

/** The containers in which `find` finds forbidden values, and those values; undefined if there are none. */
export function inContainers(
  spec: PodSpec,
  find: (container: Container) => readonly string[],
): { readonly names: readonly string[]; readonly values: readonly string[] } | undefined {
  const values = distinct(allContainers(spec).flatMap(find))
  return values.length > 0 ? { names: containersWhere(spec, (container) => find(container).length), values } : undefined
}

/** The settings that a Pod's and a container's security context have in common. */
export type SharedContext = Pick<
  NonNullable<PodSpec["securityContext"]>,
  "appArmorProfile" | "runAsNonRoot" | "runAsUser" | "seLinuxOptions" | "seccompProfile" | "windowsOptions"
>

export const securityContexts = (spec: PodSpec): readonly SharedContext[] =>
  [spec, ...allContainers(spec)].map(({ securityContext }) => securityContext ?? {})

/** Where a forbidden setting occurs, such as `pod and container "a"`, or "" if nowhere. */
export function setters(spec: PodSpec, isForbidden: (context: SharedContext) => unknown): string {
  const names = containersWhere(spec, ({ securityContext }) => isForbidden(securityContext ?? {}))
  const pod = isForbidden(spec.securityContext ?? {}) ? ["pod"] : []
  return [...pod, ...(names.length > 0 ? [listed("container", names)] : [])].join(" and ")
}

/** Since 1.35 some controls do not apply to a Pod in its own user namespace. */
export const hasUserNamespace = (spec: PodSpec, minor: number): boolean => minor >= 35 && spec.hostUsers === false
