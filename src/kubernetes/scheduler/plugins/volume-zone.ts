import { plugin, reject } from "../framework.ts"
import { existingClaims, volumeOf } from "./pod-claims.ts"

const name = "VolumeZone"
const wrongZone = reject(name, "UnschedulableAndUnresolvable", "node(s) had no available volume zone")

const topologyLabels = ["zone", "region"].flatMap((level) => [
  `topology.kubernetes.io/${level}`,
  `failure-domain.beta.kubernetes.io/${level}`,
])
const currentName = (label: string): string => label.replace("failure-domain.beta.", "topology.")

/** Obeys the zone and region labels of PersistentVolumes, which predate node affinity. Several values are joined by "__". */
export const volumeZone = plugin<readonly { readonly label: string; readonly values: readonly string[] }[]>({
  name,
  preFilter(pod, snapshot) {
    const state = existingClaims(snapshot, pod).flatMap((claim) =>
      Object.entries(volumeOf(snapshot, claim)?.metadata.labels ?? {})
        .filter(([label]) => topologyLabels.includes(label))
        .map(([label, value]) => ({ label, values: value.split("__") })),
    )
    return state.length === 0 ? { type: "skip" } : { type: "go", state }
  },
  filter(_pod, { node }, required) {
    const labels = node?.metadata.labels ?? {}
    if (!topologyLabels.some((label) => label in labels)) return undefined
    const fits = required.every(({ label, values }) =>
      values.includes(labels[label] ?? labels[currentName(label)] ?? ""),
    )
    return fits ? undefined : wrongZone
  },
  wokenBy: [
    { on: "nodes", actions: ["add", "node labels"] },
    { on: "storage", actions: ["add", "update"] },
  ],
})
