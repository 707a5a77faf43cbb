import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { driverOn, type CsiNode } from "../../../core/api/rules/csi.ts"
import { plugin, reject, type Snapshot } from "../framework.ts"
import { classOf, existingClaims, volumeOf } from "./pod-claims.ts"

const name = "NodeVolumeLimits"
const tooMany = reject(name, "Unschedulable", "node(s) exceed max volume count")

interface DriverVolume {
  readonly driver: string
  readonly id: string
}

/** A claim that is not bound yet counts as a new volume of its class's provisioner. */
const volumesOf = (snapshot: Snapshot, pod: Pod): readonly DriverVolume[] =>
  existingClaims(snapshot, pod).flatMap((claim) => {
    const volume = volumeOf(snapshot, claim)
    const driver = volume ? volume.spec?.csi?.driver : classOf(snapshot, claim)?.provisioner
    return driver ? [{ driver, id: volume?.spec?.csi?.volumeHandle ?? claim.metadata.uid ?? "" }] : []
  })

/** Limits a node's volumes per driver to the count in its CSINode object. */
export const nodeVolumeLimits = plugin<{ readonly wanted: readonly DriverVolume[]; readonly snapshot: Snapshot }>({
  name,
  preFilter(pod, snapshot) {
    const requested = volumesOf(snapshot, pod)
    return requested.length === 0 ? { type: "skip" } : { type: "go", state: { wanted: requested, snapshot } }
  },
  filter(_pod, node, { wanted: requested, snapshot }) {
    const present = node.pods.flatMap(({ pod }) => volumesOf(snapshot, pod))
    const csiNode: CsiNode | undefined = snapshot.csiNode?.(node.name)
    const added = requested.filter(({ id }) => !present.some((each) => each.id === id))
    const exceeds = ({ driver }: DriverVolume): boolean => {
      const ids = new Set([...present, ...added].filter((each) => each.driver === driver).map(({ id }) => id))
      return ids.size > (driverOn(csiNode, driver)?.allocatable?.count ?? Infinity)
    }
    return added.some(exceeds) ? tooMany : undefined
  },
  wokenBy: [
    { on: "pods", actions: ["delete"] },
    { on: "nodes", actions: ["add"] },
    { on: "storage", actions: ["add", "update"] },
  ],
})
