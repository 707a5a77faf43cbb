import { describe, expect, it } from "vitest"
import { minutes, seconds } from "../../core/base/time.ts"
import { deployments, Lab, nginx } from "../../dev/testing/lab.ts"

describe("desired state", () => {
  it("is reached: a Deployment gets three ready Pods on three nodes, and a deleted Pod is replaced @medium", () => {
    const lab = new Lab()
    lab.request("POST", deployments, nginx())
    lab.run(seconds(15))
    expect(lab.pods().map(({ ready }) => ready)).toEqual([true, true, true])
    expect(new Set(lab.pods().map(({ node }) => node)).size).toBe(3)
    const [first] = lab.pods()
    lab.request("DELETE", `/api/v1/namespaces/default/pods/${first?.name}`)
    lab.run(seconds(15))
    expect(lab.pods().map(({ ready }) => ready)).toEqual([true, true, true])
    expect(lab.pods().map(({ name }) => name)).not.toContain(first?.name)
  })

  it("keeps the old Pods serving while an image cannot be pulled, and is reached once the image is fixed @medium", () => {
    const lab = new Lab()
    lab.request("POST", deployments, nginx())
    lab.run(seconds(15))
    lab.request("PATCH", `${deployments}/web`, {
      spec: { template: { spec: { containers: [{ name: "nginx", image: "ngnix:1.27" }] } } },
    })
    lab.run(seconds(30))
    expect(lab.pods().filter(({ ready }) => ready)).toHaveLength(3)
    expect(
      lab
        .pods()
        .filter(({ image }) => image === "ngnix:1.27")
        .map(({ waiting }) => waiting),
    ).toEqual([expect.stringMatching(/^(ErrImagePull|ImagePullBackOff)$/)])
    lab.request("PATCH", `${deployments}/web`, {
      spec: { template: { spec: { containers: [{ name: "nginx", image: "nginx:1.28" }] } } },
    })
    lab.run(seconds(60))
    expect(lab.pods().map(({ ready, image }) => [ready, image])).toEqual([
      [true, "nginx:1.28"],
      [true, "nginx:1.28"],
      [true, "nginx:1.28"],
    ])
  })

  it("is restored on other nodes five minutes after a node stops responding @medium", () => {
    const lab = new Lab()
    lab.request("POST", deployments, nginx())
    lab.run(seconds(15))
    lab.fault(3, "host/crash")
    lab.run(minutes(5))
    expect(lab.pods().map(({ node }) => node)).toContain("node-2")
    lab.run(minutes(2))
    expect(lab.pods().map(({ node, ready }) => [node === "node-2", ready])).toEqual([
      [false, true],
      [false, true],
      [false, true],
    ])
  })

  it("is reached after the control plane components are killed and a node restarts @slow", () => {
    const lab = new Lab(4)
    lab.request("POST", deployments, nginx())
    lab.run(seconds(2))
    for (const component of ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd"]) {
      lab.fault(1, "process/kill", component)
      lab.run(seconds(1))
    }
    lab.fault(3, "host/restart")
    lab.run(minutes(3))
    expect(lab.pods().map(({ ready }) => ready)).toEqual([true, true, true])
  })
})
