import type { ApiObject } from "../meta.ts"

const marks: Readonly<Record<string, readonly string[]>> = {
  IngressClass: ["ingressclass.kubernetes.io/is-default-class"],
  StorageClass: ["storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"],
}

/** Whether an IngressClass or StorageClass is annotated as the default. */
export const isDefaultClass = ({ kind, metadata }: ApiObject): boolean =>
  (marks[kind] ?? []).some((mark) => metadata.annotations?.[mark] === "true")

/** The default class. If there are several, the newest wins, then the first by name. Upstream: GetDefaultClass. */
export function defaultClass(classes: readonly ApiObject[]): ApiObject | undefined {
  const madeAt = ({ metadata }: ApiObject): string => metadata.creationTimestamp ?? ""
  return classes
    .filter(isDefaultClass)
    .toSorted((a, b) =>
      madeAt(a) === madeAt(b) ? (a.metadata.name < b.metadata.name ? -1 : 1) : madeAt(a) > madeAt(b) ? -1 : 1,
    )[0]
}

/**
 * An object that can name a StorageClass or IngressClass, in a field or a legacy annotation. An empty name also counts
 * as naming one.
 */
export interface ClassConsumer extends ApiObject {
  spec?: { storageClassName?: string; ingressClassName?: string }
}

export const namesStorageClass = ({ metadata, spec }: ClassConsumer): boolean =>
  (spec?.storageClassName ?? metadata.annotations?.["volume.beta.kubernetes.io/storage-class"]) !== undefined
export const namesIngressClass = ({ metadata, spec }: ClassConsumer): boolean =>
  (spec?.ingressClassName ?? metadata.annotations?.["kubernetes.io/ingress.class"]) !== undefined
