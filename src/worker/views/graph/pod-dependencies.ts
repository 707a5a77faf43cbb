import type { Container, Pod, Volume } from "../../../core/api/kinds/core/pod/types.ts"
import { claimNameOf } from "../../../core/api/rules/volume-matching.ts"
import { notFoundCard } from "../../../teaching/diagnosis/rules/cards.ts"
import type { Fact } from "../../protocol/diagram.ts"
import type { ObjectIndex } from "./object-index.ts"

/** A ConfigMap, Secret or PersistentVolumeClaim that a Pod refers to. */
export interface Dependency {
  readonly key: string
  readonly kind: string
  readonly name: string
  readonly optional: boolean
}

type Source = { readonly name?: string | undefined; readonly optional?: boolean | undefined } | undefined

function dependency({ metadata }: Pod, kind: string, source: Source): Dependency[] {
  const { name, optional = false } = source ?? {}
  return name ? [{ key: `${kind.toLowerCase()}s/${metadata.namespace}/${name}`, kind, name, optional }] : []
}

/** A Pod's volumes without the service account token, which admission adds to every Pod. */
export const declaredVolumes = ({ spec }: Pod): readonly Volume[] =>
  (spec.volumes ?? []).filter(({ name }) => !name.startsWith("kube-api-access-"))

export const volumeDependencies = (pod: Pod, volume: Volume): readonly Dependency[] => [
  ...dependency(pod, "ConfigMap", volume.configMap),
  ...dependency(pod, "Secret", { name: volume.secret?.secretName, optional: volume.secret?.optional }),
  ...dependency(pod, "PersistentVolumeClaim", { name: volume.persistentVolumeClaim?.claimName }),
  ...dependency(pod, "PersistentVolumeClaim", volume.ephemeral && { name: claimNameOf(pod, volume), optional: true }),
  ...(volume.projected?.sources ?? []).flatMap(({ configMap, secret }) => [
    ...dependency(pod, "ConfigMap", configMap),
    ...dependency(pod, "Secret", secret),
  ]),
]

export const environmentDependencies = (pod: Pod, { env = [], envFrom = [] }: Container): readonly Dependency[] => [
  ...envFrom.flatMap(({ configMapRef, secretRef }) => [
    ...dependency(pod, "ConfigMap", configMapRef),
    ...dependency(pod, "Secret", secretRef),
  ]),
  ...env.flatMap(({ valueFrom }) => [
    ...dependency(pod, "ConfigMap", valueFrom?.configMapKeyRef),
    ...dependency(pod, "Secret", valueFrom?.secretKeyRef),
  ]),
]

export const podDependencies = (pod: Pod): readonly Dependency[] => [
  ...declaredVolumes(pod).flatMap((volume) => volumeDependencies(pod, volume)),
  ...[...(pod.spec.initContainers ?? []), ...pod.spec.containers].flatMap((container) =>
    environmentDependencies(pod, container),
  ),
]

/** Names the first required dependency that does not exist. */
export function missingDependency(dependencies: readonly Dependency[], index: ObjectIndex): Fact | undefined {
  const missing = dependencies.find(({ key, optional }) => !optional && !index.all.has(key))
  return missing && notFoundCard({ kind: missing.kind, name: missing.name })
}
