import { expect, it } from "vitest"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { viewPodProcesses } from "./pod-processes.ts"

const podWith = (spec: object, container: object, state: object = { running: {} }): Pod =>
  ({
    metadata: { name: "web" },
    spec: { ...spec, containers: [{ name: "main", ...container }] },
    status: { containerStatuses: [{ name: "main", state }] },
  }) as unknown as Pod

it("shares the network with the pause container, and shows limits as cgroup files", () => {
  const [pause, main] = viewPodProcesses(podWith({}, { resources: { limits: { memory: "64Mi", cpu: "250m" } } }))
  expect(pause?.namespaces.own).toContain("net")
  expect(main?.namespaces).toEqual({
    own: ["mnt", "pid", "cgroup"],
    pod: ["net", "uts", "ipc"],
    target: [],
    node: ["user"],
  })
  expect(main?.limits).toEqual(["memory.max 67108864", "cpu.max 25000 100000"])
})

it("shows the namespaces that a privileged Pod shares with its node", () => {
  const pod = podWith({ hostPID: true, hostNetwork: true }, { securityContext: { privileged: true } })
  expect(viewPodProcesses(pod)[1]?.namespaces.node).toEqual(["net", "uts", "pid", "cgroup", "user"])
})

it("shows no processes until a container runs", () => {
  expect(viewPodProcesses(podWith({}, {}, { waiting: {} }))).toEqual([])
})
