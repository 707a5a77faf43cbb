import type { ICSIDriver } from "kubernetes-models/storage.k8s.io/v1"
import { duplicate, invalid, notSupported, oneOf, type FieldError } from "../../field-error.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { immutable } from "../../metadata.ts"
import { ageColumn, nameColumn } from "../columns.ts"

type Driver = Served<ICSIDriver>

export const csiDriver = defineKind<Driver>({
  kind: "CSIDriver",
  group: "storage.k8s.io",
  version: "v1",
  plural: "csidrivers",
  namespaced: false,
  generationFrom: ["spec"],
  columns: [
    nameColumn,
    { name: "AttachRequired", type: "boolean", of: ({ spec }) => spec.attachRequired ?? true },
    { name: "PodInfoOnMount", type: "boolean", of: ({ spec }) => spec.podInfoOnMount ?? false },
    { name: "StorageCapacity", type: "boolean", of: ({ spec }) => spec.storageCapacity ?? false },
    {
      name: "TokenRequests",
      of: ({ spec }) => spec.tokenRequests?.map(({ audience }) => audience).join(",") ?? "<unset>",
    },
    { name: "RequiresRepublish", type: "boolean", of: ({ spec }) => spec.requiresRepublish ?? false },
    { name: "Modes", of: ({ spec }) => (spec.volumeLifecycleModes ?? []).join(",") || "<none>" },
    ageColumn,
  ],
  defaults({ spec }) {
    const defaults = {
      attachRequired: true,
      podInfoOnMount: false,
      storageCapacity: false,
      fsGroupPolicy: "ReadWriteOnceWithFSType",
      requiresRepublish: false,
      seLinuxMount: false,
    }
    Object.assign(spec, {
      ...defaults,
      ...spec,
      volumeLifecycleModes: spec.volumeLifecycleModes?.length ? spec.volumeLifecycleModes : ["Persistent"],
    })
  },
  prepareForCreate(draft) {
    // A new CSIDriver has no generation. Only updates set it.
    delete draft.metadata.generation
    dropDisabledFields(draft)
  },
  prepareForUpdate: dropDisabledFields,
  validate({ spec }, old) {
    const {
      fsGroupPolicy,
      tokenRequests = [],
      volumeLifecycleModes: modes = [],
      nodeAllocatableUpdatePeriodSeconds: seconds,
      serviceAccountTokenInSecrets: inSecrets,
    } = spec
    return [
      ...(fsGroupPolicy === undefined
        ? []
        : oneOf("spec.fsGroupPolicy", fsGroupPolicy, ["File", "None", "ReadWriteOnceWithFSType"])),
      ...tokenErrors(tokenRequests),
      ...modes.flatMap((mode) =>
        ["Persistent", "Ephemeral"].includes(mode)
          ? []
          : [notSupported("spec.volumeLifecycleModes", mode, ["Persistent", "Ephemeral"])],
      ),
      ...((seconds ?? 10) < 10
        ? [invalid("spec.nodeAllocatableUpdatePeriodSeconds", seconds, "must be greater than or equal to 10 seconds")]
        : []),
      ...(inSecrets !== undefined && !tokenRequests.length
        ? [
            invalid(
              "spec.serviceAccountTokenInSecrets",
              inSecrets,
              "serviceAccountTokenInSecrets is set but no tokenRequests are specified",
            ),
          ]
        : []),
      ...(old
        ? [
            ...immutable("spec.attachedRequired", spec.attachRequired, old.spec.attachRequired),
            ...immutable("spec.volumeLifecycleModes", modes, old.spec.volumeLifecycleModes),
          ]
        : []),
    ]
  },
})

/** Drops `preventPodSchedulingIfMissing`, as the server does, because that feature is disabled in Kubernetes 1.36. */
function dropDisabledFields({ spec }: Driver): void {
  delete (spec as { preventPodSchedulingIfMissing?: boolean }).preventPodSchedulingIfMissing
}

function tokenErrors(requests: NonNullable<Driver["spec"]["tokenRequests"]>): FieldError[] {
  return requests.flatMap(({ audience, expirationSeconds: seconds }, i) => {
    const at = `spec.tokenRequests[${i}]`
    if (requests.findIndex((other) => other.audience === audience) < i) return [duplicate(`${at}.audience`, audience)]
    if (seconds === undefined) return []
    if (seconds < 600)
      return [invalid(`${at}.expirationSeconds`, seconds, "may not specify a duration less than 10 minutes")]
    return seconds > 2 ** 32
      ? [invalid(`${at}.expirationSeconds`, seconds, "may not specify a duration larger than 2^32 seconds")]
      : []
  })
}
