import { beforeAll, expect, test } from "vitest"
import { deployedRevision, trackingAnnotation } from "../../core/api/argocd.ts"
import { assert } from "../../core/base/assert.ts"
import { parseInstant } from "../../core/base/instant.ts"
import { readSnapshot } from "../../core/sim/snapshot/read.ts"
import { writeSnapshot } from "../../core/sim/snapshot/write.ts"
import { World, type WorldCheckpoint } from "../../core/sim/world.ts"
import { annotated, ArgoLaptop, configMap, web } from "../../dev/testing/argocd.ts"
import { snapshotFormat } from "./snapshot-format.ts"

let laptop: ArgoLaptop
beforeAll(() => {
  laptop = new ArgoLaptop()
})

test("a push is deployed at once, and then only polls write the Application @medium", () => {
  const first = laptop.deploy("site", { "web.yaml": web() })
  const second = laptop.push("site", { "web.yaml": web("nginx:1.28") })
  expect(laptop.deployed("site")).toBe("2 nginx:1.28")
  laptop.succeed("argocd app wait site")
  const before = laptop.read("site")
  const { history = [] } = before.status ?? {}
  const tracked = {
    ...before,
    metadata: { name: "web", annotations: { [trackingAnnotation]: "site:apps/Deployment:site/web" } },
  }
  expect(history.map(({ deployedAt }) => deployedRevision([before], tracked, parseInstant(deployedAt) ?? 0))).toEqual([
    first,
    second,
  ])
  expect(deployedRevision([before], tracked, parseInstant("2027-01-01T00:00:00Z") ?? 0)).toBeUndefined()

  laptop.run(200)
  expect(laptop.read("site").metadata.generation).toBe((before.metadata.generation ?? 0) + 1)
  expect(laptop.succeed("kubectl logs -n argocd deployment/argocd-repo-server | grep -c 'cache miss: site/'")).toBe("2")
  expect(laptop.succeed("kubectl get application -n argocd site")).toMatch(
    /SYNC STATUS +HEALTH STATUS\nsite +Synced +Healthy$/,
  )
  expect(laptop.succeed("kubectl describe application -n argocd site")).toContain(
    `Sync operation to ${second} succeeded`,
  )
})

test("drift stays until self-heal is on, which waits longer each time @medium", () => {
  laptop.deploy("drift", { "web.yaml": web() })
  const scale = (): string => laptop.succeed("kubectl scale -n drift deployment web --replicas=1; sleep 1")
  scale()
  expect(laptop.state("drift")).toMatch(/^OutOfSync/)
  expect(laptop.complete("argocd app diff drift")).toMatch(
    /drift\/web ======\n\d+c\d+\n< {3}replicas: 1\n---\n> {3}replicas: 2\n\[1\]$/,
  )

  laptop.succeed("argocd app set drift --self-heal")
  const repairs = [0, 1, 2, 3].map((round) => {
    if (round > 0) scale()
    laptop.succeed("kubectl wait -n argocd application/drift --for=jsonpath={.status.sync.status}=Synced")
    return Date.parse(laptop.read("drift").status?.operationState?.startedAt ?? "") / 1_000
  })
  expect(repairs.slice(1).map((at, index) => at - (repairs[index] ?? 0))).toEqual([2, 6, 18])
  expect(laptop.deployed("drift")).toBe("2 nginx:1.27")
  expect(laptop.read("drift").status?.history).toHaveLength(1)
})

test("pruning needs permission, and spares Prune=false and untracked objects @medium", () => {
  const kept = annotated(configMap("kept"), { "sync-options": "Prune=false" })
  laptop.deploy("prune", { "a.yaml": configMap("a"), "b.yaml": configMap("b"), "kept.yaml": kept })
  const names = (): string => laptop.succeed("kubectl get configmap -n prune -o jsonpath='{.items[*].metadata.name}'")
  laptop.push("prune", { "b.yaml": null, "kept.yaml": null })
  expect(laptop.complete("argocd app sync prune")).toContain("2 resources require pruning")
  expect(names()).toBe("a b kept kube-root-ca.crt")
  expect(laptop.complete("argocd app sync prune --prune")).toContain("ignored (no prune)")
  expect(names()).toBe("a kept kube-root-ca.crt")
  laptop.succeed("argocd app delete prune -y; sleep 3")
  expect(names()).toBe("kube-root-ca.crt")
  expect(laptop.succeed("argocd app list -o name")).not.toContain("prune")
})

function throughSnapshot(checkpoint: WorldCheckpoint): WorldCheckpoint {
  const writer = writeSnapshot(checkpoint, snapshotFormat)
  let step = writer.next()
  while (!step.done) step = writer.next()
  return readSnapshot(step.value, snapshotFormat) as WorldCheckpoint
}

test("a sync continues identically from a checkpoint and from a snapshot @slow", () => {
  const files = { "a.yaml": configMap("a"), "web.yaml": annotated(web(), { "sync-wave": "1" }) }
  laptop.deploy("restore", files, { syncPolicy: { automated: null } })
  const { world } = laptop
  const run = laptop.enter("argocd app sync restore")
  const checkpoints = [0.27, 1].map((wait) => {
    laptop.run(wait)
    return world.checkpoint()
  })
  expect(laptop.output(run)).not.toContain("Phase:")
  laptop.run(6)
  expect(laptop.output(run)).toMatch(/Phase: +Succeeded/)
  const [kernel] = world.kernels
  assert(kernel, "a world has a kernel")
  for (const from of [...checkpoints, ...checkpoints.slice(1).map(throughSnapshot)]) {
    const copy = new World(kernel.setup, { from })
    copy.run(world.now)
    expect(copy.hash()).toBe(world.hash())
  }
})
