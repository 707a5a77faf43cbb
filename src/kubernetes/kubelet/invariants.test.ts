// Plants bugs in the kubelet, and expects a strict run to stop at the invariant that each one breaks.
import { afterEach, expect, test, vi } from "vitest"
import type { Pod, PodStatus } from "../../core/api/kinds/core/pod/types.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import { noRuntimePod } from "../../machine/containers/runtime/records.ts"
import type { Disk } from "../../core/sim/types.ts"
import { runtimeOf } from "../../dev/testing/kubelet-fixtures.ts"
import { Lab } from "../../dev/testing/lab.ts"
import { checkAdmission, checkStatusChange } from "./invariants.ts"
import type { KubeletState } from "./kubelet-state.ts"
import type { PodActions } from "./kuberuntime/pod-plan.ts"
import { syncDriver } from "./pod-workers/sync-driver.ts"
import { syncPod } from "./pod-workers/sync-pod.ts"
import type { SyncView } from "./pod-workers/sync-requests.ts"

afterEach(() => vi.restoreAllMocks())

/** The host of node-1, after that of the control plane. */
const worker = 2

const init = (name: string, script: string): JsonObject => ({
  name,
  image: "busybox:1.36",
  command: ["sh", "-c", script],
})

const podWith = (initContainers: readonly JsonObject[]): JsonObject => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "web" },
  spec: { initContainers, containers: [{ name: "main", image: "nginx:1.27", resources: { requests: { cpu: "3" } } }] },
})

function start(...initContainers: readonly JsonObject[]): Lab {
  const lab = new Lab(1, { nodes: 1 })
  lab.request("POST", "/api/v1/namespaces/default/pods", podWith(initContainers))
  lab.run(seconds(60))
  return lab
}

const kubeletOf = (lab: Lab): KubeletState => lab.process(worker, "kubelet")?.state as KubeletState
const webOf = (lab: Lab): Pod => (lab.all("Pod") as Pod[]).find(({ metadata }) => metadata.name === "web") as Pod

/** Every sync of the Pod "web" takes these actions too. */
function plantActions(actions: Partial<PodActions>): void {
  vi.spyOn(syncDriver.bodies, "sync").mockImplementation(function* (args) {
    const sync = syncPod(args as never)
    let step = sync.next()
    while (!step.done) {
      const result: unknown = yield step.value
      const view = result as Partial<SyncView> | null
      const isWeb = view?.actions && view.pod?.metadata.name === "web"
      step = sync.next((isWeb ? { ...view, actions: { ...view.actions, ...actions } } : result) as never)
    }
    return step.value
  })
}

test("stops before it starts a second instance of a container", () => {
  plantActions({ toStart: [0, 0] })
  expect(() => start()).toThrow("a second instance of a container is started: web/main")
})

test("stops before it starts a container while an init container runs", () => {
  plantActions({ toStart: [0] })
  expect(() => start(init("slow", "sleep 100"))).toThrow("an init container runs beside another container")
})

test("stops before it starts a container after a failed init container", () => {
  const lab = start(init("failing", "exit 1"))
  plantActions({ initToStart: [], toStart: [0] })
  expect(() => lab.run(seconds(120))).toThrow("before an init container has succeeded")
})

test("stops when a restart count falls, unless the instance was removed", () => {
  const status = (restartCount: number): PodStatus => ({
    containerStatuses: [
      { name: "main", containerID: "containerd://a", restartCount, ready: true, image: "", imageID: "" },
    ],
  })
  const runtime = runtimeOf({ ContainerStatuses: [{ ID: "a", Name: "main", State: "running", ExitCode: 0 }] })
  expect(() => checkStatusChange("uid", status(2), status(1), runtime)).toThrow("restart count falls")
  expect(() => checkStatusChange("uid", status(2), status(1), noRuntimePod)).not.toThrow()
})

test("stops when a Pod leaves a terminal phase", () => {
  const [failed, running]: readonly [PodStatus, PodStatus] = [{ phase: "Failed" }, { phase: "Running" }]
  expect(() => checkStatusChange("uid", failed, running, noRuntimePod)).toThrow("leaves a terminal phase")
})

test("stops when it admits a Pod that does not fit", () => {
  const node = { hostName: "node-1", disk: { read: () => undefined } as unknown as Disk }
  const second = podWith([]) as Pod
  expect(() => checkAdmission(kubeletOf(start()), node, second)).toThrow("more cpu than is allocatable")
})

test("runs every init container again, in order, after a reboot", () => {
  const lab = start(init("first", "sleep 5"), init("second", "sleep 5"))
  lab.fault(worker, "host/restart")
  lab.run(seconds(120))
  const { initContainerStatuses = [], containerStatuses = [] } = webOf(lab).status
  const statuses = [...initContainerStatuses, ...containerStatuses]
  expect(statuses.map(({ restartCount }) => restartCount)).toEqual([1, 1, 1])
  const times = statuses.flatMap(
    ({ state }) => state?.running?.startedAt ?? [state?.terminated?.startedAt, state?.terminated?.finishedAt],
  )
  expect(times).toHaveLength(5)
  expect(times).toEqual(times.map(String).toSorted())
})
