import type { Pod, Volume as PodVolume } from "../../../../core/api/kinds/core/pod/types.ts"
import { claimNameOf } from "../../../../core/api/rules/volume-matching.ts"
import { textAt } from "../../../../core/base/json-path.ts"
import { alone, cardOf, describe, fact, pair, type Evidence } from "../../evidence.ts"
import { containerCard, containerField, specField, type PodCase } from "../../facts/pod-case.ts"
import { words } from "../../phrases.ts"
import { referenceEvidence, type Reference } from "./sources.ts"

/** Without the token that every Pod gets. */
export const ownVolumes = ({ spec }: Pod): readonly PodVolume[] =>
  (spec.volumes ?? []).filter(({ name }) => !name.startsWith("kube-api-access-"))

function referenceOf({ pod, ctx }: PodCase, { name: volume, configMap, secret }: PodVolume): Reference | undefined {
  const source = configMap ?? secret
  if (!source || source.optional) return undefined
  const path = `volumes[${volume}].${configMap ? "configMap" : "secret"}`
  return {
    kind: configMap ? "ConfigMap" : "Secret",
    name: configMap?.name ?? secret?.secretName ?? "",
    nameField: specField(pod, `${path}.${configMap ? "name" : "secretName"}`, ctx),
    keys: (source.items ?? []).map(({ key }, i) => ({ key, field: specField(pod, `${path}.items[${i}].key`, ctx) })),
  }
}

/** The kubelet mounts an empty directory for a subPath that is not among a ConfigMap's or a Secret's keys. */
export function missingSubPath(it: PodCase): Evidence | undefined {
  const candidates = (it.container.volumeMounts ?? []).flatMap(({ name, subPath }, i) => {
    const volume = ownVolumes(it.pod).find((each) => each.name === name)
    const reference = volume && referenceOf(it, volume)
    // With `items`, the files have other names than the keys.
    if (!subPath || !reference || reference.keys.length > 0) return []
    const keys = [{ key: subPath, label: "subPath", field: containerField(it, `volumeMounts[${i}].subPath`) }]
    return referenceEvidence(it, containerCard(it), { ...reference, keys })
  })
  return candidates.find(({ rows }) => rows.some(({ isWrong }) => isWrong))
}

/** The volume that the kubelet's error names, or else the Pod's first. */
export function volumeEvidence(it: PodCase, error?: string): Evidence | undefined {
  const { pod, ctx } = it
  const volume = ownVolumes(pod).find(({ name }) => error === undefined || error.includes(`volume "${name}"`))
  if (!volume) return undefined
  const card = { kind: words("volume"), name: volume.name }
  const reference = referenceOf(it, volume)
  if (reference) return referenceEvidence(it, card, reference)
  const field = specField(pod, `volumes[${volume.name}]`, ctx)
  const claimed = ctx.object(`persistentvolumeclaims/${pod.metadata.namespace}/${claimNameOf(pod, volume)}`)
  if (claimed && error === undefined) {
    const name = textAt(claimed, "metadata", "name")
    const bound = { right: fact("volumeName", textAt(claimed, "spec", "volumeName")), isWrong: false }
    return {
      cards: [card, cardOf(claimed)],
      rows: [pair(fact("claimName", name), fact("name", name), true), bound],
      field,
      command: describe(claimed),
    }
  }
  const rows = [
    ...(volume.hostPath
      ? [alone(fact("hostPath", `${volume.hostPath.path} ${volume.hostPath.type ?? ""}`), error !== undefined)]
      : []),
    ...(error === undefined ? [] : [alone(fact(words("error"), error), true)]),
  ]
  return rows.length === 0 ? undefined : { cards: [card], rows, field, command: describe(pod) }
}
