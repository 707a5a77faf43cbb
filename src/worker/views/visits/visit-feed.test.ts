import { beforeAll, describe, expect, test } from "vitest"
import { millis, seconds } from "../../../core/base/time.ts"
import { boot, type HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../../world/cluster/topology.ts"
import { etcdSnapshot } from "../../../world/cluster/observe.ts"
import type { Journey } from "../../protocol/visits.ts"
import { viewGraph } from "../graph/graph.ts"
import { tablesIn } from "../../../world/cluster/service-rules.ts"
import { ObjectTracker } from "../object-changes.ts"
import { VisitFeed, type VisitOptions, type VisitUpdate } from "./visit-feed.ts"

const web = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}}
`
const service = "services/default/web"
const balancer = `balancer:${service}`

let booted: HeadlessCluster
beforeAll(() => {
  booted = boot(defaultTopology)
  booted.command("kubectl apply -f -", { stdin: web })
  booted.run(seconds(40))
}, 60_000)

/** A copy of the cluster, and a feed that is read four times a second, as by the page. */
function watched(options: Partial<VisitOptions> = {}) {
  const cluster = booted.fork()
  const feed = new VisitFeed()
  const objects = new ObjectTracker(cluster.kernel.setup.epochMicros)
  const journeys = new Map<number, Journey>()
  const take = (): VisitUpdate => {
    objects.replaceAll(etcdSnapshot(cluster.kernel)?.changes ?? [])
    const update = feed.take(cluster.kernel, objects, { shows: "journeys", withCauses: true, speed: 1, ...options })
    for (const journey of update.journeys) journeys.set(journey.id, journey)
    return update
  }
  take()
  const graph = () => viewGraph(objects, ["kube-system"], {}, { tables: tablesIn(cluster.kernel) })
  return {
    cluster,
    graph,
    pods: () => graph().objects.filter(({ pod }) => pod),
    journeys: () => [...journeys.values()],
    watch: (duration: number): VisitUpdate => {
      for (let step = 1; step < 4 * duration; step++) {
        cluster.run(millis(250))
        take()
      }
      return take()
    },
    send: (target: string, rate: number, path = "/") => {
      const flow = { id: "users", target, rate, path, timeoutMillis: 1_000, from: "inside", keepAlive: false } as const
      cluster.sendTraffic({ type: "traffic/start", ...flow })
    },
  }
}

describe("the users' requests", () => {
  test("do not miss a Service that is deleted after they have stopped @medium", () => {
    const { cluster, send, watch } = watched()
    send("web", 2)
    watch(2)
    cluster.sendTraffic({ type: "traffic/stop", id: "users" })
    watch(1)
    cluster.command("kubectl delete service web")
    expect(watch(2).visits.sources).toEqual([expect.not.objectContaining({ missing: expect.anything() })])
  })

  test.each([
    [true, { kind: "Service", name: "web" }],
    [false, undefined],
  ])("name their deleted Service until it is back, if causes are shown (%s) @medium", (withCauses, expected) => {
    const { cluster, send, watch } = watched({ withCauses })
    const missing = () => watch(2).visits.sources[0]?.missing
    send("web", 2)
    expect(missing()).toBeUndefined()
    cluster.command("kubectl delete service web")
    expect(missing()).toEqual(expected)
    cluster.command("kubectl apply -f -", { stdin: web })
    expect(missing()).toBeUndefined()
  })

  test("are counted as the traffic counts them, and each has its real Pod and outcome @medium", () => {
    const { cluster, send, watch, journeys, pods } = watched()
    const [lost, kept] = pods()
    send("web", 5)
    watch(4)
    cluster.sendToHost(lost?.pod?.node ?? "", { type: "host/crash" })
    watch(4)
    cluster.sendTraffic({ type: "traffic/stop", id: "users" })
    const { tallies, losses } = watch(2)

    const { answered = 0, failed = 0 } = cluster.flows["users"] ?? {}
    expect(failed).toBeGreaterThan(3)
    expect(tallies).toEqual({ users: { served: answered, lost: failed } })
    const ending = (outcome: string, pod = "") =>
      journeys().filter((each) => each.outcome === outcome && each.stops.join() === `${service},${pod}`).length
    const logged = cluster.command(`kubectl logs ${kept?.name}`).output.match(/orrery-traffic/g)?.length
    expect([ending("served", kept?.key), ending("lost", lost?.key)]).toEqual([logged, failed])
    expect(journeys()).toHaveLength(answered + failed)
    expect(losses).toEqual([{ source: "users", stops: [service, lost?.key], failure: "silence" }])
  })

  test("are sampled at a high rate, and still counted in full", () => {
    const { cluster, send, watch, journeys } = watched()
    send("web", 300)
    const { tallies } = watch(2)
    expect(tallies["users"]?.served).toBe(cluster.flows["users"]?.answered)
    expect(journeys().length).toBeGreaterThan(15)
    expect(journeys().length).toBeLessThan(30)
  })

  test("are lost if the page does not exist", () => {
    const { send, watch, journeys } = watched()
    send("web", 4, "/missing")
    const { tallies, losses } = watch(2)
    expect(tallies).toEqual({ users: { served: 0, lost: journeys().length } })
    expect(new Set(losses.map(({ failure }) => failure))).toEqual(new Set(["error"]))
  })

  test("end at a Service that has no endpoints", () => {
    const { cluster, send, watch } = watched()
    cluster.command("kubectl scale deployment web --replicas=0")
    watch(3)
    send("web", 4)
    expect(watch(2).losses).toEqual([{ source: "users", stops: [service], failure: "noEndpoint" }])
  })

  test.each(["outcomes", "ways"] as const)("are not followed where a run shows only %s", (shows) => {
    const { send, watch, journeys } = watched({ shows })
    send("web", 4)
    const { visits, tallies } = watch(2)
    expect(tallies["users"]?.served).toBeGreaterThan(0)
    expect([journeys(), visits.sources[0]?.way]).toEqual([[], shows === "ways" ? [[service]] : []])
  })

  test("take the same course whether or not they are followed", () => {
    const histories = (["journeys", "ways"] as const).map((shows) => {
      const { cluster, send, watch } = watched({ shows })
      send("web", 20)
      watch(1)
      return [cluster.events, cluster.flows["users"]?.traces.values()]
    })
    expect(histories[0]).toEqual(histories[1])
  })
})

describe("a loss", () => {
  test("is marked when a long timeout ends", () => {
    const { cluster, watch } = watched()
    cluster.sendToHost("node-1", { type: "host/crash" })
    cluster.start("curl -m 20 node-1:30080")
    expect(watch(19).losses).toEqual([])
    const { losses, tallies } = watch(2)
    expect(losses).toEqual([{ source: "terminal", stops: ["port:node-1:30080"], failure: "silence" }])
    expect(tallies).toEqual({ terminal: { served: 0, lost: 1 } })
  })

  test.each([
    [true, "unresolved"],
    [false, "failed"],
  ])("at the DNS lookup, if causes are shown (%s), is called %s", (withCauses, failure) => {
    const { send, watch } = watched({ withCauses })
    send("missing", 4)
    expect(watch(2).losses).toEqual([{ source: "users", stops: [], failure }])
  })

  test("names what a Pod cannot resolve, unless that may come from a Secret @medium", () => {
    const { cluster, watch, pods } = watched()
    const lookUp = () => {
      cluster.command(`kubectl exec ${pods().at(-1)?.name} -- getent hosts hidden-host`)
      return watch(1).losses.map(({ failure, name }) => [failure, name])
    }
    expect(lookUp()).toEqual([["unresolved", "hidden-host"]])
    cluster.command("kubectl create secret generic db --from-literal=host=hidden-host")
    cluster.command("kubectl set env deployment/web --from=secret/db")
    watch(15)
    expect(lookUp()).toEqual([["unresolved", undefined]])
  })
})

test("a controller whose Pods are hidden has no slots", () => {
  const objects = new ObjectTracker(booted.kernel.setup.epochMicros)
  objects.replaceAll(etcdSnapshot(booted.kernel)?.changes ?? [])
  const key = "deployments/kube-system/coredns"
  const graph = viewGraph(objects, ["kube-system"], {}, { include: [key] })
  const { wanted, slots } = graph.objects.find((object) => object.key === key) ?? {}
  expect([wanted, slots]).toEqual([2, undefined])
})

describe("the way in", () => {
  test("is a node's port, then the Service's rules", () => {
    const { cluster, watch, journeys, pods } = watched()
    cluster.browse({ type: "browser/open", url: "http://node-1:30080/" })
    const { visits, tallies } = watch(1)
    expect(visits.sources).toMatchObject([{ id: "browser", way: [["port:node-1:30080"], [service]] }])
    expect(tallies).toEqual({ browser: { served: 1, lost: 0 } })
    const answering = pods().find(({ name }) => cluster.browserTab.page?.visit.origin?.pod?.endsWith(name))
    expect(journeys()).toMatchObject([{ outcome: "served", stops: ["port:node-1:30080", service, answering?.key] }])
  })

  test("is marked where the browser got no answer, until a later load succeeds @medium", () => {
    const { cluster, watch, journeys } = watched()
    const open = (node: string) => cluster.browse({ type: "browser/open", url: `http://${node}:30080/` })
    cluster.sendToHost("node-3", { type: "host/hang" })
    watch(70)
    open("node-1")
    watch(1)
    // Unlike `browse`, this does not wait for the page.
    for (let load = 0; load < 2; load++) {
      cluster.sendToHost("laptop", { type: "browser/open", url: "http://node-3:30080/" })
      watch(1)
    }
    expect(journeys().map(({ outcome }) => outcome)).toEqual(["served", "unknown", "waiting"])
    expect(watch(45).losses).toMatchObject([{ source: "browser", failure: "silence" }])
    open("node-1")
    expect(watch(1).losses).toEqual([])
  })

  test("is a load balancer, which leaves out a node that is off", () => {
    const { cluster, watch, journeys } = watched()
    cluster.sendToHost("node-3", { type: "host/crash" })
    cluster.run(seconds(30))
    cluster.command("curl -m 1 203.0.113.10")
    const [source] = watch(1).visits.sources
    expect(source?.way).toEqual([[balancer], ["port:node-1:30080", "port:node-2:30080"], [service]])
    expect(journeys()[0]?.stops.slice(0, 3)).toEqual([balancer, expect.stringMatching(/^port:node-[12]/), service])
  })

  test("is a tunnel to one Pod, which closes with that Pod", () => {
    const { cluster, watch, journeys, pods } = watched()
    const [pod] = pods()
    cluster.enter(`kubectl port-forward ${pod?.name} 8080:80 &`)
    watch(1)
    cluster.browse({ type: "browser/open", url: "http://localhost:8080/" })
    expect(watch(1).visits.sources[0]?.way).toEqual([["tunnel:8080"], [pod?.key]])
    cluster.command(`kubectl delete pod ${pod?.name}`)
    cluster.browse({ type: "browser/reload" })
    expect(watch(1).visits.entrances).toContainEqual(expect.objectContaining({ id: "tunnel:8080", isOpen: false }))
    expect(journeys()).toMatchObject([
      { outcome: "served", stops: ["tunnel:8080", pod?.key] },
      { outcome: "lost", stops: ["tunnel:8080"] },
    ])
  })

  test("is the Ingress for the host and its Service, without the controller's Pod @medium", () => {
    const { cluster, watch, journeys } = watched()
    cluster.command("kubectl apply -f /opt/addons/ingress-nginx.yaml")
    cluster.command("kubectl create ingress shop --class=nginx --rule='shop.example/*=web:80'")
    cluster.run(seconds(40))
    cluster.command("curl -H 'Host: shop.example' node-1")
    expect(watch(1).visits.sources[0]?.way).toEqual([["ingresses/default/shop"]])
    expect(journeys()).toMatchObject([
      { outcome: "served", stops: ["ingresses/default/shop", service, expect.stringMatching(/^pods\/default\/web-/)] },
    ])
  })
})

test("a Pod's call is a journey that starts at that Pod", () => {
  const { cluster, watch, journeys, pods } = watched()
  const [pod] = pods()
  cluster.command(`kubectl exec ${pod?.name} -- curl -s web`)
  watch(1)
  expect(journeys()).toMatchObject([{ source: pod?.key, outcome: "served", stops: [service, expect.any(String)] }])
})

test("a Service's lines follow the nodes' rules, also when those are out of date", () => {
  const { cluster, watch, graph, pods } = watched()
  const [old] = pods()
  for (const { spec } of cluster.kernel.hosts)
    if (cluster.has(spec.name, "kube-proxy"))
      cluster.sendToHost(spec.name, { type: "process/hang", process: "kube-proxy" })
  cluster.command("kubectl scale deployment web --replicas=3")
  watch(10)
  const states = graph()
    .edges.filter(({ from }) => from === service)
    .map(({ to, state }) => [to, state])
  expect(pods().map(({ look }) => look)).toEqual(["ready", "ready", "ready"])
  expect(states).toContainEqual([old?.key, "active"])
  expect(states.filter(([, state]) => state === "inactive")).toHaveLength(1)
})

test("a Deployment has a slot for each Pod that is not being deleted", () => {
  const { cluster, watch, graph, pods } = watched()
  const [deleted] = pods()
  cluster.command(`kubectl delete pod ${deleted?.name} --wait=false`)
  watch(0.5)
  const { wanted, slots } = graph().objects.find(({ kind }) => kind === "Deployment") ?? {}
  expect(wanted).toBe(2)
  expect(slots).toMatchObject([{ look: "ready" }, { look: "starting" }])
  expect(slots?.map(({ pod }) => pod)).not.toContain(deleted?.key)
})
