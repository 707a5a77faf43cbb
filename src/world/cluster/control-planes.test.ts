import { describe, expect, it } from "vitest"
import type { ApiObject } from "../../core/api/meta.ts"
import { minutes, seconds } from "../../core/base/time.ts"
import { deployments, Lab, nginx } from "../../dev/testing/lab.ts"
import { raftRoleOf } from "./observe.ts"
import type { Topology } from "./topology.ts"

const electedComponents = ["kube-controller-manager", "kube-scheduler"] as const
const balancer = 3
const [first, second] = [1, 2]

const planes = (topology: Partial<Topology> = {}): Lab => {
  const lab = new Lab(1, { controlPlanes: 2, zones: 2, nodes: 2, ...topology })
  lab.run(seconds(20))
  return lab
}

/**
 * The hosts on which the component considers itself the leader. A hung instance may do so after its Lease has expired.
 */
const leaders = (lab: Lab, component: string): readonly number[] =>
  [first, second].filter(
    (host) => (lab.process(host, component)?.state as { readonly leads?: boolean } | undefined)?.leads === true,
  )

const endpoints = (lab: Lab): readonly string[] => {
  const found = lab.all("Endpoints").find(({ metadata }) => (metadata as { name?: string }).name === "kubernetes") as
    | { subsets?: { addresses: { ip: string }[] }[] }
    | undefined
  return found?.subsets?.[0]?.addresses.map(({ ip }) => ip) ?? []
}

const readyOf = (lab: Lab): readonly string[] =>
  (lab.all("Node") as (ApiObject & { status: { conditions: { type: string; status: string }[] } })[]).map(
    ({ metadata, status }) => `${metadata.name} ${status.conditions.find(({ type }) => type === "Ready")?.status}`,
  )

/** Creates a Deployment with three replicas through the load balancer, waits, and returns each Pod's readiness. */
function deployAndWait(lab: Lab, span = seconds(40)): readonly boolean[] {
  lab.line("kubectl create deployment web --image=nginx:1.27 --replicas=3")
  lab.run(span)
  return lab.pods().map(({ ready }) => ready)
}

describe("two control planes behind a load balancer @slow", () => {
  it("have a Node each, one leader per component, and both addresses in the kubernetes Service", () => {
    const lab = planes()
    expect(readyOf(lab)).toEqual(["control-plane-1 True", "control-plane-2 True", "node-1 True", "node-2 True"])
    expect(electedComponents.map((component) => leaders(lab, component).length)).toEqual([1, 1])
    expect(endpoints(lab)).toEqual(["10.0.0.10", "10.0.0.11"])
    expect(
      lab
        .processes(second)
        .filter((name) => name.startsWith("kube-") || name === "etcd")
        .toSorted(),
    ).toEqual(["kube-apiserver", "kube-controller-manager", "kube-proxy", "kube-scheduler"])
    expect(deployAndWait(lab)).toEqual([true, true, true])
  })

  it.each(electedComponents)(
    "elect a new %s leader after a kill, fail over after a stop or a hang, and never have two",
    (component) => {
      for (const fault of ["process/kill", "process/stop", "process/hang"]) {
        const lab = planes()
        const [old = 0] = leaders(lab, component)
        lab.fault(old, fault, component)
        const seen: number[] = []
        for (let i = 0; i < 30; i++) {
          lab.run(seconds(1))
          seen.push(
            leaders(lab, component).filter((host) => lab.process(host, component)?.condition === "running").length,
          )
        }
        expect(Math.max(...seen)).toBe(1)
        expect(leaders(lab, component).filter((host) => fault === "process/kill" || host !== old)).toHaveLength(1)
        expect(deployAndWait(lab)).toEqual([true, true, true])
        expect(
          lab.all("ReplicaSet").filter(({ metadata }) => (metadata as { namespace?: string }).namespace === "default"),
        ).toHaveLength(1)
      }
    },
  )

  it.each(["host/crash", "host/hang", "partition"])(
    "keep working after %s on the second machine, and recover when it returns",
    (fault) => {
      const lab = planes()
      for (const component of electedComponents) lab.fault(first, "process/stop", component)
      lab.run(seconds(30))
      for (const component of electedComponents) lab.fault(first, "process/start", component)
      lab.run(seconds(30))
      expect(electedComponents.map((component) => leaders(lab, component))).toEqual([[second], [second]])
      if (fault === "partition") lab.cut("control-plane-2")
      else lab.fault(second, fault)
      lab.run(seconds(60))
      expect(endpoints(lab)).toEqual(["10.0.0.10"])
      expect(electedComponents.map((component) => leaders(lab, component).includes(first))).toEqual([true, true])
      expect(deployAndWait(lab)).toEqual([true, true, true])
      expect(readyOf(lab)).toEqual(["control-plane-1 True", "control-plane-2 Unknown", "node-1 True", "node-2 True"])
      if (fault === "partition") lab.heal()
      else lab.fault(second, "host/restart")
      lab.run(minutes(2))
      expect(readyOf(lab)).toEqual(["control-plane-1 True", "control-plane-2 True", "node-1 True", "node-2 True"])
      expect(endpoints(lab)).toEqual(["10.0.0.10", "10.0.0.11"])
      expect(electedComponents.map((component) => leaders(lab, component).length)).toEqual([1, 1])
      expect(lab.pods().map(({ ready }) => ready)).toEqual([true, true, true])
    },
  )

  it("keep working while one API server is stopped, because clients switch to the other", () => {
    for (const host of [first, second]) {
      const lab = planes()
      lab.fault(host, "process/stop", "kube-apiserver")
      lab.run(seconds(30))
      expect(deployAndWait(lab)).toEqual([true, true, true])
      expect(readyOf(lab).slice(2)).toEqual(["node-1 True", "node-2 True"])
    }
  })

  it.each([
    ["refuses", "process/stop", 1],
    ["is silent", "host/crash", 12],
  ])(
    "fail over to the other API server when one %s, before the load balancer detects the failure",
    (_, fault, span) => {
      const lab = planes()
      lab.fault(second, fault, "kube-apiserver")
      lab.run(seconds(0.5))
      for (const name of ["a", "b", "c", "d"]) lab.line(`kubectl create namespace ${name}`)
      lab.run(seconds(span))
      expect((lab.all("Namespace") as ApiObject[]).map(({ metadata }) => metadata.name)).toEqual(
        expect.arrayContaining(["a", "b", "c", "d"]),
      )
    },
  )

  it("work the same when the components run under the init system instead of as static Pods", () => {
    const lab = planes({ controlPlane: "processes" })
    expect(readyOf(lab)).toEqual(["node-1 True", "node-2 True"])
    expect(endpoints(lab)).toEqual(["10.0.0.10", "10.0.0.11"])
    lab.fault(second, "host/crash")
    lab.run(seconds(40))
    expect(
      electedComponents.map((component) =>
        leaders(lab, component).filter((host) => lab.process(host, component)?.condition === "running"),
      ),
    ).toEqual([[first], [first]])
    expect(deployAndWait(lab)).toEqual([true, true, true])
  })

  it("are unreachable while the load balancer is down or hung, and recover with it", () => {
    for (const fault of ["host/crash", "host/hang"]) {
      const lab = planes()
      lab.fault(balancer, fault)
      lab.run(seconds(100))
      expect(readyOf(lab)).toEqual(["control-plane-1 True", "control-plane-2 True", "node-1 Unknown", "node-2 Unknown"])
      lab.fault(balancer, "host/restart")
      lab.run(seconds(90))
      expect(readyOf(lab)).toEqual(["control-plane-1 True", "control-plane-2 True", "node-1 True", "node-2 True"])
      expect(deployAndWait(lab)).toEqual([true, true, true])
    }
  })

  it("allocate no cluster IP or node port twice under concurrent requests", () => {
    const lab = planes()
    for (let i = 0; i < 40; i++)
      lab.request(
        "POST",
        "/api/v1/namespaces/default/services",
        {
          apiVersion: "v1",
          kind: "Service",
          metadata: { name: `s${i}` },
          spec: { type: "NodePort", ports: [{ port: 80 }] },
        },
        1 + (i % 2),
      )
    lab.run(seconds(10))
    expect([lab.responses(1), lab.responses(2)].flat().filter(({ status }) => status !== 201)).toEqual([])
    const services = (
      lab.all("Service") as {
        metadata: { name: string; uid: string }
        spec: { clusterIP: string; ports: { nodePort?: number }[] }
      }[]
    ).filter(({ metadata }) => metadata.name.startsWith("s"))
    expect(services).toHaveLength(40)
    const allocated = services.map(({ metadata, spec }) => [spec.clusterIP, spec.ports[0]?.nodePort, metadata.uid])
    expect([0, 1, 2].map((i) => new Set(allocated.map((each) => each[i])).size)).toEqual([40, 40, 40])
  })

  it("converge after two concurrent writes to the same object", () => {
    const lab = planes()
    lab.request("POST", deployments, nginx())
    lab.run(seconds(20))
    for (const plane of [1, 2]) lab.request("PATCH", `${deployments}/web`, { spec: { replicas: 3 + plane } }, plane)
    lab.run(seconds(30))
    const desired = (lab.all("Deployment")[0] as { spec: { replicas: number } }).spec.replicas
    expect(lab.pods()).toHaveLength(desired)
  })

  it("serve the same custom resources whichever API server created the CRD, also after a restart", () => {
    const lab = planes()
    const version =
      "{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}"
    lab.line(
      `kubectl apply -f - <<'E'\napiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: widgets.example.com}\nspec: {group: example.com, scope: Namespaced, names: {kind: Widget, plural: widgets}, versions: [${version}]}\nE`,
    )
    lab.run(seconds(10))
    const count = (): number => lab.all("Widget").length
    for (let i = 1; i <= 6; i++)
      lab.line(`kubectl create -f - <<'E'\napiVersion: example.com/v1\nkind: Widget\nmetadata: {name: w${i}}\nE`)
    lab.run(seconds(10))
    expect(count()).toBe(6)
    for (const host of [first, second]) lab.fault(host, "process/kill", "kube-apiserver")
    lab.run(seconds(40))
    lab.line("kubectl delete crd widgets.example.com")
    lab.run(seconds(30))
    expect(count()).toBe(0)
    expect(lab.all("CustomResourceDefinition")).toEqual([])
  })
})

describe("three control planes with stacked etcd", () => {
  const three = (): Lab => {
    const lab = new Lab(1, { controlPlanes: 3, etcd: 3, nodes: 3 })
    lab.run(seconds(40))
    return lab
  }
  /** Whether each etcd member is the leader, sorted. */
  const roles = (lab: Lab): readonly unknown[] =>
    [1, 2, 3]
      .map((host) => raftRoleOf(lab.process(host, "etcd")?.state ?? {}) === "leads")
      .toSorted((a, b) => Number(a) - Number(b))
  const names = (lab: Lab): readonly string[] =>
    (lab.all("Namespace") as ApiObject[]).map(({ metadata }) => metadata.name)

  it("run one etcd member each, elect one leader and serve requests @medium", () => {
    const lab = three()
    expect(roles(lab)).toEqual([false, false, true])
    expect(readyOf(lab)).toHaveLength(6)
    expect(deployAndWait(lab)).toEqual([true, true, true])
  })

  it("survive the loss of any one machine, including the first, without losing data @medium", () => {
    for (const host of [1, 2, 3]) {
      const lab = three()
      lab.line("kubectl create namespace before")
      lab.run(seconds(5))
      lab.fault(host, "host/crash")
      lab.run(seconds(60))
      expect(names(lab)).toContain("before")
      expect(deployAndWait(lab, seconds(60))).toEqual([true, true, true])
      lab.fault(host, "host/restart")
      lab.run(seconds(60))
      expect(roles(lab)).toEqual([false, false, true])
      expect(readyOf(lab).every((node) => node.endsWith("True"))).toBe(true)
    }
  })

  it("accept no writes while two are down, and recover when one returns @medium", () => {
    const lab = three()
    for (const host of [2, 3]) lab.fault(host, "host/crash")
    lab.run(seconds(10))
    lab.line("kubectl create namespace lost")
    lab.run(seconds(60))
    expect(names(lab)).not.toContain("lost")
    lab.fault(2, "host/restart")
    lab.run(seconds(60))
    lab.line("kubectl create namespace after")
    lab.run(seconds(20))
    expect(names(lab)).toContain("after")
  })
})
