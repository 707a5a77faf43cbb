import type { VolumeAttachment } from "../../core/api/rules/csi.ts"
import type { ObjectChange } from "../cluster/observe.ts"
import { remoteMounts } from "../../machine/containers/files/remote-volumes.ts"
import type { Kernel } from "../../core/sim/kernel.ts"

interface MountedDisk {
  readonly volume: string
  readonly node: string
  /** The file "log" on the disk, which workloads only append to. */
  readonly log: string
}

/** Checks that a disk is never attached to or writable on two nodes, and that data synced to it survives a move. */
export class StorageInvariants {
  readonly problems = new Set<string>()
  /** How often a disk was found on another node than before. */
  moves = 0
  readonly #attachments = new Map<string, VolumeAttachment["spec"]>()
  readonly #lastSeen = new Map<string, MountedDisk>()

  check(kernel: Kernel, changes: readonly ObjectChange[]): void {
    for (const change of changes) this.#checkAttachment(change)
    const mounted = mountedDisks(kernel)
    for (const disk of mounted) {
      const { volume, node, log } = disk
      const nodes = mounted.filter((each) => each.volume === volume).map((each) => each.node)
      if (nodes.length > 1) this.problems.add(`disk ${volume} is writable on ${nodes.join(" and ")}`)
      const before = this.#lastSeen.get(volume) ?? disk
      if (!log.startsWith(before.log))
        this.problems.add(`data synced to ${volume} on ${before.node} is missing on ${node}`)
      if (node !== before.node) this.moves++
      this.#lastSeen.set(volume, disk)
    }
  }

  #checkAttachment({ key, object, before }: ObjectChange): void {
    if ((object ?? before)?.["kind"] !== "VolumeAttachment") return
    const attachment = object as VolumeAttachment | undefined
    if (!attachment?.status?.attached) return void this.#attachments.delete(key)
    this.#attachments.set(key, attachment.spec)
    const volume = attachment.spec.source.persistentVolumeName
    const nodes = [...this.#attachments.values()]
      .filter(({ source }) => source.persistentVolumeName === volume)
      .map(({ nodeName }) => nodeName)
    if (nodes.length > 1) this.problems.add(`volume ${volume} is attached to ${nodes.join(" and ")}`)
  }
}

function mountedDisks({ hosts }: Kernel): readonly MountedDisk[] {
  return hosts.flatMap(({ condition, incarnation, disk: { view }, spec }) =>
    remoteMounts({ entries: (from, below) => view.entries(from, below) })
      .filter(([, { boot, revoked }]) => condition === "up" && boot === incarnation && !revoked)
      .map(([directory, { volume }]) => ({
        volume,
        node: spec.name,
        log: (view.get(`${directory}/log`) ?? "") as string,
      })),
  )
}
