import { describe, expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { faultLab, runScript } from "../../dev/testing/fault-lab.ts"

const lab = faultLab()
const web = { selector: "app=web" }

describe("ReadinessFail", () => {
  const failing = (target: JsonObject) => ({ at: "0s", fault: { kind: "ReadinessFail", target, duration: "25s" } })
  const api = { selector: "app=api" }

  test.each([
    ["ContainerKill", web],
    ["PodKill", web],
    ["PodKill", { ...web, count: 1 }],
    ["PodKill", api],
  ])("keeps the new container unready after %s of %j, until it ends @medium", (kind, target) => {
    const pods = `pods('${target.selector}').filter(p, !p.terminating)`
    const run = runScript(
      lab,
      [failing(target), { at: "2s", fault: { kind, target } }],
      { mode: "Never", within: "24s", expect: `elapsed > duration('8s') && ${pods}.exists(p, p.ready)` },
      { within: "60s", expect: `elapsed > duration('25s') && ${pods}.exists(p, p.ready)` },
    )
    expect(run.scenarioRun).toMatchObject({ status: "passed", why: "" })
  })

  test.each<[string, JsonObject]>([
    ["after its end", { at: "26s", fault: { kind: "ContainerKill", target: api } }],
    ["with another image", { at: "2s", do: { kubectl: "set image statefulset/api main=nginx" } }],
  ])("spares a container of the same name that starts %s", (_, step) => {
    const isServing = "since('step-1') > duration('15s') && http('far', 'http://' + pods('app=api')[0].ip).ok"
    const steps = [failing({ ...api, image: "orrery.dev/server" }), step]
    const run = runScript(lab, steps, { since: "step-1", within: "20s", expect: isServing })
    expect(run.scenarioRun?.status).toBe("passed")
  })

  test("ends for a container that left the target before its status showed it running @medium", () => {
    const overrides = `{"spec": {"containers": [{"name": "late", "image": "nginx", "lifecycle": {"postStart": {"sleep": {"seconds": 10}}}}]}}`
    const steps = [
      failing(web),
      { at: "1s", do: { kubectl: `run late --image=nginx -l app=web --overrides='${overrides}'` } },
      { at: "7s", do: { kubectl: "label pod late app=late --overwrite" } },
    ]
    const status = "http('far', 'http://' + pods('app=late')[0].ip).status"
    const goals = [`${status} == 503`, `elapsed > duration('25s') && ${status} == 200`]
    const run = runScript(lab, steps, ...goals.map((goal) => ({ within: "30s", expect: goal })))
    expect(run.scenarioRun).toMatchObject({ status: "passed", why: "" })
  })

  test("warns that it had no effect on a Pod that was deleted before it ever ran", () => {
    const steps = [
      { at: "0s", do: { kubectl: "run broken --image=nginx:nope" } },
      { ...failing({ selector: "run=broken" }), at: "2s" },
      { at: "5s", do: { kubectl: "delete pod broken" } },
    ]
    const run = runScript(lab, steps, { expect: "elapsed > duration('30s')" })
    expect(JSON.stringify(run.warnings)).toContain("ReadinessFail had no effect")
  })

  test("still hits a new container after another such fault on its machine has ended", () => {
    const steps = [
      failing(api),
      { at: "1s", fault: { kind: "ReadinessFail", target: api, duration: "1s" } },
      { at: "3s", fault: { kind: "ContainerKill", target: api } },
    ]
    const isReady = "elapsed > duration('8s') && pods('app=api').exists(p, p.ready)"
    const run = runScript(lab, steps, { mode: "Never", within: "24s", expect: isReady })
    expect(run.scenarioRun).toMatchObject({ status: "passed", why: "" })
  })
})

test.each<[JsonObject, string]>([
  [{ kind: "LivenessFail" }, "has no HTTP, gRPC or exec liveness probe"],
  [{ kind: "ReadinessFail" }, "has no HTTP readiness probe, so it may stay Ready"],
  [{ kind: "MemoryLeak", with: { container: "app" } }, "has no container app"],
  [{ kind: "PodLatency" }, "uses the host network"],
])("%j warns of an unsuited Pod that appears after its start", (fault, reason) => {
  const steps = [
    { at: "0s", fault: { ...fault, target: { image: "nginx:1.28" }, duration: "20s" } },
    { at: "2s", do: { kubectl: `run late --image=nginx:1.28 --overrides='{"spec": {"hostNetwork": true}}'` } },
  ]
  const run = runScript(lab, steps, { expect: "elapsed > duration('15s')" })
  expect(run.warnings).toContainEqual({ path: "timeline[0]", message: expect.stringContaining(`Pod late ${reason}`) })
})

describe("of two Pods with one name on one node", () => {
  const cluster = lab.fork()
  const spec = `{"spec": {"nodeName": "node-1", "containers": [{"name": "main", "image": "nginx", "resources": {"limits": {"memory": "32Mi"}}}]}}`
  for (const namespace of ["first", "second"])
    cluster.command(`kubectl create namespace ${namespace}; sleep 1
      kubectl run twin -n ${namespace} --image=nginx --overrides='${spec}'; sleep 5`)
  const twinIn = (namespace: string) => `pods('run=twin', '${namespace}')[0]`
  const isHit = (pod: string) => `${pod}.restarts > 0 || !http('far', 'http://' + ${pod}.ip).ok`

  test.each(["ContainerKill", "ReadinessFail", "ServerHang", "MemoryLeak"])(
    "%s hits only that of its namespace @medium",
    (kind) => {
      const run = runScript(
        cluster,
        [{ at: "0s", fault: { kind, target: { names: ["twin"], namespace: "second" } } }],
        { within: "40s", expect: isHit(twinIn("second")) },
        { mode: "Never", within: "40s", expect: isHit(twinIn("first")) },
      )
      expect(run.scenarioRun).toMatchObject({ status: "passed", why: "" })
    },
  )

  test("the end of a fault releases only that of its namespace", () => {
    const steps = Object.entries({ first: "60s", second: "5s" }).map(([namespace, duration]) => ({
      at: "0s",
      fault: { kind: "ReadinessFail", target: { names: ["twin"], namespace }, duration },
    }))
    const onlyFirst = `elapsed > duration('8s') && (${isHit(twinIn("first"))}) && !(${isHit(twinIn("second"))})`
    expect(runScript(cluster, steps, { within: "15s", expect: onlyFirst }).scenarioRun?.status).toBe("passed")
  })
})
