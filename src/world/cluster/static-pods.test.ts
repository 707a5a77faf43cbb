import { describe, expect, it } from "vitest"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { minutes, seconds } from "../../core/base/time.ts"
import { deployments, Lab, nginx } from "../../dev/testing/lab.ts"

const components = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"] as const
const plane = 1

/** A component's mirror Pod, as stored in the API. */
const mirrorOf = (lab: Lab, component: string): Pod | undefined =>
  (lab.all("Pod") as Pod[]).find(({ metadata }) => metadata.name === `${component}-control-plane`)

const isReady = (pod: Pod | undefined): boolean =>
  pod?.status.conditions?.some(({ type, status }) => type === "Ready" && status === "True") ?? false

const restartsOf = (lab: Lab, component: string): number | undefined =>
  mirrorOf(lab, component)?.status.containerStatuses?.[0]?.restartCount

const messages = (lab: Lab): readonly unknown[] => lab.all("Event").map((event) => event["message"])

/** A cluster whose Deployment `web` has three ready Pods. */
function settledLab(seed = 1): Lab {
  const lab = new Lab(seed)
  lab.run(seconds(20))
  lab.request("POST", deployments, nginx())
  lab.run(seconds(20))
  expect(lab.pods().map(({ ready }) => ready)).toEqual([true, true, true])
  return lab
}

/** The container IDs of the Deployment's Pods. An ID changes when its container restarts. */
const webProcesses = (lab: Lab): readonly (string | undefined)[] =>
  (lab.all("Pod") as Pod[]).flatMap(({ metadata, status }) =>
    metadata.namespace === "default" ? [status.containerStatuses?.[0]?.containerID] : [],
  )

describe("a control plane of static Pods", () => {
  it("has a Running and Ready mirror Pod in kube-system for each component, on a dedicated Node @medium", () => {
    const lab = new Lab()
    lab.run(seconds(40))
    const mirrors = components.map((component) => mirrorOf(lab, component))
    expect(
      mirrors.map((pod) => [
        pod?.metadata.namespace,
        pod?.status.phase,
        isReady(pod),
        pod?.spec.hostNetwork,
        pod?.spec.priorityClassName,
        pod?.status.podIP,
      ]),
    ).toEqual(components.map(() => ["kube-system", "Running", true, true, "system-node-critical", "10.0.0.10"]))
    expect(mirrors.map((pod) => pod?.metadata.ownerReferences?.map(({ kind, name }) => `${kind} ${name}`))).toEqual(
      components.map(() => ["Node control-plane"]),
    )
    const node = lab
      .all("Node")
      .find(({ metadata }) => (metadata as { name?: string }).name === "control-plane") as unknown as {
      metadata: { labels: Record<string, string> }
      spec: { taints: object[] }
    }
    expect(node.metadata.labels["node-role.kubernetes.io/control-plane"]).toBe("")
    expect(node.spec.taints).toEqual([{ key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" }])
  })

  it("leaves Pods Pending while the scheduler is stopped, and schedules them when it is started @medium", () => {
    const lab = new Lab()
    lab.fault(plane, "process/stop", "kube-scheduler")
    lab.run(seconds(10))
    expect([lab.process(plane, "kube-scheduler"), mirrorOf(lab, "kube-scheduler")]).toEqual([undefined, undefined])
    lab.request("POST", deployments, nginx())
    lab.run(minutes(3))
    expect(lab.pods().map(({ phase, node }) => [phase, node])).toEqual([
      ["Pending", ""],
      ["Pending", ""],
      ["Pending", ""],
    ])
    lab.fault(plane, "process/start", "kube-scheduler")
    lab.run(seconds(60))
    expect(lab.pods().map(({ ready }) => ready)).toEqual([true, true, true])
    expect(mirrorOf(lab, "kube-scheduler")).toBeDefined()
  })

  it("does not replace a deleted Pod until the stopped controller manager is started again @medium", () => {
    const lab = settledLab()
    lab.fault(plane, "process/stop", "kube-controller-manager")
    lab.run(seconds(10))
    lab.request("DELETE", `/api/v1/namespaces/default/pods/${lab.pods()[0]?.name}`)
    lab.run(minutes(3))
    expect(lab.pods()).toHaveLength(2)
    lab.fault(plane, "process/start", "kube-controller-manager")
    lab.run(seconds(60))
    expect(lab.pods().map(({ ready }) => ready)).toEqual([true, true, true])
  })

  it("has the kubelet restart a killed component and count the restart, while workloads keep running @medium", () => {
    const lab = settledLab()
    const running = webProcesses(lab)
    for (const component of components) {
      lab.fault(plane, "process/kill", component)
      lab.run(seconds(0.001))
      expect(lab.process(plane, component)).toBeUndefined()
      lab.run(seconds(45))
      expect([
        component,
        lab.process(plane, component)?.condition,
        restartsOf(lab, component),
        isReady(mirrorOf(lab, component)),
      ]).toEqual([component, "running", 1, true])
    }
    expect(webProcesses(lab)).toEqual(running)
    expect(lab.pods().map(({ ready }) => ready)).toEqual([true, true, true])
  })

  it("backs off restarting a component that keeps exiting @medium", () => {
    const lab = new Lab()
    lab.run(seconds(20))
    for (let i = 0; i < 3; i++) {
      lab.fault(plane, "process/kill", "kube-scheduler")
      lab.run(seconds(15))
    }
    expect(lab.process(plane, "kube-scheduler")).toBeUndefined()
    expect(messages(lab)).toContain(
      "Back-off restarting failed container kube-scheduler in pod kube-scheduler-control-plane_kube-system(" +
        mirrorOf(lab, "kube-scheduler")?.metadata.annotations?.["kubernetes.io/config.hash"] +
        ")",
    )
    lab.run(seconds(20))
    expect([lab.process(plane, "kube-scheduler")?.condition, restartsOf(lab, "kube-scheduler")]).toEqual(["running", 3])
  })

  it("keeps running when a mirror Pod is deleted, and recreates the mirror Pod @medium", () => {
    const lab = settledLab()
    for (const component of components) {
      const before = [mirrorOf(lab, component), lab.process(plane, component)?.id, restartsOf(lab, component)] as const
      lab.request("DELETE", `/api/v1/namespaces/kube-system/pods/${component}-control-plane`)
      lab.run(seconds(20))
      const after = mirrorOf(lab, component)
      expect(after?.metadata.uid).not.toBe(before[0]?.metadata.uid)
      expect([after?.status.phase, isReady(after), after?.metadata.annotations]).toEqual([
        "Running",
        true,
        before[0]?.metadata.annotations,
      ])
      expect([lab.process(plane, component)?.id, restartsOf(lab, component)]).toEqual([before[1], before[2]])
    }
  })

  it("keeps etcd's data on the host's disk when etcd is killed or stopped, and when the host restarts @medium", () => {
    const lab = settledLab()
    const uids = (): readonly unknown[] =>
      (lab.all("Pod") as Pod[])
        .filter(({ metadata }) => metadata.namespace === "default")
        .map(({ metadata }) => metadata.uid)
    const before = uids()
    for (const faults of [["process/kill"], ["process/stop", "process/start"], ["host/restart"]]) {
      for (const type of faults) {
        lab.fault(plane, type, "etcd")
        lab.run(seconds(40))
      }
      lab.run(seconds(60))
      expect(uids()).toEqual(before)
      expect(components.map((component) => [component, isReady(mirrorOf(lab, component))])).toEqual(
        components.map((component) => [component, true]),
      )
    }
    lab.request("PATCH", `${deployments}/web`, { spec: { replicas: 4 } })
    lab.run(seconds(60))
    expect(lab.pods().map(({ ready }) => ready)).toEqual([true, true, true, true])
  })

  it("applies component stops and starts that happened while the kubelet was down @medium", () => {
    const lab = new Lab()
    lab.fault(plane, "process/stop", "kubelet")
    lab.fault(plane, "process/stop", "kube-scheduler")
    lab.run(seconds(10))
    expect(lab.process(plane, "kube-scheduler")?.condition).toBe("running")
    lab.fault(plane, "process/start", "kubelet")
    lab.run(seconds(10))
    expect([lab.process(plane, "kube-scheduler"), mirrorOf(lab, "kube-scheduler")]).toEqual([undefined, undefined])
    lab.fault(plane, "process/kill", "kubelet")
    lab.fault(plane, "process/start", "kube-scheduler")
    lab.run(seconds(60))
    expect([lab.process(plane, "kube-scheduler")?.condition, isReady(mirrorOf(lab, "kube-scheduler"))]).toEqual([
      "running",
      true,
    ])
  })

  it("restarts a hung component once its liveness probe has failed for long enough @medium", () => {
    const lab = new Lab()
    lab.run(seconds(30))
    lab.fault(plane, "process/hang", "kube-scheduler")
    lab.run(seconds(70))
    expect([isReady(mirrorOf(lab, "kube-scheduler")), restartsOf(lab, "kube-scheduler")]).toEqual([false, 0])
    lab.run(minutes(5))
    expect([isReady(mirrorOf(lab, "kube-scheduler")), restartsOf(lab, "kube-scheduler")]).toEqual([true, 1])
    expect(messages(lab)).toContain("Container kube-scheduler failed liveness probe, will be restarted")
  })

  it("does not restart a component that hung only briefly @medium", () => {
    const lab = new Lab()
    lab.run(seconds(30))
    const { id } = lab.process(plane, "kube-controller-manager") ?? {}
    lab.fault(plane, "process/hang", "kube-controller-manager")
    lab.run(seconds(5))
    lab.fault(plane, "process/resume", "kube-controller-manager")
    lab.run(minutes(5))
    expect([lab.process(plane, "kube-controller-manager")?.id, restartsOf(lab, "kube-controller-manager")]).toEqual([
      id,
      0,
    ])
  })

  it("restarts a leader that lost its Lease @medium", () => {
    const lab = settledLab()
    lab.fault(plane, "process/hang", "kube-apiserver")
    lab.run(seconds(30))
    lab.fault(plane, "process/resume", "kube-apiserver")
    lab.run(minutes(2))
    expect(restartsOf(lab, "kube-controller-manager")).toBeGreaterThan(0)
    expect(components.map((component) => [component, isReady(mirrorOf(lab, component))])).toEqual(
      components.map((component) => [component, true]),
    )
    lab.request("PATCH", `${deployments}/web`, { spec: { replicas: 2 } })
    lab.run(seconds(30))
    expect(lab.pods()).toHaveLength(2)
  })
})
