import { readFileSync } from "node:fs"
import { beforeAll, describe, expect, test } from "vitest"
import { baseName } from "../../../core/base/base-name.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import { MapWatcher, runningManifests, type MapFrame } from "../../../dev/page-testing/map-watcher.ts"
import { applyObjects, objectsOfWorkload } from "../../../dev/testing/systems.ts"
import type { HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import { arrowId, type SystemMap } from "../../protocol/map.ts"

//   web -> bookings -> seats -> seats-db      web -> suggestions (optional) -> films
//   web -> films -> cache                     bookings -> queue <- mailer
let cinema: HeadlessCluster
beforeAll(() => {
  cinema = runningManifests("lessons/examples/cinema.yaml", { span: 40 })
}, 120_000)

const entrance = "203.0.113.10:80"

type Step = string | JsonObject
type Limits = ConstructorParameters<typeof MapWatcher>[1]

function perform(cluster: HeadlessCluster, steps: readonly Step[]): void {
  for (const step of steps)
    if (typeof step === "string") expect(cluster.enter(step), step).toBe("")
    else applyObjects(cluster, [step])
}

/** The cinema, once the steps have had their effect. */
function after(steps: readonly Step[], limits: Limits = {}, span = 40): MapWatcher {
  const cluster = cinema.fork()
  perform(cluster, steps)
  if (steps.length > 0) cluster.run(seconds(span))
  const watcher = new MapWatcher(cluster, limits)
  watcher.look()
  return watcher
}

function visited(watcher: MapWatcher, span = 7): MapFrame {
  watcher.sendVisitors(entrance, 2)
  return watcher.after(span)
}

const marksOf = ({ faults }: SystemMap) => ({
  causes: faults.flatMap(({ key, role, say }) =>
    role === "affected" ? [] : `${baseName(key)} ${say}${role === "suspect" ? "?" : ""}`,
  ),
  affected: faults.flatMap(({ key, role }) => (role === "affected" ? baseName(key) : [])).toSorted(),
})

const failuresOf = ({ calls }: SystemMap): readonly string[] =>
  calls.flatMap(({ from, to = "", failure }) => (failure ? `${baseName(from)} > ${baseName(to)} ${failure}` : []))

const policy = (app: string, rules: JsonObject): JsonObject => ({
  apiVersion: "networking.k8s.io/v1",
  kind: "NetworkPolicy",
  metadata: { name: "guard" },
  spec: { podSelector: { matchLabels: { app } }, ...rules },
})
const patch = (object: string, path: string, value: unknown): string =>
  `kubectl patch ${object} --type=json -p '${JSON.stringify([{ op: "add", path, value }])}'`
const scale = (name: string, replicas: number): string => `kubectl scale deployment ${name} --replicas=${replicas}`

interface Case {
  readonly name: string
  readonly steps: readonly Step[]
  readonly repair: readonly Step[]
  readonly cause: string
  readonly affected: readonly string[]
  /** The calls that fail, other than by passing an error on. */
  readonly ends: readonly string[]
}

const scaledToZero: Case = {
  name: "a store that is scaled to 0",
  steps: [scale("seats-db", 0)],
  repair: [scale("seats-db", 1)],
  cause: "seats-db scaledToZero",
  affected: ["bookings", "seats", "web"],
  ends: ["seats > seats-db stops"],
}
const misspelt: Case = {
  name: "a misspelt address",
  steps: ["kubectl set env deployment/bookings SEATS_URL=http://seatz"],
  repair: ["kubectl set env deployment/bookings SEATS_URL=http://seats"],
  cause: "bookings wrongName",
  affected: ["web"],
  ends: ["bookings > seats stops"],
}
const wrongPort: Case = {
  name: "a wrong port",
  steps: ["kubectl set env deployment/bookings SEATS_URL=http://seats:8081"],
  repair: misspelt.repair,
  cause: "bookings wrongPort",
  affected: ["web"],
  ends: ["bookings > seats stops"],
}
const ingressPolicy: Case = {
  name: "a policy for ingress",
  steps: [policy("seats", { policyTypes: ["Ingress"] })],
  repair: ["kubectl delete networkpolicy guard"],
  cause: "seats policy",
  affected: ["bookings", "web"],
  ends: ["bookings > seats blocked"],
}
const cases: readonly Case[] = [
  scaledToZero,
  misspelt,
  {
    ...misspelt,
    name: "an address that was changed to localhost",
    steps: ["kubectl set env deployment/bookings SEATS_URL=http://localhost:9000"],
    cause: "bookings ownPod",
  },
  {
    ...misspelt,
    name: "an address that was changed to an unknown name",
    steps: ["kubectl set env deployment/bookings SEATS_URL=http://inventory"],
    cause: "bookings changedName",
  },
  wrongPort,
  ingressPolicy,
  {
    name: "a bad image",
    steps: [scale("cache", 0), "kubectl set image deployment/cache cache=redis:nope", scale("cache", 1)],
    repair: ["kubectl set image deployment/cache cache=redis:8"],
    cause: "cache podsFail",
    affected: ["films", "suggestions", "web"],
    ends: ["films > cache stops"],
  },
  {
    name: "a deleted Service",
    steps: ["kubectl delete service seats"],
    repair: ["kubectl expose deployment seats --port=80 --target-port=8080"],
    cause: "seats noService",
    affected: ["bookings", "web"],
    ends: ["bookings > seats stops"],
  },
  {
    name: "a wrong targetPort",
    steps: [patch("service seats-db", "/spec/ports/0/targetPort", 5433)],
    repair: [patch("service seats-db", "/spec/ports/0/targetPort", 5432)],
    cause: "seats-db serviceBroken",
    affected: ["bookings", "seats", "web"],
    ends: ["seats > seats-db stops"],
  },
  {
    name: "a wrong selector",
    steps: [patch("service seats", "/spec/selector/app", "seat")],
    repair: [patch("service seats", "/spec/selector/app", "seats")],
    cause: "seats serviceBroken",
    affected: ["bookings", "web"],
    ends: ["bookings > seats stops"],
  },
  {
    name: "a policy for egress",
    steps: [policy("seats", { policyTypes: ["Egress"], egress: [{ ports: [{ port: 53, protocol: "UDP" }] }] })],
    repair: ingressPolicy.repair,
    cause: "seats policy",
    affected: ["bookings", "web"],
    ends: ["seats > seats-db blocked"],
  },
  {
    name: "a policy that forgets DNS",
    steps: [policy("seats", { policyTypes: ["Egress"], egress: [{ to: [{ podSelector: {} }] }] })],
    repair: ingressPolicy.repair,
    cause: "seats dnsPolicy",
    affected: ["bookings", "web"],
    ends: [],
  },
  {
    name: "CoreDNS without Pods",
    steps: [`${scale("coredns", 0)} -n kube-system`],
    repair: [`${scale("coredns", 2)} -n kube-system`],
    cause: "kube-dns dnsDown",
    affected: ["bookings", "films", "mailer", "seats", "suggestions", "web"],
    ends: [],
  },
]

describe("a healthy system @slow", () => {
  test("has the calls of its manifests, its stores and its entrance", () => {
    const { calls, workloads, entrances } = after([]).look().system
    expect(calls.map(({ from, to, kind }) => `${baseName(from)} > ${to ? baseName(to) : "?"} ${kind}`)).toEqual([
      "bookings > seats needed",
      "bookings > queue needed",
      "films > cache needed",
      "mailer > queue needed",
      "mailer > ? outside",
      "seats > seats-db needed",
      "suggestions > films needed",
      "web > films needed",
      "web > bookings needed",
      "web > suggestions optional",
    ])
    expect(calls[0]?.source).toMatchObject({ address: "seats:80", origin: "SEATS_URL", isAdded: false })
    expect(workloads.flatMap(({ key, isStore }) => (isStore ? baseName(key) : []))).toEqual([
      "cache",
      "queue",
      "seats-db",
    ])
    expect(entrances).toEqual([
      { key: "services/default/web", type: "LoadBalancer", isExposed: true, target: entrance },
    ])
  })

  const inside = { key: "services/default/web", type: "ClusterIP", isExposed: false, target: "web.default:80" }
  const unexpose = patch("service web", "/spec/type", "ClusterIP")

  test("is entered at its front if nothing is exposed", () => {
    expect(after([unexpose], {}, 5).look().system.entrances).toEqual([inside])
  })

  test("is entered behind an Ingress that visitors cannot use", () => {
    const ingress = "kubectl create ingress films --rule=films.example.com/*=films:80"
    expect(after([unexpose, ingress], {}, 5).look().system.entrances).toEqual([
      { key: "ingresses/default/films", type: "Ingress", isExposed: true, target: undefined },
      { ...inside, key: "services/default/films", target: "films.default:80" },
    ])
  })

  test("has no failure in a call that goes straight to a Pod, until a policy blocks it", () => {
    const address = "$(kubectl get pods -l app=films -o jsonpath='{.items[0].status.podIP}')"
    const watcher = after([
      `kubectl create deployment probe --image=busybox:1.37 -- sh -c "while true; do wget -qO- \\$0:8080; sleep 1; done" ${address}`,
    ])
    const { calls, faults } = watcher.after(5).system
    expect(calls.filter(({ kind }) => kind === "seen")).toEqual([
      expect.objectContaining({ to: "deployments/default/films" }),
    ])
    expect([calls.filter(({ failure }) => failure), faults]).toEqual([[], []])

    perform(watcher.cluster, [policy("probe", { policyTypes: ["Egress"] })])
    expect(failuresOf(watcher.after(3).system)).toEqual(["probe > films blocked"])
  })

  test("forgets the call of a single Pod that has ended", () => {
    const watcher = after([])
    perform(watcher.cluster, [
      "kubectl run once --image=busybox:1.37 --restart=Never -- sh -c 'for i in 1 2 3 4 5 6; do wget -qO- $(echo ms | sed s/^/fil/); sleep 1; done'",
    ])
    const seen = watcher.frames(25).map(({ system }) => system.calls.filter(({ kind }) => kind === "seen").length)
    expect([Math.max(...seen), seen.at(-1)]).toEqual([1, 0])
  })

  test("has only the calls that the demo server is told to make", () => {
    const env = { FILMS_ADDR: "films:80", SEATS_ADDR: "seats:80", HELP_ADDR: "help:80", CALLS: "http://$(FILMS_ADDR)/" }
    const server = objectsOfWorkload({ name: "demo", image: "orrery.dev/server:2", port: 8080, env })
    const { calls, faults } = after(server, {}, 15).look().system
    expect(calls.flatMap(({ from, to }) => (baseName(from) === "demo" ? to : []))).toEqual(["services/default/films"])
    expect(faults).toEqual([])
  })

  test("has no fault in any frame, also during a rollout", () => {
    const watcher = after([])
    watcher.sendVisitors(entrance, 2)
    const frames = [...watcher.frames(4)]
    perform(watcher.cluster, ["kubectl rollout restart deployment/seats"])
    frames.push(...watcher.frames(12))
    expect(frames.flatMap(({ system }) => [...system.faults, ...failuresOf(system)])).toEqual([])
  })

  test("has the rate of each arrow, which ends with its requests", () => {
    const watcher = after([])
    watcher.sendVisitors(entrance, 4)
    const idOf = (from: string, to: string): string =>
      arrowId(`deployments/default/${from}`, `deployments/default/${to}`)
    const { rates } = watcher.after(12)
    // Each visit reaches films twice: from web, and through suggestions.
    expect([rates[idOf("web", "films")], rates[idOf("seats", "seats-db")], rates[idOf("films", "cache")]]).toEqual([
      { perSecond: 4, failingShare: 0 },
      { perSecond: 4, failingShare: 0 },
      { perSecond: 8, failingShare: 0 },
    ])
    perform(watcher.cluster, scaledToZero.steps)
    const failing = watcher.after(13).rates
    expect([failing[idOf("bookings", "seats")], failing[idOf("web", "films")]]).toEqual([
      { perSecond: 4, failingShare: 1 },
      { perSecond: 4, failingShare: 0 },
    ])
    watcher.cluster.sendTraffic({ type: "traffic/stop", id: "users" })
    expect(watcher.after(13).rates[idOf("web", "films")]).toBeUndefined()
  })
})

describe("a fault @slow", () => {
  test.each(cases)("$name is the one cause, and its repair blames no other card", (fault: Case) => {
    const { steps, repair, cause, affected, ends } = fault
    const watcher = after(steps)
    expect.soft(marksOf(watcher.look().system), "without visitors").toEqual({ causes: [cause], affected })

    const { system } = visited(watcher)
    expect.soft(marksOf(system), "with visitors").toEqual({ causes: [cause], affected })
    expect.soft(failuresOf(system).filter((each) => !each.endsWith("passes"))).toEqual(ends)
    expect.soft(system.faults[0]?.reachesVisitors).toBe(true)
    expect.soft(system.failingSources).toEqual([{ source: "users", card: "deployments/default/web" }])

    perform(watcher.cluster, repair)
    const frames = watcher.frames(18).map((frame) => frame.system)
    const blamed = frames.flatMap((each) => marksOf(each).causes)
    const card = cause.slice(0, cause.indexOf(" ") + 1)
    expect.soft([...new Set(blamed.filter((each) => !each.startsWith(card)))], "after the repair").toEqual([])
    expect(frames.at(-1)).toMatchObject({ faults: [], failingSources: [] })
  })

  test.each([scaledToZero, misspelt, ingressPolicy])("$name blames no other card while it sets in", (fault: Case) => {
    const watcher = after([])
    visited(watcher, 3)
    perform(watcher.cluster, fault.steps)
    const blamed = watcher.frames(12).flatMap(({ system }) => marksOf(system).causes)
    expect([...new Set(blamed)]).toEqual([fault.cause])
  })

  test("in an address blames no other card while its repair rolls out slowly", () => {
    const watcher = after(["kubectl set env deployment/web BOOKINGS_URL=http://bookingz"])
    expect(marksOf(visited(watcher).system)).toEqual({ causes: ["web wrongName"], affected: [] })
    perform(watcher.cluster, [
      patch("deployment web", "/spec/minReadySeconds", 15),
      "kubectl set env deployment/web BOOKINGS_URL=http://bookings",
    ])
    const blamed = watcher.frames(40).map(({ system }) => marksOf(system).causes)
    expect([...new Set(blamed.flat())].filter((each) => !each.startsWith("web "))).toEqual([])
    expect(blamed.at(-1)).toEqual([])
  })

  test("of a deleted Deployment is on its Service, and not on a neighbour", () => {
    const { causes, affected } = marksOf(visited(after(["kubectl delete deployment seats"])).system)
    expect([causes, affected]).toEqual([["seats deleted"], ["bookings", "web"]])
  })

  test("behind a Service of two workloads is the cause, and not that Service", () => {
    const canary = objectsOfWorkload({ name: "seats-canary", env: { DB_URL: "postgres://seats-db" }, port: 8080 })
    const label = (name: string): string => patch(`deployment ${name}`, "/spec/template/metadata/labels/part", "seats")
    const selector = patch("service seats", "/spec/selector", { part: "seats" })
    const { system } = visited(
      after([...canary, label("seats"), label("seats-canary"), selector, scale("seats-db", 0)]),
    )
    expect(marksOf(system).causes).toEqual(["seats-db scaledToZero"])
    expect(system.faults[0]?.reachesVisitors).toBe(true)
  })

  test("in a name that a simulated program needs is on that program, though no Service is like it", () => {
    const shop = objectsOfWorkload({
      name: "api",
      image: "orrery.dev/shop/api:1.0",
      port: 8080,
      env: { CACHE_HOST: "carts" },
    })
    expect(marksOf(after(shop).look().system).causes).toEqual(["api unknownName"])
  })

  test("in an address that has a workload's name, and not that of its Service, is on the caller", () => {
    const steps = objectsOfWorkload({ name: "votes", port: 80 }).map((each) =>
      each["kind"] === "Service" ? { ...each, metadata: { name: "ballots" } } : each,
    )
    const { faults } = after([...steps, "kubectl set env deployment/films VOTES_URL=http://votes"]).look().system
    expect(faults[0]).toMatchObject({ say: "wrongName", about: { caller: "films", meant: "ballots" } })
  })

  test("that a command has made has no line in a manifest, until a manifest is applied over it", () => {
    const watcher = after(misspelt.steps)
    const changedFields = (): readonly string[] =>
      watcher.look().system.calls.flatMap(({ source }) => (source?.field.isChangedByCommand ? source.field.path : []))
    expect(changedFields()).toEqual([expect.stringContaining("SEATS_URL")])
    watcher.cluster.command("kubectl apply -f -", { stdin: readFileSync("lessons/examples/cinema.yaml", "utf8") })
    watcher.cluster.run(seconds(20))
    expect(changedFields()).toEqual([])
  })

  test("in a quota is harmless while Pods serve, and the cause once none is left", () => {
    const watcher = after(["kubectl create quota few --hard=pods=1", "sleep 5", scale("seats", 5)], {}, 10)
    expect(marksOf(watcher.look().system)).toEqual({ causes: ["seats lacksPods?"], affected: [] })
    perform(watcher.cluster, ["kubectl delete pods -l app=seats --now"])
    expect(marksOf(watcher.after(10).system).causes).toEqual(["seats noPods"])
  })

  test.each([
    { service: "seats", selector: "app=cache", card: "seats", say: "selectsOthers" },
    { service: "front", selector: "app=frontend", card: "web", say: "serviceBroken" },
  ])("in the selector $selector leaves Service $service with its workload", ({ service, selector, card, say }) => {
    const watcher = after(["kubectl expose deployment web --name=front --port=80 --target-port=8080"], {}, 5)
    const { backends } = watcher.look().system
    perform(watcher.cluster, [`kubectl set selector service ${service} ${selector}`])
    const frames = [watcher.look(), ...watcher.frames(4)].map(({ system }) => system)
    for (const frame of frames) expect(frame.backends).toEqual(backends)
    expect(frames.map(marksOf).at(-1)?.causes).toEqual([`${card} ${say}`])
  })

  test("is none if a Service moves to another workload that works", () => {
    const watcher = after([])
    perform(watcher.cluster, ["kubectl set selector service suggestions app=films"])
    const { backends, faults } = watcher.after(4).system
    expect([backends["services/default/suggestions"], faults]).toEqual([["deployments/default/films"], []])
  })

  test("in a policy that denies everything is named where the visitors meet it", () => {
    const denyAll = { ...policy("", {}), spec: { podSelector: {}, policyTypes: ["Ingress"] } }
    const { faults } = visited(after([denyAll], {}, 5)).system
    expect(faults[0]).toMatchObject({ say: "entrancePolicy", about: { name: "web" }, reachesVisitors: true })
  })

  test("is told of the caller that visitors reach", () => {
    const worker = objectsOfWorkload({ name: "archive", env: { QUEUE_URL: "amqp://queue" }, port: 8080 })
    const { faults } = visited(after([...worker, "kubectl delete service queue"], {}, 20)).system
    expect(faults[0]).toMatchObject({ say: "noService", about: { caller: "bookings" } })
  })

  test("in an Ingress controller without Pods is on that controller", () => {
    const watcher = after(
      ["kubectl apply -f /opt/addons/ingress-nginx.yaml", "kubectl create ingress shop --class=nginx --rule=/*=web:80"],
      {},
      90,
    )
    expect(watcher.look().system.faults).toEqual([])
    const controller = "daemonset ingress-nginx-controller -n ingress-nginx"
    perform(watcher.cluster, [patch(controller, "/spec/template/spec/nodeSelector", { pool: "edge" })])
    watcher.cluster.run(seconds(60))
    expect(marksOf(watcher.look().system).causes).toEqual(["ingress-nginx-controller scaledToZero"])
  })

  test("in the visitors' own address blames no card", () => {
    const watcher = after([])
    watcher.sendVisitors("web.default:9999", 2)
    expect(watcher.after(7).system.faults).toEqual([])
  })

  test("in a policy that keeps visitors out names that policy", () => {
    const { faults } = visited(after([policy("web", { policyTypes: ["Ingress"] })])).system
    expect(faults).toMatchObject([{ say: "entrancePolicy", about: { name: "web", policies: "guard" } }])
  })

  test("behind an optional call affects nobody", () => {
    const { system } = visited(after([scale("suggestions", 0)]))
    expect(failuresOf(system)).toEqual(["web > suggestions stops"])
    expect(system).toMatchObject({ faults: [], failingSources: [] })
  })

  test("in a store is the cause, and not the init container that waits for it", () => {
    const wait = {
      name: "wait",
      image: "busybox:1.37",
      command: ["sh", "-c", "until nc -z queue 5672; do sleep 2; done"],
    }
    const { system } = after([
      scale("queue", 0),
      scale("mailer", 0),
      patch("deployment mailer", "/spec/template/spec/initContainers", [wait]),
      scale("mailer", 1),
    ]).after(3)
    expect(marksOf(system)).toEqual({ causes: ["queue scaledToZero"], affected: ["bookings", "mailer", "web"] })
    expect(system.faults.find(({ key }) => baseName(key) === "mailer")?.say).toBe("waits")
  })

  test("in an address of a shared ConfigMap is only suspected of those that get it", () => {
    const container = { envFrom: [{ configMapRef: { name: "shared" } }] }
    const watcher = after([
      "kubectl create configmap shared --from-literal=SEATS_URL=http://seats",
      ...["audit", "reports"].flatMap((name) => objectsOfWorkload({ name, port: 80, container })),
    ])
    const { calls, faults } = watcher.look().system
    expect(calls.flatMap(({ from, isDoubtful }) => (isDoubtful ? baseName(from) : []))).toEqual(["audit", "reports"])
    expect(faults).toEqual([])
    perform(watcher.cluster, [
      policy("audit", { policyTypes: ["Egress"], egress: [{ ports: [{ port: 53, protocol: "UDP" }] }] }),
    ])
    expect(marksOf(watcher.after(5).system)).toEqual({ causes: ["audit policy?"], affected: [] })
  })

  test.each(["node-1", "node-2", "node-3"])("in the rules of %s is named, whichever Pod is the newest", (node) => {
    const affinity = { labelSelector: { matchLabels: { app: "web" } }, topologyKey: "kubernetes.io/hostname" }
    const apart = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [affinity] } }
    const watcher = after([
      scale("web", 0),
      patch("deployment web", "/spec/template/spec/affinity", apart),
      scale("web", 3),
    ])
    watcher.cluster.sendToHost(node, { type: "process/hang", process: "kube-proxy" })
    perform(watcher.cluster, ["kubectl delete pods -l app=suggestions", "kubectl delete pods -l app=bookings"])
    watcher.cluster.run(seconds(30))
    watcher.sendVisitors("web.default:80", 6)
    const named = watcher.frames(10).flatMap(({ system }) => system.faults.filter(({ role }) => role === "cause"))
    expect(JSON.stringify(named.at(-1))).toContain(node)
    expect(new Set(named.map(({ key, say }) => `${baseName(key)} ${say}`))).toEqual(new Set(["web unreachable"]))
  })

  test("of a node is shown on the workload that ran there", () => {
    const others = "kubectl cordon node-3; kubectl drain node-3 --ignore-daemonsets"
    const watcher = after([others, "sleep 25; kubectl uncordon node-3"], {}, 40)
    perform(watcher.cluster, [patch("deployment seats-db", "/spec/template/spec/nodeName", "node-3")])
    watcher.cluster.run(seconds(60))
    expect(watcher.look().system.faults).toEqual([])
    watcher.cluster.sendToHost("node-3", { type: "host/crash" })
    const affected = scaledToZero.affected
    // The Node is still Ready, but requests already fail.
    const early = marksOf(visited(watcher, 10).system)
    expect.soft([early.causes.map((each) => each.split(" ")[0]), early.affected]).toEqual([["seats-db"], affected])
    watcher.cluster.run(seconds(50))
    expect(marksOf(watcher.after(5).system)).toEqual({ causes: ["seats-db nodeLost"], affected })
  })
})

describe("a task of finding the fault @slow", () => {
  const secrets = /seatz|8081|guard|SEATS_URL|smtp|ORRERY_CALLS/

  test.each([scaledToZero, misspelt, wrongPort, ingressPolicy])(
    "without causes, the map of $name is that of the healthy system",
    ({ steps }: Case) => {
      const limits = { withoutCauses: true, withoutGates: true }
      const { system, rates } = visited(after(steps, limits))
      expect(system).toEqual(after([], limits).look().system)
      expect(system).toMatchObject({ faults: [], failingSources: [] })
      expect(rates).toEqual({})
      expect(JSON.stringify(system)).not.toMatch(secrets)
    },
  )

  test.each([misspelt, wrongPort, ingressPolicy])(
    "without gates, the map of $name has no address, no policy and only symptoms",
    ({ steps }: Case) => {
      const watcher = after(steps, { withoutGates: true })
      expect(watcher.look().system.faults).toEqual([])
      const { system } = visited(watcher)
      expect(JSON.stringify(system)).not.toMatch(secrets)
      expect(system.faults.length).toBeGreaterThan(0)
      expect(system.faults.filter(({ say }) => say !== "callsFail")).toEqual([])
    },
  )

  test("without gates, a call that ORRERY_CALLS states has no address either", () => {
    const steps = ["kubectl set env deployment/films ORRERY_CALLS=seatz:8081"]
    expect(JSON.stringify(after(steps, { withoutGates: true }).look().system)).not.toMatch(secrets)
  })
})
