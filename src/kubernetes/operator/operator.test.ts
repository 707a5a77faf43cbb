import { readFileSync } from "node:fs"
import { describe, expect, it } from "vitest"
import { seconds, type Micros } from "../../core/base/time.ts"
import { openCluster } from "../../world/cluster/cluster.ts"
import { laptopOf } from "../../world/cluster/hosts.ts"
import { objectsOf } from "../../world/cluster/observe.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { actorId, type Body } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"
import { runCase } from "../../dev/testing/case-runner.ts"
import { TracedWorld } from "../../teaching/why/traced-world.ts"
import { explain } from "../../teaching/why/explain.ts"
import type { OperatorState } from "./state.ts"

const lessonFile = (path: string): string => readFileSync(new URL(`../../../lessons/${path}`, import.meta.url), "utf8")
const configMap = 'const ConfigMap = { apiVersion: "v1", kind: "ConfigMap" }'

const deploy = (name: string, source: string): string =>
  `cat > ${name}.js <<'EOF' && operator manifests ${name}.js | kubectl apply -f -\n${source}\nEOF`

const grant = (name: string, resources: string): string =>
  `kubectl create role ${name} --verb='*' --resource=${resources} && ` +
  `kubectl create rolebinding ${name} --role=${name} --serviceaccount=default:${name}`

describe("an operator", () => {
  it("acts with its ServiceAccount's permissions @medium", () => {
    const session = `
$ ${deploy("mirror", lessonFile("examples/config-mirror.js"))}
$ kubectl create configmap colors --from-literal=sky=blue && kubectl label configmap colors mirror=true
run 10s
$ kubectl logs deployment/mirror
expect Failed to watch ConfigMap: .* User "system:serviceaccount:default:mirror" cannot watch
run 2m
$ kubectl logs deployment/mirror --previous
expect timed out waiting for cache to be synced for ConfigMap
$ ${grant("mirror", "configmaps")}
run 1m
$ kubectl patch configmap colors-copy -p '{"data":{"sky":"green"}}' && sleep 1
$ kubectl get configmap colors-copy -o jsonpath={.data.sky}
expect ^blue$
$ kubectl delete configmap colors && sleep 2 && kubectl get configmap colors-copy
expect NotFound`
    expect(runCase(session, { ...defaultTopology, nodes: 1 })).toEqual([])
  })

  it("can use every method of the client, and is requeued", () => {
    const source = `${configMap}
export const watch = { for: ConfigMap }
export async function reconcile({ namespace, name }, client) {
  if (name !== "tour") return
  const made = await client.create({ ...ConfigMap, metadata: { name: "a", labels: { app: "a" } } })
  await client.patch(made, { data: { n: "1" } })
  await client.update(made).catch((error) => console.log("stale", error.code, error.reason))
  const [[listed], missing] = await Promise.all([
    client.list(ConfigMap, { namespace, labelSelector: "app=a" }),
    client.get(ConfigMap, { name: "none" }),
  ])
  console.log("read", listed.data, missing)
  await client.event(listed, "Normal", "Toured", "all methods")
  await client.delete(listed)
  await client.get({ apiVersion: "v1", kind: "Nope" }, { name }).catch(console.error)
  await client.get("ConfigMap", name).catch(console.error)
  return { requeueAfterSeconds: 20 }
}`
    const session = `
$ kubectl create configmap tour && ${grant("tour", "configmaps,events")}
$ ${deploy("tour", source)}
run 30s
$ kubectl logs deployment/tour
expect \\[default/tour\\] stale 409 Conflict
expect read {"n":"1"} null
expect no matches for kind "Nope" in version "v1"
expect client.get\\(type, .*needs a valid apiVersion and kind
$ kubectl logs deployment/tour | grep -c 'delete ConfigMap a: OK'
expect ^2$
$ kubectl get events --field-selector reason=Toured
expect configmap/a +all methods`
    expect(runCase(session)).toEqual([])
  })

  it("reports mistakes in its log, and an endless loop crashes only its own Pod @slow", () => {
    const withBody = (body: string): string =>
      `${configMap}\nexport const watch = { for: ConfigMap }\nexport async function reconcile(request, client) {\n${body}\n}`
    const mistakes: readonly (readonly [name: string, source: string, log: string])[] = [
      ["loop", withBody('console.log("before"); for (;;);'), "before[^]*exceeded 20 million steps"],
      ["calls", withBody("for (;;) await client.get(ConfigMap, request)"), "exceeded 100 API calls"],
      ["invalid", withBody("for (;;) await client.get().catch(console.log)"), "valid apiVersion[^]*100 API calls"],
      ["throws", withBody("request.spec.size"), "Reconciler error: TypeError[^]*throws.js:4"],
      ["hangs", withBody("await new Promise(() => {})"), "never settled"],
      ["syntax", withBody("const = 1"), "SyntaxError[^]*syntax.js:4"],
      ["imports", 'import k8s from "@kubernetes/client-node"', "import is not simulated"],
      ["unwatched", "export function reconcile() {}", "must export an object named watch"],
      ["no-crd", withBody("").replace('"v1"', '"example.com/v1"'), "is its CustomResourceDefinition installed"],
    ]
    const session = `
$ kubectl create rolebinding all --clusterrole=view --group=system:serviceaccounts
${mistakes.map(([name, source]) => `$ ${deploy(name, source)}`).join("\n")}
run 10s
${mistakes.map(([name, , log]) => `$ kubectl logs deployment/${name} --previous; kubectl logs deployment/${name}\nexpect ${log}`).join("\n")}
$ kubectl get pods
expect ^loop-.* (Error|CrashLoopBackOff)
expect ^throws-.* Running +0
$ touch My_Operator.js && operator manifests My_Operator.js
expect named after the file[^]*exit 1`
    expect(runCase(session)).toEqual([])
  })
})

describe("an operator's history", () => {
  const source = /```js file=website-operator.js\n([^]*?)```/.exec(lessonFile("85-operators/lesson.md"))?.[1] ?? ""
  const { setup } = openCluster(defaultTopology, { epochMicros: 1_767_268_800_000_000, shards: 1, strict: true })
  const lines = [
    `kubectl apply -f - <<'EOF'\n${lessonFile("85-operators/start/crd.yaml")}EOF`,
    grant("sites", "websites,deployments"),
    deploy("sites", source),
    `kubectl apply -f - <<'EOF'\n${lessonFile("85-operators/shop.yaml")}EOF`,
  ]
  const end = seconds(90)

  function enterLines(world: World): void {
    for (const [index, line] of lines.entries()) {
      const input = { type: "terminal/line", run: String(index), line } as Body
      world.input(actorId(laptopOf(defaultTopology), 1), input, seconds(40 + 10 * index))
    }
  }

  it("is the same when resumed from a checkpoint in the middle of a reconcile @medium", () => {
    const world = new World(setup)
    enterLines(world)
    world.run(seconds(70))
    const kernel = world.kernels[0] as Kernel
    const responses = () => (kernel.inspect("operator")[0] as OperatorState).current?.responses.length
    while (responses() !== 1) expect(world.step(end)).toBeDefined()
    world.run((world.now + 1) as Micros)
    const checkpoint = world.checkpoint()
    world.run(end)
    const resumed = new World(setup, { from: checkpoint })
    resumed.run(end)
    expect(resumed.hash()).toBe(world.hash())
    expect(JSON.stringify(objectsOf(resumed.kernels[0] as Kernel, "Deployment"))).toContain('"name":"shop"')
  })

  it("explains a write by its line of code and the change that triggered it @medium", () => {
    const past = new TracedWorld(setup)
    enterLines(past.world)
    past.run(end)
    const transcript = JSON.stringify(
      past.runQuery(explain({ type: "object", key: "deployments/default/shop" }, past.facts)),
    )
    expect(transcript).toMatch(/"operator\/write".*"sites.js:11".*"websites.example.com\/default\/shop".*kubectl apply/)
  })
})
