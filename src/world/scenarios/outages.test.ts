import { readFileSync } from "node:fs"
import { describe, expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { minutes, seconds } from "../../core/base/time.ts"
import { auditedRun } from "../cluster/batch-runner.ts"
import { boot, type HeadlessCluster } from "../cluster/headless-cluster.ts"
import { problemText, readScenarioFile, readSolution } from "../cluster/scenario-file.ts"
import { defaultTopology } from "../cluster/topology.ts"
import { runScript } from "../../dev/testing/fault-lab.ts"

const fixture = (name: string): string => readFileSync(new URL(`fixtures/${name}`, import.meta.url), "utf8")
const booted = boot(defaultTopology)

function play(source: string, solution?: string): HeadlessCluster {
  const read = readScenarioFile(source, fixture)
  const solved = "problems" in read ? read : solution ? readSolution(solution, fixture, read.scenario) : read.scenario
  if ("problems" in solved) throw new Error(solved.problems.map((each) => problemText("file", each)).join("\n"))
  const cluster = booted.fork()
  cluster.sendToRunner({ type: "play/start", script: solved.script, seed: 1 })
  cluster.runUntil(() => cluster.hasEnded, minutes(10), seconds(1))
  return cluster
}

describe("users outside the cluster", () => {
  const ingress = fixture("ingress-traffic.yaml")

  test("come through a load balancer @medium", () => {
    const { scenarioRun, flows } = play(fixture("outside-traffic.yaml"))
    expect(scenarioRun?.status).toBe("passed")
    expect(flows["users"]).toMatchObject({ failed: 0, target: { addresses: ["203.0.113.10"], port: 80 } })
  })

  test("lose no requests to a load balancer that is still being created @medium", () => {
    const local = ingress
      .replace("entrances.yaml", "local-load-balancer.yaml")
      .replace("ingress/shop", "svc/front, from: outside")
    const goal = "mode: Always, within: 10s, expect: \"traffic('users', duration('1m')).failed == 0\"}"
    expect(play(local.replace(/within.*/, goal)).scenarioRun?.status).toBe("passed")
  })

  test("come through an Ingress, and fail once it is deleted @medium", () => {
    const cluster = play(ingress.replace(", failOn4xx: true", ""))
    expect(cluster.scenarioRun?.status).toBe("passed")
    expect(cluster.flows["users"]).toMatchObject({
      failed: 0,
      target: { host: "shop.example.com", objects: ["ingresses/default/shop", "services/default/web"] },
    })
    cluster.enter("kubectl delete ingress shop")
    cluster.run(seconds(3))
    expect(cluster.flows["users"]?.failing.keys()).toEqual(["4xx"])
  })

  test("come through a Gateway @medium", () => {
    const { scenarioRun, flows } = play(
      ingress
        .replace("[ingress-nginx]", "[gateway]")
        .replace("entrances", "gateway")
        .replace("ingress/shop", "gateway/main"),
    )
    expect(scenarioRun?.status).toBe("passed")
    expect(flows["users"]).toMatchObject({
      failed: 0,
      target: { host: "www.example.com", port: 8080, objects: { 2: "services/default/web" } },
    })
  })

  test("wait for a load balancer, and follow it to a new address @medium", () => {
    const expose = "kubectl expose deployment web --port=80 --type=LoadBalancer"
    const { scenarioRun, flows, warnings } = runScript(
      booted,
      [
        { at: "0s", do: { traffic: { name: "users", to: "svc/web", from: "outside", rps: 2 } } },
        { at: "2s", do: { run: `kubectl create deployment web --image=nginx:1.27; ${expose}` } },
        { at: "1m", do: { run: `kubectl delete service web; ${expose} --load-balancer-ip=203.0.113.50` } },
      ],
      { since: "step-2", within: "2m", stable: "5s", expect: "traffic('users', duration('5s')).success == 1.0" },
    )
    expect([scenarioRun?.status, warnings]).toEqual(["passed", []])
    expect(flows["users"]?.target).toMatchObject({ addresses: ["203.0.113.50"] })
  })

  test.each([
    [
      "ingress/shop",
      "ingress/shpo",
      "there is no Ingress shpo in namespace default. Did you mean ingress/shop.default?",
    ],
    ["[ingress-nginx]", "[]", "Ingress shop has no address. It needs a controller"],
    ["ingress/shop", "svc/web, from: outside", "Service web has the type ClusterIP"],
  ])("say why they cannot start if %s becomes %s @medium", (from, to, why) => {
    const { scenarioRun } = play(ingress.replace(from, to))
    expect(scenarioRun).toMatchObject({ status: "broken", mistakeAt: "traffic[0].to" })
    expect(scenarioRun?.why).toContain(why)
  })

  test.each([
    ["deployment/web", "to: must be svc/NAME"],
    ["10.96.0.1, from: outside", "to: cannot be reached from outside"],
    ["ingress/shop, path: cart", "path: must start with /"],
    ["svc/web, host: a.example", "host: requires an Ingress"],
  ])("cannot be sent to %s", (to, error) => {
    expect(() => play(ingress.replace("ingress/shop", to))).toThrow(new RegExp(`^file:9:.*${error}`))
  })
})

describe("a bad release", () => {
  const [scenario, rollback] = [fixture("bad-release.yaml"), fixture("bad-release.solution.yaml")]
  const ofImage = scenario.replace("selector: app=web", "image: docker.io/library/nginx:1.28")
  const until = scenario.replace(
    "CrashLoop,",
    `CrashLoop, until: "deployment('web').containers[0].image != 'nginx:1.28'",`,
  )

  test.each(Object.entries({ ofImage, until }))(
    "%s is cured by a rollback, and not by a restart @slow",
    (_, source) => {
      const solved = play(source, rollback)
      expect([solved.scenarioRun?.status, solved.warnings]).toEqual(["passed", []])
      expect(play(source, rollback.replace("undo", "restart")).scenarioRun?.status).toBe("failed")
    },
  )

  test("can be rolled back before its defect shows @medium", () => {
    expect(play(ofImage, rollback.replace("70s", "6s")).scenarioRun?.status).toBe("passed")
  })
})

test("a goal has a title and a name in any script", () => {
  expect(play(fixture("goal-title.yaml")).scenarioRun).toMatchObject({
    status: "passed",
    goals: [{ title: "El 99% de las peticiones en producción" }, { name: "不要删除探针" }],
  })
})

describe("a step's command", () => {
  const cluster = booted.fork()
  cluster.enter("kubectl create deployment web --image=nginx:1.27; echo 'a: [' > mine.yaml; echo 'kubctl' > mine.sh")
  const statusAfter = (step: JsonObject): string | undefined =>
    runScript(cluster, [{ at: "0s", ...step }], { expect: "true" }).scenarioRun?.status

  test("ends the run if the server cannot parse it", () => {
    expect(play(fixture("old-patch.yaml")).scenarioRun).toMatchObject({
      status: "broken",
      mistakeAt: "timeline[1]",
      points: 0,
    })
  })

  test.each([
    "kubectl scael deploy web",
    "kubectl scale deploy web --replica=0; echo done",
    "kubectl scale deploy web --replicas=none",
    "kubectl set image deploy/web nginx:1.28",
    "kubectl delete pod -l 'a b'",
    `kubectl patch deploy web -p '{"spec":{"replicas":"0"}}'`,
    "echo 'a: [' | kubectl apply -f -",
    "kubctl get pods",
    "kubctl run x --image=nginx",
    `kubectl patch deploy web -p '{"$patch": x}'`,
    "echo 'a",
  ])("is malformed: %s", (run) => {
    expect(statusAfter({ do: { run } })).toBe("broken")
  })

  test.each([
    "kubectl scale deploy gone --replicas=0",
    "kubectl create deployment web --image=nginx",
    "kubectl set image deploy/web renamed=nginx:1.28",
    "kubectl delete pod $(kubectl get pods -l app=gone -o name)",
    `kubectl patch deploy web --type=json -p '[{"op":"remove","path":"/spec/paused"}]'`,
    "kubectl apply -f mine.yaml",
    "cat mine.yaml | kubectl apply -f -",
    "bash mine.sh",
    "bash -c 'kubectl scale deploy web --replicas=$(cat gone)'",
    "ssh node-1 uninstalled",
  ])("may fail because of the learner: %s", (run) => {
    expect(statusAfter({ do: { run } })).toBe("passed")
  })

  test("that is rejected after the verdict breaks the run only for its author", () => {
    const ended = runScript(cluster, [{ at: "0s", do: { run: "sleep 20; kubectl delet pod a" } }], { expect: "true" })
    expect(auditedRun(ended)).toMatchObject({ status: "broken", mistakeAt: "timeline[0]" })
    ended.run(seconds(30))
    expect(ended.scenarioRun?.status).toBe("passed")
  })

  test("may be mistyped in a solution @medium", () => {
    const typo = "timeline: [{name: typo, at: 0s, do: {kubectl: scael}}]"
    expect(play(fixture("goal-title.yaml"), typo).scenarioRun?.status).toBe("passed")
  })
})
