import type { FieldError } from "../../../field-error.ts"
import { forbidden } from "../../../field-error.ts"
import { defineKind } from "../../../kind.ts"
import { mirrorAnnotation, profileMismatches, validateAnnotationChange, validatePodAnnotations } from "./annotations.ts"
import { podColumns } from "./columns.ts"
import { imagePadding } from "./containers.ts"
import { podDefaults } from "./defaults.ts"
import { extendedClaimErrors } from "./extended-resource-claims.ts"
import { qosClassOf } from "./qos.ts"
import { resolveLabelKeys } from "./label-keys.ts"
import { dropNonResizeUpdates, resizeErrors } from "./resize.ts"
import type { Pod } from "./types.ts"
import { ephemeralChangeErrors, specChangeErrors, statusChangeErrors } from "./updates.ts"
import { validatePodSpec } from "./validate.ts"

export const pod = defineKind<Pod>({
  kind: "Pod",
  version: "v1",
  plural: "pods",
  shortNames: ["po"],
  categories: ["all"],
  subresources: [
    "status",
    "binding",
    "eviction",
    "log",
    "exec",
    "attach",
    "portforward",
    "proxy",
    "ephemeralcontainers",
    "resize",
  ],
  generationFrom: ["spec"],
  podSpec: "spec",
  selectable: {
    "spec.nodeName": ({ spec }) => spec.nodeName ?? "",
    "spec.restartPolicy": ({ spec }) => spec.restartPolicy ?? "",
    "spec.schedulerName": ({ spec }) => spec.schedulerName ?? "",
    "spec.serviceAccountName": ({ spec }) => spec.serviceAccountName ?? "",
    "spec.hostNetwork": ({ spec }) => String(spec.hostNetwork ?? false),
    "status.phase": ({ status }) => status.phase ?? "",
    "status.podIP": ({ status }) => status.podIPs?.[0]?.ip ?? "",
    "status.nominatedNodeName": ({ status }) => status.nominatedNodeName ?? "",
  },
  columns: podColumns,
  defaults: podDefaults,
  keepsStatusOnCreate: true,
  prepareForCreate(draft) {
    // As in upstream's GetPodQOS, a `qosClass` in the request body is kept instead of being computed.
    draft.status = { phase: "Pending", qosClass: draft.status?.qosClass || qosClassOf(draft.spec) }
    if (draft.spec.schedulingGates?.length) {
      draft.status.conditions = [
        {
          type: "PodScheduled",
          status: "False",
          reason: "SchedulingGated",
          message: "Scheduling is blocked due to non-empty scheduling gates",
        },
      ]
    }
    resolveLabelKeys(draft)
  },
  // Restricts an update to the fields that its subresource may change.
  prepareForUpdate(draft, old, { subresource }) {
    if (subresource === "status") {
      delete draft.metadata.deletionTimestamp
      if (old.metadata.ownerReferences) draft.metadata.ownerReferences = old.metadata.ownerReferences
      else delete draft.metadata.ownerReferences
      if (old.metadata.deletionTimestamp) draft.metadata.deletionTimestamp = old.metadata.deletionTimestamp
      if (!draft.status.qosClass && old.status.qosClass) draft.status.qosClass = old.status.qosClass
      // Drop `volumeStatus`, which holds the digests of image volumes, because its feature gate is off in Kubernetes
      // 1.36.
      for (const list of ["containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses"] as const) {
        for (const { volumeMounts = [] } of draft.status[list] ?? [])
          for (const mount of volumeMounts) delete mount.volumeStatus
      }
    }
    if (subresource === "resize") dropNonResizeUpdates(draft, old)
    // Like resize above, the ephemeralcontainers subresource changes only its own fields.
    if (subresource === "ephemeralcontainers")
      draft.spec = { ...old.spec, ephemeralContainers: draft.spec.ephemeralContainers ?? [] }
    if (subresource !== "status") draft.status = old.status
    if (!draft.spec.ephemeralContainers?.length) delete draft.spec.ephemeralContainers
  },
  validate(object, old, { subresource }) {
    const annotations = object.metadata.annotations ?? {}
    const change = old
      ? validateAnnotationChange(annotations, old.metadata.annotations ?? {}, "metadata.annotations")
      : []
    if (old && subresource === "status") {
      const claims = object.status.extendedResourceClaimStatus
      return [
        ...change,
        ...validatePodAnnotations(annotations, object.spec, "metadata.annotations"),
        ...statusChangeErrors(object, old),
        ...(claims ? extendedClaimErrors(claims, object.spec, "status.extendedResourceClaimStatus") : []),
      ]
    }
    const errors = [
      ...validatePodAnnotations(annotations, object.spec, "metadata.annotations"),
      ...wholeErrors(object),
      ...change,
    ]
    if (old && subresource === "resize") return neverResized(old) ?? [...errors, ...resizeErrors(object, old)]
    if (old)
      return [
        ...errors,
        ...(subresource === "ephemeralcontainers"
          ? ephemeralChangeErrors(object, old)
          : specChangeErrors(object.spec, old.spec)),
      ]
    if (object.spec.ephemeralContainers?.length)
      errors.push(forbidden("spec.ephemeralContainers", "cannot be set on create"))
    if (object.spec.nodeName && object.spec.schedulingGates?.length)
      errors.push(forbidden("spec.nodeName", "cannot be set until all schedulingGates have been cleared"))
    return [...errors, ...profileMismatches(annotations, object.spec, "spec")]
  },
  gracePeriodSeconds: ({ spec, status }, requested) =>
    !spec.nodeName || status?.phase === "Succeeded" || status?.phase === "Failed"
      ? 0
      : (requested ?? spec.terminationGracePeriodSeconds ?? 30),
})

/** The error for Pods that can never be resized: static Pods and Windows Pods. */
function neverResized({ metadata, spec }: Pod): FieldError[] | undefined {
  const kind =
    metadata.annotations?.[mirrorAnnotation] !== undefined
      ? "static"
      : spec.os?.name === "windows"
        ? "windows"
        : undefined
  return kind && [forbidden("[]", `${kind} pods cannot be resized`)]
}

function wholeErrors({ spec, metadata }: Pod): FieldError[] {
  const errors = validatePodSpec(spec, metadata.name, true, "spec")
  if (!spec.serviceAccountName) {
    spec.volumes?.forEach(({ projected }, i) =>
      projected?.sources?.forEach(({ serviceAccountToken }, j) => {
        if (serviceAccountToken)
          errors.push(
            forbidden(
              `spec.volumes[${i}].projected.sources[${j}].serviceAccountToken`,
              "must not be specified when serviceAccountName is not set",
            ),
          )
      }),
    )
  }
  for (const list of ["containers", "initContainers"] as const)
    spec[list]?.forEach((container, i) => errors.push(...imagePadding(container, `spec.${list}[${i}]`)))
  return errors
}
