import { expect, test } from "vitest"
import type { Node } from "../../core/api/kinds/core/node.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import type { Claim } from "../../core/api/rules/volume-matching.ts"
import { testCases } from "../../dev/testing/known-failures.ts"
import { describeTable, type Case } from "../../dev/testing/tables.ts"
import { emptyCluster, setNode, setPod, snapshotOf } from "./cluster.ts"
import type { Plugin, Snapshot } from "./framework.ts"
import { nodeVolumeLimits } from "./plugins/node-volume-limits.ts"
import { volumeBinding } from "./plugins/volume-binding.ts"
import { volumeRestrictions } from "./plugins/volume-restrictions.ts"
import { volumeZone } from "./plugins/volume-zone.ts"

const plugins: readonly Plugin[] = [nodeVolumeLimits, volumeBinding, volumeRestrictions, volumeZone]

const listFile = new URL("volume-failing.txt", import.meta.url)

interface Verdict {
  readonly reasons?: readonly string[]
}

const listOf = <T extends ApiObject>(item: Case, field: string): readonly T[] => (item[field] ?? []) as readonly T[]

const podOf = (raw: Partial<Pod>, uid: string): Pod =>
  ({ metadata: { namespace: "", uid, ...raw.metadata }, spec: { containers: [], ...raw.spec }, status: {} }) as Pod

/** The rows mark a claim as bound by its annotation alone. */
const claimOf = ({ metadata, ...claim }: Claim): Claim => ({
  ...claim,
  metadata: { namespace: "", uid: metadata.name, ...metadata },
  ...(metadata.annotations?.["pv.kubernetes.io/bind-completed"] ? { status: { phase: "Bound" } } : {}),
})

function snapshotFor(item: Case, nodes: readonly Node[]): Snapshot {
  const cluster = emptyCluster()
  for (const node of nodes) setNode(cluster, node)
  for (const [index, { metadata, spec }] of listOf<Pod>(item, "existingPods").entries())
    setPod(cluster, podOf({ metadata, spec: { nodeName: nodes[0]?.metadata.name ?? "", ...spec } }, `pod-${index}`))
  const objects: Record<string, readonly ApiObject[]> = {
    persistentvolumeclaims: listOf<Claim>(item, "persistentVolumeClaims").map(claimOf),
    persistentvolumes: listOf(item, "persistentVolumes"),
    storageclasses: listOf(item, "storageClasses"),
  }
  const csiNode = (name: string) => listOf(item, "csiNodes").find(({ metadata }) => metadata.name === name)
  return { ...snapshotOf(cluster, (source) => objects[source] ?? []), csiNode }
}

/** The rejection reasons for each node. */
function rejections(item: Case, plugin: Plugin): readonly (readonly string[])[] {
  const nodes = listOf<Node>(item, "nodes")
  const snapshot = snapshotFor(item, nodes)
  const pod = podOf(item["pod"] as Pod, "pod")
  const begun = plugin.preFilter?.(pod, snapshot)
  return nodes.map(({ metadata }) => {
    const node = snapshot.node(metadata.name)
    if (begun?.type === "reject") return begun.rejection.reasons
    return (begun?.type === "go" && node ? plugin.filter?.(pod, node, begun.state)?.reasons : undefined) ?? []
  })
}

describeTable("scheduler-cases", (cases) => {
  const rows = cases.flatMap((item) => {
    const plugin = plugins.find(({ name }) => name === item["plugin"])
    return plugin && item["extensionPoint"] === "Filter" ? [{ item, plugin }] : []
  })
  test("has cases for the volume plugins", () => expect(rows.length).toBeGreaterThan(40))
  testCases(
    listFile,
    rows.map(({ item, plugin }) => [
      item.id,
      () => {
        const { preFilter, filter } = item["expected"] as { preFilter: Verdict; filter?: readonly Verdict[] }
        const requested = (filter ?? [preFilter]).map(({ reasons = [] }) => reasons)
        expect(rejections(item, plugin).slice(0, requested.length), item.case).toEqual(requested)
      },
    ]),
  )
})
