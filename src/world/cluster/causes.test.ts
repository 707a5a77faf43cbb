import { describe, expect, it } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import type { ActorId, EventId } from "../../core/sim/types.ts"
import { EventRecorder } from "../../dev/testing/causes.ts"
import { Lab } from "../../dev/testing/lab.ts"

const deployment = (name: string, replicas: number, cpu = "10m", image = "nginx:1.27"): JsonObject => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name, labels: { app: name } },
  spec: {
    replicas,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: { containers: [{ name: "nginx", image, resources: { requests: { cpu } } }] },
    },
  },
})

const deployments = "/apis/apps/v1/namespaces/default/deployments"

/** A settled cluster, and an observer that records every later event. */
function cluster(nodes = 2): { readonly lab: Lab; readonly witness: EventRecorder } {
  const lab = new Lab(7, { nodes })
  return { lab, witness: new EventRecorder(lab.world) }
}

/** The API writes in an event's causal chain, newest first, followed by the root cause. */
function writesBehind(recorder: EventRecorder, event: EventId): readonly string[] {
  const chain = recorder.chain(event)
  return [...chain.filter((line) => /^kube-apiserver: (POST|PUT|PATCH|DELETE) /.test(line)), chain.at(-1) ?? ""].map(
    (line) =>
      line
        .replace(/^kube-apiserver: /, "")
        .replace(/\/apis?\/.*default\//, "")
        .replaceAll(/-[a-z0-9]{10}/g, "-T")
        .replaceAll(/T-[a-z0-9]{5}\b/g, "T-P"),
  )
}

describe("the cause of an event", () => {
  it("leads back to its own request, even if another request shares every fsync and message @medium", () => {
    const { lab, witness: recorder } = cluster()
    for (const name of ["web", "api"]) lab.request("POST", deployments, deployment(name, 1))
    lab.run(seconds(40))
    for (const name of ["web", "api"]) {
      const creations = [
        `POST pods ${name}-T-`,
        `POST replicasets ${name}-T`,
        `POST deployments ${name}`,
        "client: request",
      ]
      expect(writesBehind(recorder, recorder.find(new RegExp(`: POST .*/pods ${name}-`)))).toEqual(creations)
      expect(writesBehind(recorder, recorder.find(new RegExp(`: PATCH .*/pods/${name}-.*/status`)))).toEqual([
        `PATCH pods/${name}-T-P/status`,
        `POST pods/${name}-T-P/binding ${name}-T-P`,
        ...creations,
      ])
      expect(
        writesBehind(recorder, recorder.find(new RegExp(`: PUT .*/deployments/${name}/status`))).slice(-2),
      ).toEqual([`POST deployments ${name}`, "client: request"])
    }
  })

  it("is not confused with another request when work waits for an fsync, a scheduling decision, an image pull or a write @medium", () => {
    const { lab, witness: recorder } = cluster(1)
    const images = { web: "nginx:1.27", cache: "redis:7", box: "busybox:1.36", proxy: "httpd:2.4" }
    for (const [name, image] of Object.entries(images))
      lab.request("POST", deployments, deployment(name, 2, "10m", image))
    lab.run(seconds(60))
    const rootDeployments = (event: EventId): readonly string[] =>
      recorder.chain(event).flatMap((line) => /: POST .*\/deployments (\w+)/.exec(line)?.[1] ?? [])
    expect(
      recorder
        .all(/client: response/)
        .flatMap(rootDeployments)
        .toSorted(),
    ).toEqual(Object.keys(images).toSorted())
    for (const name of Object.keys(images)) {
      const writes = recorder.all(new RegExp(`: (POST|PUT|PATCH) .*/(pods|replicasets|deployments)[/ ]${name}-`))
      expect(writes.length).toBeGreaterThan(10)
      expect(new Set(writes.map((event) => rootDeployments(event).at(-1)))).toEqual(new Set([name]))
    }
    // An fsync that had to wait for the previous one is not caused by it.
    for (const synced of recorder.all(/^etcd: disk\/synced/))
      expect(recorder.chain(synced)[1]).not.toBe("etcd: disk/synced")
  })

  it("is the request itself for a read that had to wait for a later write @medium", () => {
    const { lab, witness: recorder } = cluster()
    const settings = "/api/v1/namespaces/default/configmaps"
    lab.request("GET", `${settings}?resourceVersion=${lab.revision + 1}&resourceVersionMatch=NotOlderThan`)
    lab.run(seconds(0.1))
    lab.request("POST", settings, { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "late" } })
    lab.run(seconds(1))
    expect(
      recorder
        .all(/client: response/)
        .map((event) => recorder.chain(event).at(-2)?.replace(/\?.*/, "") ?? "")
        .toSorted(),
    ).toEqual([`kube-apiserver: GET ${settings}`, `kube-apiserver: POST ${settings} late`])
  })

  it("is the kill that made init restart a process", () => {
    const { lab, witness: recorder } = cluster()
    const { now } = lab.world
    lab.fault(2, "process/kill", "kubelet")
    lab.run(seconds(20))
    expect(
      recorder.chain(recorder.find(/: PUT .*\/kube-node-lease\/leases\/node-1/, (now + seconds(5)) as Micros)).at(-1),
    ).toBe("host: process/kill")
  })

  it("follows every hop: client, API server, etcd and the watch event", () => {
    const { lab, witness: recorder } = cluster()
    lab.request("POST", deployments, deployment("web", 1))
    lab.run(seconds(10))
    expect(recorder.chain(recorder.find(/: POST .*\/replicasets /)).slice(1)).toEqual([
      "kube-controller-manager: chunk",
      "kube-apiserver: chunk",
      "etcd: txn",
      "kube-apiserver: response",
      "etcd: range",
      "kube-apiserver: timer flow",
      "kube-apiserver: POST /apis/apps/v1/namespaces/default/deployments web",
      "client: request",
    ])
  })

  it("is the original request, however long the client rate limit delayed it @medium", () => {
    const { lab, witness: recorder } = cluster()
    lab.request("POST", deployments, deployment("web", 40))
    lab.run(seconds(12))
    const posts = recorder.all(/: POST .*\/pods web-/)
    expect(posts.length).toBe(40)
    for (const post of posts)
      expect(writesBehind(recorder, post)).toEqual([
        "POST pods web-T-",
        "POST replicasets web-T",
        "POST deployments web",
        "client: request",
      ])
    expect(posts.filter((post) => recorder.chain(post)[1] === "kube-controller-manager: timer client")).toEqual([])
  })

  it("is the original message, not the retransmission that delivered it", () => {
    const { lab, witness: recorder } = cluster()
    lab.world.input(0 as ActorId, {
      type: "net/rule",
      rule: { id: "cut", from: ["node-1"], to: ["control-plane"], effect: { type: "partition" } },
    })
    lab.run(seconds(11))
    const { now } = lab.world
    lab.world.input(0 as ActorId, { type: "net/unrule", id: "cut" })
    lab.run(seconds(12))
    expect(recorder.chain(recorder.find(/: PUT .*\/kube-node-lease\/leases\/node-1/, now))[1]).toBe(
      "kubelet: timer kubelet",
    )
  })

  it("is the start of a Lease renewal loop, not the previous renewal", () => {
    const { lab, witness: recorder } = cluster()
    lab.run(seconds(60))
    for (const lease of ["kube-system/leases/kube-controller-manager", "kube-node-lease/leases/node-1"]) {
      const last = recorder.find(new RegExp(`: PUT .*/${lease}`), (lab.world.now - seconds(11)) as Micros)
      expect(recorder.chain(last).filter((line) => line.includes(" PUT "))).toHaveLength(1)
    }
  })

  it("is the kill of the previous leader when a new leader takes over the expired Lease @medium", () => {
    const { lab, witness: recorder } = cluster()
    const { now } = lab.world
    lab.fault(1, "process/kill", "kube-controller-manager")
    lab.run(seconds(40))
    const taken = recorder.find(/: PUT .*\/kube-system\/leases\/kube-controller-manager/, now)
    expect(recorder.chain(taken).at(-1)).toBe("host: process/kill")
    expect(recorder.timeOf(taken) - recorder.timeOf(recorder.causeOf(taken))).toBeGreaterThan(seconds(15))
    expect(recorder.evidenceOf(recorder.causeOf(taken)).map(({ say, about }) => [say, about?.["seconds"]])).toEqual([
      ["election/expired", 15],
    ])
  })

  it("is the last heartbeat when a node stops responding @medium", () => {
    const { lab, witness: recorder } = cluster()
    lab.run(seconds(15))
    const { now } = lab.world
    lab.fault(2, "host/crash")
    lab.run(seconds(60))
    const silent = recorder.find(/: PUT .*\/nodes\/node-1\/status/, now)
    expect(recorder.chain(silent).slice(-2)).toEqual([
      "kube-apiserver: PUT /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1",
      "kubelet: timer kubelet",
    ])
  })

  it("is the container's exit when the Pod's status reports it @medium", () => {
    const { lab, witness: recorder } = cluster(1)
    lab.request("POST", deployments, deployment("web", 1))
    lab.run(seconds(30))
    const { now } = lab.world
    lab.fault(2, "process/kill", lab.processes(2).find((name) => name.includes("nginx")) ?? "")
    lab.run(seconds(10))
    expect(recorder.chain(recorder.find(/: PATCH .*\/pods\/web-.*\/status/, now)).slice(-2)).toEqual([
      "containerd: process/ended",
      "host: process/kill",
    ])
  })

  it("is the container's exit even if the kubelet was busy with the Pod's other container", () => {
    const { lab, witness: recorder } = cluster(1)
    const containers = [
      { name: "web", image: "nginx:1.27" },
      { name: "store", image: "postgres:17" },
    ]
    lab.request("POST", "/api/v1/namespaces/default/pods", {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "two" },
      spec: { containers },
    })
    for (let tries = 0; tries < 100 && !lab.processes(2).includes("two/web"); tries++) lab.run(seconds(0.1))
    lab.fault(2, "process/kill", "two/web")
    lab.run(seconds(10))
    expect(
      recorder
        .all(/: PATCH .*\/pods\/two\/status/)
        .filter((patch) => recorder.chain(patch).includes("host: process/kill")),
    ).not.toEqual([])
  })

  it("is the deletion that freed capacity when a pending Pod is scheduled @medium", () => {
    const { lab, witness: recorder } = cluster(1)
    for (const name of ["first", "second"]) {
      lab.request("POST", deployments, deployment(name, 1, "3"))
      lab.run(seconds(20))
    }
    lab.request("DELETE", `${deployments}/first`)
    lab.run(seconds(60))
    expect(writesBehind(recorder, recorder.find(/: POST .*\/pods\/second-.*\/binding/)).slice(-2)).toEqual([
      "DELETE deployments/first",
      "client: request",
    ])
  })
})
