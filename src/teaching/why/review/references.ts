// References to objects that do not exist, and new objects that nothing refers to.
import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { listAt, text, textAt, valueAt } from "../../../core/base/json-path.ts"
import type { Json } from "../../../core/base/json.ts"
import { gatewayGroup } from "../../../kubernetes/addons/gateway/types.ts"
import { defineCause } from "../../diagnosis/cause.ts"
import { isNew, keysAt, podTemplateOf, remark, valuesNamed, workloadResources, type ObjectRule } from "./work.ts"

const missingTarget = defineCause("review/missing-target", {
  text: "{{kind}} {{name}} names the {{targetKind}} {{target}} in {{field}}, which does not exist.",
  blames: true,
  names: { object: "target", value: "target" },
})
export const differentKeys = defineCause("review/mismatched-key", {
  text: "The {{field}} of {{kind}} {{name}} needs the key {{entry}}, but {{targetKind}} {{target}} has only: {{keys}}. The two keys must match.",
  blames: true,
  names: { value: "entry" },
})
const clusterResource = defineCause("review/cluster-resource", {
  text: "RoleBinding {{name}} cannot grant access to {{resource}}, which are in no namespace. That takes a ClusterRoleBinding.",
  blames: true,
})
/** It blames nobody, because an object that nothing uses may be the first half of a solution. */
const unused = defineCause("review/unused", {
  text: {
    default: "No Pod or Pod template refers to your new {{kind}} {{name}}.",
    unbound: "Your new {{kind}} {{name}} has no effect, because no binding refers to it.",
  },
})

interface Reference {
  readonly field: string
  readonly kind: string
  readonly name: string
  readonly namespace?: string
}

/** The references whose target can be missing without an error or a Pod that fails to start. */
function silentReferences(object: Json): readonly Reference[] {
  const typed = (field: string, target: Json | undefined): Reference => ({
    field,
    kind: textAt(target, "kind"),
    name: textAt(target, "name"),
    namespace: textAt(target, "namespace"),
  })
  return [
    typed("roleRef", valueAt(object, ["roleRef"])),
    typed("scaleTargetRef", valueAt(object, ["spec", "scaleTargetRef"])),
    ...listAt(object, "subjects").map((subject) => typed("subjects", subject)),
    { field: "serviceName", kind: "Service", name: textAt(object, "spec", "serviceName") },
    { field: "policyName", kind: "ValidatingAdmissionPolicy", name: textAt(object, "spec", "policyName") },
    ...listAt(object, "spec", "tls").map((each) => ({
      field: "tls",
      kind: "Secret",
      name: textAt(each, "secretName"),
    })),
    ...valuesNamed(object, "imagePullSecrets").map((each) => ({ ...typed("imagePullSecrets", each), kind: "Secret" })),
  ].filter(({ name }) => name !== "")
}

export const missingTargets: ObjectRule = (object, ctx) =>
  silentReferences(object).flatMap(({ field, kind: targetKind, name, namespace }) => {
    const kind = builtinRegistry.byName(targetKind.toLowerCase())
    const target = kind?.namespaced ? `${namespace || object.metadata.namespace}/${name}` : name
    const isMissing = kind && !ctx.object(`${kind.plural}/${target}`)
    return isMissing ? [remark(missingTarget, object, { field, targetKind, target })] : []
  })

const keySources = [
  { field: "secretKeyRef", targetKind: "Secret", plural: "secrets" },
  { field: "configMapKeyRef", targetKind: "ConfigMap", plural: "configmaps" },
]

/** Either key can be changed, so the remark names both. */
export const mismatchedKey: ObjectRule = (object, ctx) =>
  keySources.flatMap(({ field, targetKind, plural }) =>
    valuesNamed(podTemplateOf(object), field).flatMap((reference) => {
      const [target, entry] = [textAt(reference, "name"), textAt(reference, "key")]
      const keys = keysAt(ctx.object(`${plural}/${object.metadata.namespace}/${target}`), "data")
      if (keys.length === 0 || keys.includes(entry) || valueAt(reference, ["optional"]) === true) return []
      return [remark(differentKeys, object, { field, entry, targetKind, target, keys: keys.join(", ") })]
    }),
  )

const bindings = ["rolebindings", "clusterrolebindings"]

/** The kinds that do nothing until one of these resources names them in one of these fields. */
const uses: Readonly<Record<string, readonly [resources: readonly string[], fields: readonly string[]]>> = {
  ClusterRole: [bindings, ["roleRef"]],
  ConfigMap: [workloadResources, ["configMap", "configMapRef", "configMapKeyRef"]],
  PersistentVolumeClaim: [workloadResources, ["claimName"]],
  PriorityClass: [workloadResources, ["priorityClassName"]],
  Role: [bindings, ["roleRef"]],
  Secret: [
    [...workloadResources, "ingresses", "serviceaccounts", `gateways.${gatewayGroup}`],
    ["secret", "secretName", "secretRef", "secretKeyRef", "imagePullSecrets", "certificateRefs"],
  ],
  ValidatingAdmissionPolicy: [["validatingadmissionpolicybindings"], ["policyName"]],
}

export const unusedObject: ObjectRule = (object, ctx) => {
  const { kind, metadata } = object
  const [resources, fields] = uses[kind] ?? []
  // The system's objects, tokens, Helm's records, default classes and aggregated roles work without a reference.
  const worksAlone =
    metadata.namespace === "kube-system" ||
    /token|helm/.test(textAt(object, "type")) ||
    valueAt(object, ["globalDefault"]) === true ||
    (kind === "ClusterRole" && metadata.labels !== undefined)
  if (!resources || !fields || worksAlone || !isNew(object, ctx)) return []
  const names = resources
    .flatMap((plural) => valuesNamed(ctx.list(plural, metadata.namespace), ...fields))
    .map((each) => text(each) || textAt(each, "name") || textAt(each, "secretName"))
  const context = resources.includes("pods") ? "" : "unbound"
  return names.includes(metadata.name) ? [] : [remark(unused, object, { context })]
}

/** A RoleBinding grants nothing outside its namespace. */
export const clusterResourceInNamespace: ObjectRule = (object, ctx) => {
  if (object.kind !== "RoleBinding") return []
  const folder = textAt(object, "roleRef", "kind") === "Role" ? `roles/${object.metadata.namespace}` : "clusterroles"
  const resources = valuesNamed(ctx.object(`${folder}/${textAt(object, "roleRef", "name")}`), "resources").map(text)
  // The built-in roles list `namespaces`, which lets a user read their own.
  const resource = resources.find(
    (each) => !each.startsWith("namespaces") && builtinRegistry.byName(each.replace(/\/.*/, ""))?.namespaced === false,
  )
  return resource === undefined ? [] : [remark(clusterResource, object, { resource })]
}
