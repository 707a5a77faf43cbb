// What the objects of a manifest need in order to run, and a placeholder for each.
import { listAt, nameOf, numberAt, textAt, valueAt } from "../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../core/base/json.ts"
import { kindOf, namespaceOf } from "./manifest.ts"
import { containersOf, podSpecOf } from "./pod-specs.ts"

export interface Reference {
  readonly kind: "Namespace" | "Secret" | "ConfigMap" | "ServiceAccount" | "PersistentVolumeClaim" | ClassKind
  /** "" for a cluster-scoped kind. */
  readonly namespace: string
  readonly name: string
  /** The keys that are read from a Secret or ConfigMap. */
  readonly keys?: readonly string[]
  /** Whether Pods on several nodes use a claim, or a class must allow that. */
  readonly isShared?: boolean
}

type ClassKind = "StorageClass" | "PriorityClass" | "RuntimeClass"

export function referencesOf(object: JsonObject): readonly Reference[] {
  const spec = podSpecOf(object)
  const claims = kindOf(object) === "PersistentVolumeClaim" ? [object] : listAt(object, "spec", "volumeClaimTemplates")
  const references: readonly Reference[] = [
    { kind: "Namespace", namespace: "", name: namespaceOf(object) },
    ...claims.flatMap(classOf),
    ...(spec ? podReferences(spec, object) : []),
  ]
  return references.filter(({ name }) => name !== "")
}

function classOf(claim: JsonObject): readonly Reference[] {
  const modes = valueAt(claim, ["spec", "accessModes"])
  const isShared = Array.isArray(modes) && modes.some((mode) => mode === "ReadWriteMany" || mode === "ReadOnlyMany")
  return [{ kind: "StorageClass", namespace: "", name: textAt(claim, "spec", "storageClassName"), isShared }]
}

/** The variables without which a simulated database refuses to start. */
const requiredVariables: readonly (readonly [RegExp, string])[] = [
  [/postgres/, "POSTGRES_PASSWORD"],
  [/mysql|mariadb/, "MYSQL_ROOT_PASSWORD"],
]

function podReferences(spec: JsonObject, owner: JsonObject): readonly Reference[] {
  const namespace = namespaceOf(owner)
  const containers = containersOf(spec)
  const data = (kind: "Secret" | "ConfigMap", parent: JsonObject, path: string[], keys: string[]): Reference[] => {
    const source = valueAt(parent, path)
    if (!isObject(source) || source["optional"] === true) return []
    const named = [source, ...listAt(source, "items")].map((each) => textAt(each, "key"))
    const name = textAt(source, "name") || textAt(source, "secretName")
    return [{ kind, namespace, name, keys: [...named, ...keys].filter((key) => key !== "") }]
  }
  const variables = containers.flatMap((container) => {
    const keys = requiredVariables.flatMap(([image, key]) => (image.test(textAt(container, "image")) ? [key] : []))
    return [
      ...listAt(container, "env").flatMap((variable) => [
        ...data("Secret", variable, ["valueFrom", "secretKeyRef"], []),
        ...data("ConfigMap", variable, ["valueFrom", "configMapKeyRef"], []),
      ]),
      ...listAt(container, "envFrom").flatMap((source) => [
        ...data("Secret", source, ["secretRef"], keys),
        ...data("ConfigMap", source, ["configMapRef"], keys),
      ]),
    ]
  })
  const mounts = containers.flatMap((container) => listAt(container, "volumeMounts"))
  const isShared = kindOf(owner) === "DaemonSet" || numberAt(owner, "spec", "replicas") > 1
  const templates = listAt(owner, "spec", "volumeClaimTemplates").map(nameOf)
  const volumes = listAt(spec, "volumes")
    .filter((volume) => !templates.includes(textAt(volume, "name")))
    .flatMap((volume): readonly Reference[] => {
      const files = mounts
        .filter(({ name }) => name === volume["name"])
        .map((mount) => textAt(mount, "subPath"))
        .filter((path) => /^[\w.-]+$/.test(path))
      const template = valueAt(volume, ["ephemeral", "volumeClaimTemplate"])
      const claim = textAt(volume, "persistentVolumeClaim", "claimName")
      return [
        ...[volume, ...listAt(volume, "projected", "sources")].flatMap((source) => [
          ...data("Secret", source, ["secret"], files),
          ...data("ConfigMap", source, ["configMap"], files),
        ]),
        { kind: "PersistentVolumeClaim", namespace, name: claim, isShared },
        ...(isObject(template) ? classOf(template) : []),
      ]
    })
  const account = textAt(spec, "serviceAccountName") || textAt(spec, "serviceAccount")
  return [
    ...variables,
    ...volumes,
    { kind: "ServiceAccount", namespace, name: account === "default" ? "" : account },
    { kind: "PriorityClass", namespace: "", name: textAt(spec, "priorityClassName") },
    { kind: "RuntimeClass", namespace: "", name: textAt(spec, "runtimeClassName") },
  ]
}
