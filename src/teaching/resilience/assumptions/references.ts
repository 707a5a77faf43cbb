// The objects that those of a manifest refer to by name.
import { listAt, nameOf, numberAt, textAt, valueAt } from "../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import type { Field } from "../../diagnosis/evidence.ts"
import type { GateName } from "../../diagnosis/gates.ts"
import { kindOf, namespaceOf } from "../manifest.ts"
import { containerPath, containersOf, podSpecOf, podSpecPath } from "../pod-specs.ts"
import { fieldIn } from "./preparation.ts"

export interface Reference {
  readonly kind: "Namespace" | "Secret" | "ConfigMap" | "ServiceAccount" | "PersistentVolumeClaim" | ClassKind
  /** "" for a cluster-scoped kind. */
  readonly namespace: string
  readonly name: string
  readonly field: Field
  /** Where a Pod stops without it. */
  readonly gate: GateName
  /** The keys that are read from a Secret or ConfigMap. */
  readonly keys?: readonly string[]
  /** Variables that its image needs, and that it may get from there. */
  readonly impliedKeys?: readonly string[]
  /** Whether Pods on several nodes use a claim, or a class must allow that. */
  readonly isShared?: boolean
}

type ClassKind = "StorageClass" | "PriorityClass" | "RuntimeClass"

export function referencesOf(object: JsonObject): readonly Reference[] {
  const spec = podSpecOf(object)
  const field = fieldIn(object, "metadata.namespace")
  const references: readonly Reference[] = [
    { kind: "Namespace", namespace: "", name: namespaceOf(object), field, gate: "created" },
    ...claimsIn(object).map(classOf),
    ...(kindOf(object) === "Secret" ? [accountOfToken(object)] : []),
    ...(spec ? [...podReferences(spec, object), ...volumeReferences(spec, object)] : []),
  ]
  return references.filter(({ name }) => name !== "")
}

/** The token controller deletes a token's Secret whose account does not exist. */
const accountOfToken = (secret: JsonObject): Reference => ({
  kind: "ServiceAccount",
  namespace: namespaceOf(secret),
  name: textAt(secret, "metadata", "annotations", "kubernetes.io/service-account.name").replace(/^default$/, ""),
  field: fieldIn(secret, "metadata.annotations"),
  gate: "created",
})

/** A PersistentVolumeClaim, or a template for one. */
export interface ClaimIn {
  readonly claim: JsonObject
  readonly field: (path: string) => Field
}

export function claimsIn(object: JsonObject): readonly ClaimIn[] {
  const at = (claim: JsonObject, prefix: string): ClaimIn => ({
    claim,
    field: (path) => fieldIn(object, prefix + path),
  })
  if (kindOf(object) === "PersistentVolumeClaim") return [at(object, "")]
  return [
    ...listAt(object, "spec", "volumeClaimTemplates").map((claim, i) => at(claim, `spec.volumeClaimTemplates[${i}].`)),
    ...listAt(podSpecOf(object), "volumes").flatMap((volume, i) => {
      const template = valueAt(volume, ["ephemeral", "volumeClaimTemplate"])
      return isObject(template)
        ? at(template, `${podSpecPath(object)}.volumes[${i}].ephemeral.volumeClaimTemplate.`)
        : []
    }),
  ]
}

export const classNameOf = (claim: JsonObject): string =>
  textAt(claim, "metadata", "annotations", "volume.beta.kubernetes.io/storage-class") ||
  textAt(claim, "spec", "storageClassName")

export function isSharedClaim(claim: JsonObject): boolean {
  const modes = valueAt(claim, ["spec", "accessModes"])
  return Array.isArray(modes) && modes.some((mode) => mode === "ReadWriteMany" || mode === "ReadOnlyMany")
}

const classOf = ({ claim, field }: ClaimIn): Reference => ({
  kind: "StorageClass",
  namespace: "",
  name: classNameOf(claim),
  field: field("spec.storageClassName"),
  gate: "volumes",
  isShared: isSharedClaim(claim),
})

/** The variables without which a simulated database refuses to start. */
const requiredVariables: readonly (readonly [RegExp, string])[] = [
  [/postgres/, "POSTGRES_PASSWORD"],
  [/mysql|mariadb/, "MYSQL_ROOT_PASSWORD"],
]

const podField = (owner: JsonObject, path: string): Field => fieldIn(owner, `${podSpecPath(owner)}.${path}`)

/** The ConfigMap and the Secret that `parent` names in these two fields, unless they are optional. */
function sourcesIn(
  parent: JsonObject | undefined,
  fields: readonly [configMap: string, secret: string],
  owner: JsonObject,
  path: string,
): readonly Omit<Reference, "gate">[] {
  return (["ConfigMap", "Secret"] as const).flatMap((kind, i) => {
    const source = parent?.[fields[i] as string]
    if (!isObject(source) || source["optional"] === true) return []
    const nameField = "secretName" in source ? "secretName" : "name"
    return {
      kind,
      namespace: namespaceOf(owner),
      name: textAt(source, nameField),
      field: podField(owner, `${path}.${fields[i]}.${nameField}`),
      keys: [source, ...listAt(source, "items")].map((each) => textAt(each, "key")).filter(Boolean),
    }
  })
}

function podReferences(spec: JsonObject, owner: JsonObject): readonly Reference[] {
  const variables = containersOf(spec).flatMap((container) => {
    const at = containerPath(spec, container)
    const impliedKeys = requiredVariables.flatMap(([image, key]) => (image.test(textAt(container, "image")) ? key : []))
    return [
      ...listAt(container, "env").flatMap(({ valueFrom }, i) =>
        isObject(valueFrom)
          ? sourcesIn(valueFrom, ["configMapKeyRef", "secretKeyRef"], owner, `${at}.env[${i}].valueFrom`)
          : [],
      ),
      ...listAt(container, "envFrom")
        .flatMap((source, i) => sourcesIn(source, ["configMapRef", "secretRef"], owner, `${at}.envFrom[${i}]`))
        .map((reference) => ({ ...reference, impliedKeys })),
    ]
  })
  const named = (kind: Reference["kind"], namespace: string, path: string): Reference => ({
    kind,
    namespace,
    name: textAt(spec, path),
    field: podField(owner, path),
    gate: "created",
  })
  const account = named(
    "ServiceAccount",
    namespaceOf(owner),
    spec["serviceAccountName"] ? "serviceAccountName" : "serviceAccount",
  )
  return [
    ...variables.map((reference): Reference => ({ ...reference, gate: "environment" })),
    ...(account.name === "default" ? [] : [account]),
    named("PriorityClass", "", "priorityClassName"),
    named("RuntimeClass", "", "runtimeClassName"),
  ]
}

function volumeReferences(spec: JsonObject, owner: JsonObject): readonly Reference[] {
  const mounts = containersOf(spec).flatMap((container) => listAt(container, "volumeMounts"))
  const templates = listAt(owner, "spec", "volumeClaimTemplates").map(nameOf)
  return listAt(spec, "volumes").flatMap((volume, i): readonly Reference[] => {
    if (templates.includes(textAt(volume, "name"))) return []
    const files = mounts
      .filter(({ name }) => name === volume["name"])
      .map((mount) => textAt(mount, "subPath"))
      .filter((path) => /^[\w.-]+$/.test(path))
    const sources = [
      ...sourcesIn(volume, ["configMap", "secret"], owner, `volumes[${i}]`),
      ...listAt(volume, "projected", "sources").flatMap((source, k) =>
        sourcesIn(source, ["configMap", "secret"], owner, `volumes[${i}].projected.sources[${k}]`),
      ),
    ]
    return [
      ...sources.map((each): Reference => ({ ...each, gate: "volumes", keys: [...(each.keys ?? []), ...files] })),
      {
        kind: "PersistentVolumeClaim",
        namespace: namespaceOf(owner),
        name: textAt(volume, "persistentVolumeClaim", "claimName"),
        field: podField(owner, `volumes[${i}].persistentVolumeClaim.claimName`),
        gate: "volumes",
        isShared: kindOf(owner) === "DaemonSet" || numberAt(owner, "spec", "replicas") > 1,
      },
    ]
  })
}
