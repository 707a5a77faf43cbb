// Plays a seed on the reference. The simulator takes no part, so a recording stays valid when it changes.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import { listAt, textAt } from "../../src/core/base/json-path.ts"
import type { JsonObject } from "../../src/core/base/json.ts"
import { Random } from "../../src/world/swarm/random.ts"
import { drawCommand } from "./grammar.ts"
import type { Reference } from "./reference.ts"
import { namespaceOf, scratchKubeconfig, type Result, type Session, type Step } from "./session.ts"

type Objects = ReadonlyMap<string, JsonObject>

const stepCount = 40
const startCount = 3
const workloads = ["start", "workloads", "events"]
/** The sections of the grammar that consecutive seeds draw from. */
const mixes = [workloads, workloads, workloads, ["storage", "storage", "events"], ["rbac"]]

function changesOf(before: Objects, after: Objects): Step["changes"] {
  const changed = [...before.keys(), ...after.keys()].filter((uid) => before.get(uid) !== after.get(uid))
  return Object.fromEntries(changed.map((uid) => [uid, after.get(uid) ?? null]))
}

/** Whether the kubelet has yet to start or to remove this Pod. */
function isInTransit(pod: JsonObject): boolean {
  if (textAt(pod, "metadata", "deletionTimestamp") !== "") return true
  if (textAt(pod, "spec", "nodeName") === "") return false
  const statuses = listAt(pod, "status", "containerStatuses")
  return (
    statuses.length === 0 || statuses.some((each) => textAt(each, "state", "waiting", "reason") === "ContainerCreating")
  )
}

/** How long nothing may change before the cluster counts as at rest. */
function quietMs(before: Objects, now: Objects): number {
  const kinds = Object.keys(changesOf(before, now)).map((uid) => textAt(now.get(uid) ?? before.get(uid), "kind"))
  if (kinds.length === 0) return 300
  const some = (kind: string, test: (object: JsonObject) => boolean): boolean =>
    [...now.values()].some((object) => object["kind"] === kind && test(object))
  // The volume controller looks at each claim again every 15 seconds.
  const mayBind =
    kinds.some((kind) => /^(PersistentVolume|StorageClass)$/.test(kind)) && some("PersistentVolumeClaim", () => true)
  if (mayBind || some("Pod", isInTransit)) return 17_000
  return kinds.some((kind) => /Pod|Set|Job|Deployment|Quota/.test(kind)) ? 4000 : 1500
}

async function settle(reference: Reference, namespace: string, before: Objects): Promise<Objects> {
  const startMs = Date.now()
  for (;;) {
    await sleep(350)
    const objects = reference.objectsOf(namespace)
    const stillMs = Date.now() - Math.max(startMs, reference.changedAtMs(namespace))
    if (stillMs > quietMs(before, objects) || Date.now() - startMs > 60_000) return objects
  }
}

/** With `nodes`, the session also taints and drains Nodes, so no other may run beside it. */
export async function record(reference: Reference, seed: number, nodes: boolean): Promise<Session> {
  const namespace = namespaceOf(seed)
  const folder = mkdtempSync(join(tmpdir(), "orrery-differential-"))
  const run = (line: string): Promise<Result> => reference.kubectl({ argv: line.split(" ") }, namespace, folder)
  try {
    writeFileSync(join(folder, scratchKubeconfig.name), scratchKubeconfig.text)
    const created = await run(`create namespace ${namespace}`)
    if (created.exit !== 0) throw new Error(`${created.text}Restart the reference to record a seed again.`)
    await run("wait --for=create serviceaccount/default")
    const random = new Random(seed, "differential")
    const mix = nodes ? [...workloads, "nodes", "nodes", "nodes"] : (mixes[seed % mixes.length] ?? [])
    const steps: Step[] = []
    let before: Objects = new Map()
    const firstMs = Date.now()
    while (steps.length < stepCount) {
      const command = drawCommand(
        { random, namespace, objects: [...before.values()] },
        steps.length < startCount ? ["start"] : mix,
      )
      const atMs = Date.now() - firstMs
      const result = await reference.kubectl(command, namespace, folder)
      const endedMs = Date.now()
      const after = await settle(reference, namespace, before)
      steps.push({ ...command, ...result, atMs, restMs: Date.now() - endedMs, changes: changesOf(before, after) })
      before = after
    }
    await run(`delete namespace ${namespace} --wait=${nodes}`)
    if (nodes)
      await run(
        'patch nodes node-1 node-2 node-3 -p {"metadata":{"labels":{"disk":null}},"spec":{"taints":null,"unschedulable":null}}',
      )
    return { seed, steps }
  } finally {
    rmSync(folder, { recursive: true })
  }
}
