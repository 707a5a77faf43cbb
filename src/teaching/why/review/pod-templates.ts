// Settings of a workload that do not reach its containers.
import type { ApiObject } from "../../../core/api/meta.ts"
import { fromBase64 } from "../../../core/base/base64.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import { defineCause } from "../../diagnosis/cause.ts"
import { containersOf, keysAt, podTemplateOf, recentWrites, remark, valuesNamed, type ObjectRule } from "./work.ts"

export const notMounted = defineCause("review/unmounted", {
  text: "{{kind}} {{name}} declares the volume {{volume}}, but no container has it in volumeMounts.",
  blames: true,
  names: { field: "volumeMounts" },
})
export const overridden = defineCause("review/overridden", {
  text: "{{kind}} {{name}} also sets {{variable}} in env, which overrides the value from envFrom.",
  blames: true,
})
export const unknownLabel = defineCause("review/node-label", {
  text: "{{kind}} {{name}} requires the node label {{label}}, but no node has a label of that name.",
  blames: true,
  names: { value: "label" },
})
export const otherRegistry = defineCause("review/pull-secret", {
  text: "The pull secret {{secret}} has no credentials for the server {{registry}}.",
  blames: true,
  names: { object: "secret", field: "docker-server" },
})
const editedPod = defineCause("review/edited-replica", {
  text: "You changed Pod {{name}}, but {{ownerKind}} {{owner}} makes its Pods from its template. The change belongs there.",
  blames: true,
  names: { object: "name" },
})

export const unmountedVolume: ObjectRule = (object) => {
  const template = podTemplateOf(object)
  const mounted = valuesNamed(template, "volumeMounts", "volumeDevices").map((mount) => textAt(mount, "name"))
  const declared = [
    ...listAt(template, "spec", "volumes").map((volume) => textAt(volume, "name")),
    ...listAt(object, "spec", "volumeClaimTemplates").map((claim) => textAt(claim, "metadata", "name")),
  ]
  return declared.filter((volume) => !mounted.includes(volume)).map((volume) => remark(notMounted, object, { volume }))
}

export const overriddenSource: ObjectRule = (object, ctx) =>
  containersOf(podTemplateOf(object)).flatMap((container) => {
    const { namespace } = object.metadata
    const imported = listAt(container, "envFrom").flatMap((from) => {
      const source =
        ctx.object(`configmaps/${namespace}/${textAt(from, "configMapRef", "name")}`) ??
        ctx.object(`secrets/${namespace}/${textAt(from, "secretRef", "name")}`)
      return keysAt(source, "data").map((key) => textAt(from, "prefix") + key)
    })
    const isLearners = valuesNamed(recentWrites(object, ctx), "f:env", "f:envFrom").length > 0
    return (isLearners ? listAt(container, "env") : [])
      .map((variable) => textAt(variable, "name"))
      .filter((variable) => imported.includes(variable))
      .map((variable) => remark(overridden, object, { variable }))
  })

export const unknownNodeLabel: ObjectRule = (object, ctx) => {
  const template = podTemplateOf(object)
  const required = valuesNamed(valuesNamed(template, "nodeSelectorTerms"), "matchExpressions")
    .filter((expression) => ["In", "Exists"].includes(textAt(expression, "operator")))
    .map((expression) => textAt(expression, "key"))
  return [...keysAt(template, "spec", "nodeSelector"), ...required]
    .filter((label) => !ctx.list("nodes").some((node) => keysAt(node, "metadata", "labels").includes(label)))
    .map((label) => remark(unknownLabel, object, { label }))
}

export const pullSecretForOtherRegistry: ObjectRule = (object, ctx) => {
  const template = podTemplateOf(object)
  const registries = containersOf(template).flatMap(
    (each) => /^[^/]+\.[^/]+(?=\/)/.exec(textAt(each, "image"))?.[0] ?? [],
  )
  return listAt(template, "spec", "imagePullSecrets").flatMap((reference) => {
    const secret = textAt(reference, "name")
    const found = ctx.object(`secrets/${object.metadata.namespace}/${secret}`)
    const config = fromBase64(textAt(found, "data", ".dockerconfigjson") || textAt(found, "data", ".dockercfg"))
    const [registry] = registries
    if (!found || registry === undefined || [...registries, "*"].some((each) => config.includes(each))) return []
    return [remark(otherRegistry, object, { secret, registry })]
  })
}

/** A Pod's image can be changed in place, but its workload does not learn of it. */
export const editedReplica: ObjectRule = (object, ctx) => {
  const controller = object.metadata.ownerReferences?.find((each) => each.controller && each.kind !== "Node")
  if (object.kind !== "Pod" || !controller) return []
  const isEdited = recentWrites(object, ctx).some(
    (entry) => !entry["subresource"] && keysAt(entry, "fieldsV1").includes("f:spec"),
  )
  const parent = ctx.object(`replicasets/${object.metadata.namespace}/${controller.name}`) as ApiObject | undefined
  const owner = parent?.metadata.ownerReferences?.find((each) => each.controller) ?? controller
  return isEdited ? [remark(editedPod, object, { ownerKind: owner.kind, owner: owner.name })] : []
}
