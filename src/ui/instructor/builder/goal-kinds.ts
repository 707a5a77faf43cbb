// The goals that forms can write. Each is a template, whose values are read back from the goal itself, so that the YAML
// needs no marker and stays the only saved form.
import { equalJson, isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { valueAt } from "../../../core/base/json-path.ts"
import type { Edit, Path } from "./yaml-edit.ts"
import { itemsOf, listOf } from "./spec.ts"

const valueNames = [
  "flow",
  "ratio",
  "time",
  "count",
  "kind",
  "workload",
  "namespace",
  "service",
  "serviceNamespace",
  "port",
  "selector",
  "image",
  "allowed",
] as const

export type ValueName = (typeof valueNames)[number]
export type GoalValues = Readonly<Record<ValueName, string>>

export const percentOf = (ratio: string): number => Math.round(Number(ratio) * 1e4) / 100

const workloadOf = ({ kind, workload, namespace }: GoalValues): string =>
  `workload('${kind}', '${workload}', '${namespace}')`
const endpointsOf = ({ service, serviceNamespace }: GoalValues): string =>
  `endpoints('${service}', '${serviceNamespace}')`
const addressOf = ({ service, serviceNamespace, port }: GoalValues): string => `${service}.${serviceNamespace}:${port}`
const recent = ({ flow }: GoalValues, window: string): string => `traffic('${flow}', duration('${window}'))`
const otherwise = (say: string): Json => [{ when: "true", say }]

/** What a goal can keep the student from giving up, and the aspects of `preserve` that each stands for. */
export const safeguards = {
  probes: ["probes", "preStop"],
  replicas: ["replicas", "paused"],
  application: ["image", "command", "containers", "serves", "backends"],
  objects: ["deleted"],
  security: ["security", "privileges", "hostPath", "account", "grant", "wildcard", "flags", "exposure"],
  resources: ["requests", "limits"],
  data: ["env", "secret", "data", "volumes", "reclaim"],
  policies: ["spec", "open"],
  placement: ["scheduling", "tolerations", "pinned", "hostAliases"],
} as const

export type Safeguard = keyof typeof safeguards
export const safeguardNames = Object.keys(safeguards) as readonly Safeguard[]

/** The aspects to allow so that only these safeguards are checked. Faults change readiness, so that is always allowed. */
export const allowedBeside = (kept: readonly Safeguard[]): string =>
  [
    "ready strategy ports revoke",
    ...safeguardNames.flatMap((name) => (kept.includes(name) ? [] : safeguards[name])),
  ].join(" ")

export const keptBeside = (allowed: string): readonly Safeguard[] =>
  safeguardNames.filter((name) => !allowed.split(" ").includes(safeguards[name][0]))

/** Each value must appear unchanged in `expect`, `test` or `preserve`, from where `readGoal` takes it. */
export const goalKinds = {
  answers: (values) => ({
    title: `${values.flow} get answers to ${percentOf(values.ratio)}% of requests`,
    expect: `${recent(values, "15s")}.success >= ${values.ratio}`,
    stable: "30s",
    unless: otherwise(`More than ${percentOf(String(1 - Number(values.ratio)))}% of the recent requests failed.`),
  }),
  staysUp: (values) => ({
    title: `${values.flow} never drop below ${percentOf(values.ratio)}%`,
    mode: "Always",
    expect: `${recent(values, "1m")}.success >= ${values.ratio}`,
    unless: otherwise(`Less than ${percentOf(values.ratio)}% of a minute's requests were answered.`),
  }),
  fast: (values) => ({
    title: `${values.flow} get answers within ${values.time}`,
    expect: `${recent(values, "15s")}.p99 <= duration('${values.time}') && ${recent(values, "15s")}.success >= 0.99`,
    stable: "30s",
    unless: otherwise(`Requests fail, or take longer than ${values.time}.`),
  }),
  replicas: (values) => ({
    title: `${values.workload} has ${values.count} ready ${values.count === "1" ? "replica" : "replicas"}`,
    expect: `${workloadOf(values)}.ready >= ${values.count}`,
    stable: "30s",
    unless: otherwise(`Too few Pods of ${values.kind} ${values.workload} are ready.`),
  }),
  image: (values) => ({
    title: `${values.workload} runs the right image`,
    expect: `${workloadOf(values)}.rolledOut && ${workloadOf(values)}.containers.exists(c, sameImage(c.image, '${values.image}'))`,
    stable: "10s",
    unless: otherwise(`Not every Pod of ${values.workload} is ready with the right image.`),
  }),
  connects: (values) => ({
    title: `pods can connect to ${values.service}`,
    expect: `reaches('${values.selector}', '${addressOf(values)}', '${values.namespace}')`,
    stable: "30s",
    unless: otherwise(`Pods with ${values.selector} cannot connect to ${addressOf(values)}.`),
  }),
  isolated: (values) => ({
    title: `strangers cannot connect to ${values.service}`,
    expect: `${endpointsOf(values)}.ready > 0`,
    test: [
      {
        pod: { namespace: "strangers" },
        expect: `reaches('new', 'kubernetes.default:443') && !reaches('new', '${addressOf(values)}')`,
        stable: "5s",
        say: `A Pod in another namespace can connect to ${values.service}, or cannot use the network at all.`,
      },
    ],
    unless: otherwise(`Service ${values.service} has no ready endpoints.`),
  }),
  survivesNode: (values) => ({
    title: `${values.service} survives losing a node`,
    expect: `${endpointsOf(values)}.ready > 0`,
    test: [
      // A node that has already failed leaves the endpoints in this time, and so is not the one to be crashed.
      {
        wait: "1m",
        expect: `${endpointsOf(values)}.ready > 0`,
        say: `Service ${values.service} loses all of its endpoints.`,
      },
      {
        let: {
          victim: `pods('', '${values.serviceNamespace}').filter(p, p.ip in ${endpointsOf(values)}.addresses)[0].node`,
        },
        fault: { kind: "NodeCrash", target: { names: ["{{ victim }}"] } },
        wait: "1m",
      },
      {
        pod: { namespace: values.serviceNamespace },
        expect: `reaches('new', '${addressOf(values)}')`,
        within: "30s",
        stable: "5s",
        say: `Service ${values.service} does not answer after {{ victim }} fails.`,
      },
    ],
    unless: otherwise(`Service ${values.service} has no ready endpoints.`),
  }),
  survivesRollout: (values) => ({
    title: `a rollout of ${values.workload} loses no requests`,
    expect: `${workloadOf(values)}.rolledOut`,
    test: [
      {
        traffic: { name: "rollout-test", to: addressOf(values), rps: 10 },
        run: `kubectl -n ${values.namespace} rollout restart ${values.kind}/${values.workload} && kubectl -n ${values.namespace} rollout status ${values.kind}/${values.workload}`,
        say: `A rollout of ${values.workload} does not finish.`,
      },
      {
        wait: "10s",
        expect: "traffic('rollout-test').failed == 0",
        within: "1s",
        say: "Requests fail during a rollout.",
      },
    ],
    unless: otherwise(`Not every Pod of ${values.workload} is current and ready.`),
  }),
  survivesHang: (values) => ({
    title: `a hung ${values.workload} server is restarted`,
    expect: `${workloadOf(values)}.rolledOut`,
    test: [
      {
        let: { victim: `${workloadOf(values)}.pods[0].name`, restarts: `${workloadOf(values)}.pods[0].restarts` },
        fault: { kind: "ServerHang", target: { namespace: values.namespace, names: ["{{ victim }}"] } },
        expect: `${workloadOf(values)}.pods.exists(p, p.name == victim && p.restarts > restarts)`,
        within: "2m",
        say: "A server that hangs is not restarted.",
      },
    ],
    unless: otherwise(`Not every Pod of ${values.workload} is current and ready.`),
  }),
  nodes: (values) => ({
    title: `${values.count} ${values.count === "1" ? "node is" : "nodes are"} ready`,
    expect: `nodes().filter(n, n.ready == 'True' && !n.unschedulable).size() >= ${values.count}`,
    stable: "30s",
    unless: otherwise("Too few worker nodes are ready and schedulable."),
  }),
  deploys: () => ({
    title: "a new Deployment starts",
    test: [
      {
        run: "kubectl create deployment start-test --image=nginx:1.27 && kubectl rollout status deployment start-test --timeout=45s",
        say: "A new Deployment does not become ready.",
      },
    ],
  }),
  safeguards: (values) => ({
    title: "no safeguard is given up",
    mode: "AtEnd",
    expect: "true",
    preserve: { allow: [`*/* ${values.allowed}`, "Node/*"] },
  }),
} as const satisfies Readonly<Record<string, (values: GoalValues) => JsonObject & { readonly title: string }>>

export type GoalKind = keyof typeof goalKinds
export const goalKindNames = Object.keys(goalKinds) as readonly GoalKind[]

export function writeGoal(kind: GoalKind, values: GoalValues): JsonObject & { readonly title: string } {
  const goal = goalKinds[kind](values)
  return { ...goal, title: goal.title.charAt(0).toUpperCase() + goal.title.slice(1) }
}

/** What a goal checks, without its timing, points and feedback, which the author may change freely. */
function signatureOf(goal: JsonObject): string {
  const steps = itemsOf(goal, "test").map(
    ({ say: _say, within: _within, stable: _stable, wait: _wait, ...step }) => step,
  )
  const parts = [
    goal["mode"] ?? "Eventually",
    goal["expect"],
    steps,
    goal["expect"] === "true" && listOf(valueAt(goal, ["preserve", "allow"]))[0],
  ]
  return JSON.stringify(parts, (_, value: Json) => {
    if (typeof value === "string") return value.trim().replaceAll(/\s+/g, " ")
    return isObject(value) ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1))) : value
  })
}

const placeholders = Object.fromEntries(valueNames.map((name) => [name, `<${name}>`])) as GoalValues
const blankValues = Object.fromEntries(valueNames.map((name) => [name, ""])) as GoalValues
const valuePatterns: Partial<GoalValues> = { ratio: "[\\d.]+", count: "\\d+", port: "\\d+" }

function patternOf(kind: GoalKind): RegExp {
  const seen = new Set<string>()
  const literal = signatureOf(goalKinds[kind](placeholders)).replaceAll(/[.*+?^${}()|[\]\\]/g, "\\$&")
  const source = literal.replaceAll(/<(\w+)>/g, (_, name: ValueName) => {
    if (seen.has(name)) return `\\k<${name}>`
    seen.add(name)
    return `(?<${name}>${valuePatterns[name] ?? `[^'"]{0,500}`})`
  })
  return new RegExp(`^${source}$`)
}

const patterns = goalKindNames.map((kind) => [kind, patternOf(kind)] as const)

/** The form that shows a goal, and its values. Undefined for a goal that no form would write. */
export function readGoal(goal: JsonObject): { readonly kind: GoalKind; readonly values: GoalValues } | undefined {
  const signature = signatureOf(goal)
  for (const [kind, pattern] of patterns) {
    const match = pattern.exec(signature)
    if (match) return { kind, values: { ...blankValues, ...match.groups } }
  }
  return undefined
}

/** The edits that change a goal's values. They spare the feedback and the title if the author has rewritten those. */
export function goalEdits(goal: JsonObject, change: Partial<GoalValues>): readonly Edit[] {
  const read = readGoal(goal)
  if (!read) return []
  return differences([], goal, writeGoal(read.kind, read.values), writeGoal(read.kind, { ...read.values, ...change }))
}

function differences(path: Path, current: Json | undefined, before: Json | undefined, after: Json): readonly Edit[] {
  if (equalJson(before, after) || current === undefined) return []
  if (typeof after !== "object" || after === null) {
    const isProse = path.at(-1) === "say" || path[0] === "title"
    return isProse && current !== before ? [] : [[path, after]]
  }
  const childOf = (value: Json | undefined, key: string): Json | undefined =>
    (value as JsonObject | null | undefined)?.[key]
  return Object.entries(after).flatMap(([key, value]) =>
    differences(
      [...path, Array.isArray(after) ? Number(key) : key],
      childOf(current, key),
      childOf(before, key),
      value,
    ),
  )
}
