import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { collectionPath } from "../../../core/api/path.ts"
import { ephemeralClaimName, whyNotOwned, type Claim } from "../../../core/api/rules/volume-matching.ts"
import type { Json } from "../../../core/base/json.ts"
import {
  readOf,
  serverMessagePlaceholder,
  settled,
  sources,
  type Controller,
  type ControllerEvent,
  type Write,
} from "../runtime/contract.ts"
import { eventsOf } from "./writes.ts"

const event = eventsOf("ephemeral_volume")

const hasEphemeral = (pod: Pod | undefined): boolean => pod?.spec.volumes?.some(({ ephemeral }) => ephemeral) === true

/** Creates the claims of generic ephemeral volumes. The Pod owns them, so they are deleted with it. */
export const ephemeralVolume: Controller = {
  name: "ephemeral-volume",
  account: "ephemeral-volume-controller",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["pods", "persistentVolumeClaims"],
  wakes({ source, key, object, before }, view) {
    if (source === "pods") return hasEphemeral(object as Pod | undefined) ? [key] : []
    const pods = object ? [] : view.inNamespace<Pod>("pods", before?.metadata.namespace ?? "")
    return pods.filter(hasEphemeral).map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)
  },
  reconcile(key, view) {
    const pod = view.get<Pod>("pods", key)
    if (!pod || pod.metadata.deletionTimestamp) return settled
    const { namespace = "", name, uid } = pod.metadata
    const owner = { apiVersion: "v1", kind: "Pod", name, uid, controller: true, blockOwnerDeletion: true }
    const writes: Write[] = []
    const events: ControllerEvent[] = []
    for (const volume of pod.spec.volumes ?? []) {
      const template = volume.ephemeral?.volumeClaimTemplate
      if (!template) continue
      const claimName = ephemeralClaimName(pod, volume.name)
      const claim = view.get<Claim>("persistentVolumeClaims", `${namespace}/${claimName}`)
      const failed = (why: string): ControllerEvent =>
        event(pod, "Warning", "FailedBinding", `ephemeral volume ${volume.name}: ${why}`)
      if (claim) {
        const conflict = whyNotOwned(pod, claim)
        if (conflict) events.push(failed(conflict))
        continue
      }
      const metadata = { ...template.metadata, name: claimName, ownerReferences: [owner] }
      writes.push({
        method: "POST",
        path: collectionPath(sources.persistentVolumeClaims, namespace),
        body: { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata, spec: template.spec } as unknown as Json,
        sees: { source: "persistentVolumeClaims" },
        refused: failed(`create PVC ${claimName}: ${serverMessagePlaceholder}`),
      })
    }
    if (writes.length === 0) return { type: "settled", events }
    return { type: "write", writes, because: { say: "storage/ephemeral", about: { pod: name }, read: [readOf(pod)] } }
  },
}
