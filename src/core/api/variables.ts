// A container's environment variables, with where each comes from. The Pod need not be valid.
import { fromBase64 } from "../base/base64.ts"
import { listAt, textAt, valueAt } from "../base/json-path.ts"
import { isObject, type JsonObject } from "../base/json.ts"
import type { Container, Pod } from "./kinds/core/pod/types.ts"

export interface ObjectReader {
  /** The object with a key such as "configmaps/default/settings". */
  object(key: string): JsonObject | undefined
}

/** A ConfigMap or Secret that a Pod refers to. */
export type Source = {
  readonly kind: "ConfigMap" | "Secret"
  readonly name: string
  readonly key: string
}

/** One definition of an environment variable, with the value that a new container would get. */
export interface Variable {
  readonly name: string
  /** References such as $(NAME) are not expanded. */
  readonly value: string
  readonly source?: Source
  /** Its key in the source's data. */
  readonly entry?: string
  /** Set if it comes from `envFrom`. */
  readonly isBulk?: true
}

type PodMetadata = { readonly metadata: Pick<Pod["metadata"], "name" | "namespace"> }

export function sourceOf(
  { metadata }: PodMetadata,
  configMap: string | undefined,
  secret: string | undefined,
): Source | undefined {
  const name = configMap || secret
  const kind = configMap ? "ConfigMap" : "Secret"
  return name ? { kind, name, key: `${kind.toLowerCase()}s/${metadata.namespace}/${name}` } : undefined
}

export function dataOf({ kind, key }: Source, reader: ObjectReader): ReadonlyMap<string, string> {
  const entriesAt = (field: string): readonly (readonly [string, string])[] => {
    const data = valueAt(reader.object(key), [field])
    return Object.entries(isObject(data) ? data : {}).flatMap(([name, value]) =>
      typeof value === "string" ? [[name, value] as const] : [],
    )
  }
  const stored = entriesAt("data").map(
    ([name, value]) => [name, kind === "Secret" ? fromBase64(value) : value] as const,
  )
  return new Map([...stored, ...entriesAt("stringData")])
}

/** A container's variables in the kubelet's order. Of several with one name, the last wins. */
export function variablesOf(pod: PodMetadata, container: Container, reader: ObjectReader): readonly Variable[] {
  const inBulk = listAt(container as JsonObject, "envFrom").flatMap((from) => {
    const source = sourceOf(pod, textAt(from, "configMapRef", "name"), textAt(from, "secretRef", "name"))
    if (!source) return []
    return [...dataOf(source, reader)].map(([entry, value]): Variable => {
      return { name: textAt(from, "prefix") + entry, value, source, entry, isBulk: true }
    })
  })
  const single = listAt(container as JsonObject, "env").map((variable): Variable => {
    const name = textAt(variable, "name")
    const from = (...path: readonly string[]): string => textAt(variable, "valueFrom", ...path)
    const source = sourceOf(pod, from("configMapKeyRef", "name"), from("secretKeyRef", "name"))
    const entry = from("configMapKeyRef", "key") || from("secretKeyRef", "key")
    if (source) return { name, value: dataOf(source, reader).get(entry) ?? "", source, entry }
    const isNamespace = from("fieldRef", "fieldPath") === "metadata.namespace"
    return { name, value: isNamespace ? (pod.metadata.namespace ?? "") : textAt(variable, "value") }
  })
  return [...inBulk, ...single]
}

/** Whether a ConfigMap or Secret that the container's variables require is missing. */
export function lacksSource(pod: PodMetadata, container: Container, reader: ObjectReader): boolean {
  const own = container as JsonObject
  const holders = [...listAt(own, "envFrom"), ...listAt(own, "env").map((variable) => variable["valueFrom"])]
  return holders.some((holder) =>
    ["configMapRef", "configMapKeyRef", "secretRef", "secretKeyRef"].some((field) => {
      const name = textAt(holder, field, "name")
      const source = sourceOf(pod, field.startsWith("configMap") ? name : "", name)
      return source && valueAt(holder, [field, "optional"]) !== true && !reader.object(source.key)
    }),
  )
}
