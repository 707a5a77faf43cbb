import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { fromBase64 } from "../../../core/base/base64.ts"
import type { ClusterSnapshot } from "./snapshot.ts"

/** A ConfigMap or Secret that a Pod refers to. */
export interface Source {
  readonly kind: "ConfigMap" | "Secret"
  readonly name: string
  readonly key: string
}

/** One definition of an environment variable, with the value that a new container would get. */
export interface Variable {
  readonly name: string
  readonly value: string
  readonly source?: Source
}

export function sourceOf(
  { metadata }: Pod,
  configMap: string | undefined,
  secret: string | undefined,
): Source | undefined {
  const name = configMap ?? secret
  const kind = configMap === undefined ? "Secret" : "ConfigMap"
  return name === undefined ? undefined : { kind, name, key: `${kind.toLowerCase()}s/${metadata.namespace}/${name}` }
}

export function dataOf({ kind, key }: Source, ctx: ClusterSnapshot): ReadonlyMap<string, string> {
  const data = Object.entries((ctx.object(key)?.["data"] ?? {}) as Readonly<Record<string, string>>)
  return new Map(data.map(([name, value]) => [name, kind === "Secret" ? fromBase64(value) : value]))
}

/** A container's variables in the kubelet's order. Of several with one name, the last wins. */
export function variablesOf(
  pod: Pod,
  { env = [], envFrom = [] }: Container,
  ctx: ClusterSnapshot,
): readonly Variable[] {
  return [
    ...envFrom.flatMap(({ prefix = "", configMapRef, secretRef }) => {
      const source = sourceOf(pod, configMapRef?.name, secretRef?.name)
      return source ? [...dataOf(source, ctx)].map(([name, value]) => ({ name: prefix + name, value, source })) : []
    }),
    ...env.map(({ name, value = "", valueFrom: { configMapKeyRef, secretKeyRef } = {} }): Variable => {
      const source = sourceOf(pod, configMapKeyRef?.name, secretKeyRef?.name)
      return source
        ? { name, value: dataOf(source, ctx).get((configMapKeyRef ?? secretKeyRef)?.key ?? "") ?? "", source }
        : { name, value }
    }),
  ]
}
