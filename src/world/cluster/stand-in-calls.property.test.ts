import * as fc from "fast-check"
import { expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import { caseCount } from "../../dev/testing/case-count.ts"
import { applyObjects, objectsOfWorkload, visit } from "../../dev/testing/systems.ts"
import { boot, type HeadlessCluster } from "./headless-cluster.ts"
import { defaultTopology } from "./topology.ts"

const names = ["storefront", "checkout", "inventory", "payments", "shipping", "profiles"]
const nameOf = (workload: number) => names[workload] ?? ""
const portOf = (workload: number) => 7000 + workload

type Address = readonly [host: string, port: number]
type Variables = Record<string, string>
type Form = (key: string, ...address: Address) => { env?: Variables; bulk?: Variables; args?: string[]; file?: string }
type Call = { from: number; to: number; form: keyof typeof forms; isOptional: boolean }
type Fault = (cluster: HeadlessCluster, call: Call, calls: Call[]) => { isOnlyThisCall: boolean }

/** Each form gives a caller one address, under the key `key`. */
const forms = {
  url: (key, host, port) => ({ env: { [`${key}_URL`]: `http://${host}:${port}/v1` } }),
  pair: (key, host, port) => ({ env: { [key]: `${host}:${port}` } }),
  fullName: (key, host, port) => ({ env: { [`${key}_ADDR`]: `${host}.default.svc.cluster.local:${port}` } }),
  twoVariables: (key, host, port) => ({ env: { [`${key}_HOST`]: host, [`${key}_PORT`]: `${port}` } }),
  expanded: (key, host, port) => ({ env: { [`${key}_ID`]: host, [`${key}_URL`]: `http://$(${key}_ID):${port}` } }),
  flag: (key, host, port) => ({ args: [`--${key.toLowerCase()}=${host}:${port}`] }),
  twoFlags: (key, host, port) => ({ args: [`--${key}-host`, host, `--${key}-port`, `${port}`] }),
  bulk: (key, host, port) => ({ bulk: { [`${key}_ENDPOINT`]: `${host}:${port}` } }),
  file: (key, host, port) => ({ file: `${key}:\n  host: ${host}\n  port: ${port}\n` }),
} satisfies Record<string, Form>

function objectsOfCaller(from: number, calls: Call[], broken?: { call: Call; address: Address }) {
  const name = nameOf(from)
  const own = calls.filter((call) => call.from === from)
  const addressOf = (call: Call): Address =>
    call === broken?.call ? broken.address : [nameOf(call.to), portOf(call.to)]
  const parts = own.map((call): ReturnType<Form> => forms[call.form](`PEER${call.to}`, ...addressOf(call)))
  const optional = own.filter(({ isOptional }) => isOptional).map((call) => `${addressOf(call)[0]}=optional`)
  const merged = (field: "env" | "bulk"): Variables => Object.assign({}, ...parts.map((part) => part[field]))
  const configMap = (suffix: string, data: JsonObject) => ({
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: name + suffix },
    data,
  })
  return [
    configMap("-env", merged("bulk")),
    configMap("-files", { "app.yaml": parts.map(({ file = "" }) => file).join("") }),
    ...objectsOfWorkload({
      name,
      port: portOf(from),
      // VERSION restarts the Pod if only a ConfigMap has changed.
      env: { ...merged("env"), ORRERY_CALLS: optional.join(), VERSION: broken ? "2" : "1" },
      container: {
        args: parts.flatMap(({ args = [] }) => args),
        envFrom: [{ configMapRef: { name: `${name}-env` } }],
        volumeMounts: [{ name: "files", mountPath: "/etc/app" }],
      },
      volumes: [{ name: "files", configMap: { name: `${name}-files` } }],
    }),
  ]
}

const readdress =
  (addressOf: (to: number) => Address): Fault =>
  (cluster, call, calls) => {
    applyObjects(cluster, objectsOfCaller(call.from, calls, { call, address: addressOf(call.to) }))
    return { isOnlyThisCall: true }
  }
const run =
  (commandFor: (name: string) => string): Fault =>
  (cluster, call) => {
    expect(cluster.enter(commandFor(nameOf(call.to)))).toBe("")
    return { isOnlyThisCall: false }
  }

const faults: Record<string, Fault> = {
  misspelt: readdress((to) => [nameOf(to).slice(0, 3) + nameOf(to).slice(4), portOf(to)]),
  wrongPort: readdress((to) => [nameOf(to), 9000]),
  unrelatedName: readdress((to) => ["zzz", portOf(to)]),
  scaledToZero: run((name) => `kubectl scale deployment ${name} --replicas=0`),
  serviceDeleted: run((name) => `kubectl delete service ${name}`),
  wrongSelector: run((name) => `kubectl set selector service ${name} app=none`),
  wrongTargetPort: run(
    (name) =>
      `kubectl patch service ${name} --type=json -p '[{"op":"add","path":"/spec/ports/0/targetPort","value":81}]'`,
  ),
  policy(cluster, { from, to }) {
    const others = { matchExpressions: [{ key: "app", operator: "NotIn", values: [nameOf(from)] }] }
    const users = { ipBlock: { cidr: "0.0.0.0/0", except: ["10.244.0.0/16"] } }
    const spec = {
      podSelector: { matchLabels: { app: nameOf(to) } },
      ingress: [{ from: [{ podSelector: others }, users] }],
    }
    applyObjects(cluster, [
      { apiVersion: "networking.k8s.io/v1", kind: "NetworkPolicy", metadata: { name: "a" }, spec },
    ])
    return { isOnlyThisCall: true }
  },
}

const workload = fc.nat(names.length - 1)
const anyCall = fc
  .record({
    from: workload,
    to: workload,
    form: fc.constantFrom(...(Object.keys(forms) as Call["form"][])),
    isOptional: fc.nat(4).map((n) => n === 4),
  })
  .filter(({ from, to }) => from !== to)
const anySystem = fc.uniqueArray(anyCall, { minLength: 4, maxLength: 12, selector: ({ from, to }) => `${from} ${to}` })

/** The workloads from which needed calls lead to one of `broken`. */
function needing(broken: Call[], calls: Call[]) {
  const failing = new Set(broken.filter(({ isOptional }) => !isOptional).map(({ from }) => from))
  for (const each of failing) for (const call of calls) if (call.to === each && !call.isOptional) failing.add(call.from)
  return failing
}

const empty = boot({ ...defaultTopology, nodes: 2 })
const statesOf = (cluster: HeadlessCluster) =>
  visit(
    cluster,
    names.map((name, i) => `${name}:${portOf(i)}`),
  ).map(({ served, lost }) => (served > 0 && lost > 0 ? "mixed" : served > 0 ? "served" : "lost"))

test.each(Object.entries(faults))("exactly the workloads that need a broken call fail: %s @slow", async (_, fault) => {
  await fc.assert(
    fc.property(fc.noBias(anySystem), fc.nat(), (calls, choice) => {
      const cluster = empty.fork()
      applyObjects(
        cluster,
        names.flatMap((_name, from) => objectsOfCaller(from, calls)),
      )
      cluster.run(seconds(15))
      expect(statesOf(cluster)).toEqual(names.map(() => "served"))
      const call = calls[choice % calls.length] as Call
      const { isOnlyThisCall } = fault(cluster, call, calls)
      cluster.run(seconds(40))
      const failing = needing(isOnlyThisCall ? [call] : calls.filter(({ to }) => to === call.to), calls)
      if (!isOnlyThisCall) failing.add(call.to)
      expect(statesOf(cluster)).toEqual(names.map((_name, i) => (failing.has(i) ? "lost" : "served")))
    }),
    { numRuns: caseCount(12, 2) },
  )
})
