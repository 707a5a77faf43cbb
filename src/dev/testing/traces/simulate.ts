import type { AuditEntry, Audit } from "../../../kubernetes/apiserver/audit.ts"
import { assert } from "../../../core/base/assert.ts"
import type { Json, JsonObject } from "../../../core/base/json.ts"
import { prefixEnd } from "../../../core/base/table.ts"
import { millis, seconds, type Micros } from "../../../core/base/time.ts"
import { openCluster } from "../../../world/cluster/cluster.ts"
import { changesAfter, type ObjectChange } from "../../../world/cluster/observe.ts"
import { defaultTopology } from "../../../world/cluster/topology.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { HostInput } from "../../../core/sim/inputs.ts"
import { actorId, type HostId } from "../../../core/sim/types.ts"
import { World } from "../../../core/sim/world.ts"
import { requestOf, scriptedClient } from "../apiserver.ts"
import { bodyOf, definedBy, pathOf, type ReplayedWrite } from "./replayed-writes.ts"
import { withFlags, type Flag } from "./flags.ts"
import { Names } from "./names.ts"
import { rowsOf, type Mark, type Trace, type ObservedWrite } from "./row.ts"
import type { MarkAction, TraceScenario, ClusterSetup } from "./scenario.ts"

/**
 * The intervals at which API writes are collected while the simulation runs. The short one applies while a mark (a
 * labelled point in time from the recording) waits for a matching write (a row).
 */
const pollInterval = seconds(1)
const shortPollInterval = millis(20)
/** How long a mark waits for its row. */
const rowTimeout = seconds(120)

const verbs = ["create", "update", "patch", "delete", "deletecollection"]

/**
 * Runs a recorded scenario in a simulated cluster, keeping the recorded delays between `marks`, and returns the trace
 * of its writes.
 */
export function simulate(
  { startsAt, actions, stalls, setup: clusterSetup }: TraceScenario,
  marks: readonly Mark[],
  replayedWrites: readonly ReplayedWrite[] = [],
): Trace {
  const { setup } = openCluster(
    {
      ...defaultTopology,
      controlPlane: "processes",
      ...(clusterSetup ? { delays: clusterSetup.delays, nodes: clusterSetup.nodes } : {}),
    },
    { epochMicros: 1_767_268_800_000_000, shards: 1 },
  )
  const clientHost = {
    name: "somebody",
    facts: { role: "users", zone: "zone-a", address: "10.0.8.40" },
    units: [{ name: "client", program: "client", config: {}, restartMicros: seconds(1) }],
    fsyncMicros: millis(1),
    startMicros: 0 as Micros,
    bootMicros: seconds(1),
  }
  const world = new World({
    ...setup,
    hosts: [...setup.hosts, clientHost],
    programs: { ...withFlags(setup.programs), client: scriptedClient },
  })
  let requestCount = 0
  if (clusterSetup) prepare(clusterSetup)
  const recorder = new WriteRecorder(world, startsAt)
  const reached: Mark[] = []
  let before: Mark = { t: 0, text: "" }
  const end = marks.at(-1)?.t ?? 0
  const defined = definedBy(replayedWrites)
  const timeline = [...marks, ...replayedWrites.filter(({ t }) => clusterSetup && t <= end)].toSorted(
    (a, b) => a.t - b.t,
  )
  for (const mark of timeline) {
    const last = reached.at(-1)?.t ?? 0
    if (!("text" in mark)) {
      const t = last + mark.t - before.t
      recorder.runTo(t)
      const names = new Names()
      rowsOf(recorder.writes, names)
      sendRequest(mark.method, pathOf(mark, names, defined), bodyOf(mark, names), mark.type, recorder.timeOf(t + 1))
      continue
    }
    const action = actions.find((each) => each.mark === mark.text)
    const t = action && "row" in action ? recorder.awaitRow(action, last) : last + mark.t - before.t
    if (action && "input" in action) {
      recorder.runTo(t - 1)
      if (action.loses !== undefined) wipeHost(action, t)
      sendToHost(action.host, action.input, t)
    } else recorder.runTo(t)
    if (action && "flag" in action) setFlag(world, setup.hosts, action, recorder.timeOf(t + 1))
    for (const { host, process, fromMillis, toMillis } of stalls.filter(
      ({ mark: text, nth }) => text === mark.text && (nth ?? ordinal(reached, text)) === ordinal(reached, text),
    )) {
      sendToHost(host, { type: "process/hang", process }, t + fromMillis)
      sendToHost(host, { type: "process/resume", process }, t + toMillis)
    }
    reached.push({ t, text: mark.text })
    before = mark
  }
  // Let the requests that were sent before the end complete.
  recorder.runTo((reached.at(-1)?.t ?? 0) + 1_000)
  return { marks: reached, rows: rowsOf(recorder.writes, new Names()) }

  function sendRequest(
    method: ReplayedWrite["method"],
    path: string,
    body: Json | undefined,
    type: string | undefined,
    at: Micros,
  ): void {
    world.input(actorId((setup.hosts.length + 1) as HostId, 1), requestOf(++requestCount, method, path, body, type), at)
  }

  /** Creates the namespace and the unrelated Pods, and pre-pulls the images that the recorded nodes had. */
  function prepare({ namespace, present, late, others }: ClusterSetup): void {
    const nodes = setup.hosts
      .filter(({ facts, name }) => facts.role === "worker" && !late.includes(name))
      .map(({ name }) => name)
    for (const name of late)
      world.input(
        actorId((setup.hosts.findIndex((each) => each.name === name) + 1) as HostId, 0),
        { type: "process/stop", process: "kubelet" } as HostInput,
        seconds(1),
      )
    for (const node of nodes) {
      const images = present
        .map((each) => each.split(" on "))
        .flatMap(([image = "", only = node]) => (only === node ? [image] : []))
      if (images.length === 0) continue
      const containers = images.map((image, i) => ({ name: `image-${i}`, image, command: ["sleep", "1"] }))
      sendRequest(
        "POST",
        "/api/v1/namespaces/default/pods",
        {
          apiVersion: "v1",
          kind: "Pod",
          metadata: { name: `pull-${node}` },
          spec: { nodeName: node, restartPolicy: "Never", containers },
        },
        undefined,
        (startsAt - seconds(35)) as Micros,
      )
      sendRequest(
        "DELETE",
        `/api/v1/namespaces/default/pods/pull-${node}`,
        { gracePeriodSeconds: 0 },
        undefined,
        (startsAt - seconds(15)) as Micros,
      )
    }
    for (const [i, { node, cpu }] of others.entries()) {
      const containers = [{ name: "other", image: "registry.k8s.io/pause:3.10.1", resources: { requests: { cpu } } }]
      sendRequest(
        "POST",
        "/api/v1/namespaces/default/pods",
        { apiVersion: "v1", kind: "Pod", metadata: { name: `other-${i}` }, spec: { nodeName: node, containers } },
        undefined,
        (startsAt - seconds(12)) as Micros,
      )
    }
    if (namespace !== "")
      sendRequest(
        "POST",
        "/api/v1/namespaces",
        { apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } },
        undefined,
        (startsAt - seconds(5)) as Micros,
      )
  }

  /** Deletes a host's files under a key prefix, and kills its child processes. */
  function wipeHost({ host: name, loses: below = "" }: Extract<MarkAction, { input: HostInput }>, t: number): void {
    const host = world.kernels[0]?.hosts[setup.hosts.findIndex((each) => each.name === name)]
    for (const files of [host?.disk.view, host?.disk.durable, ...(host?.disk.syncing.values() ?? [])])
      for (const key of files?.keys(below, prefixEnd(below)) ?? []) files?.delete(key)
    for (const actor of host?.actors ?? [])
      if (actor?.parent !== undefined && actor.condition !== "ended")
        sendToHost(name, { type: "process/kill", process: actor.name }, t)
  }

  function sendToHost(name: string, input: HostInput, t: number): void {
    const host = (setup.hosts.findIndex((each) => each.name === name) + 1) as HostId
    world.input(actorId(host, 0), input, Math.max(recorder.timeOf(t), world.now + 1) as Micros)
  }
}

/** The occurrence number of the next mark with this text. */
const ordinal = (reached: readonly Mark[], text: string): number =>
  reached.filter((each) => each.text === text).length + 1

/** Creates or removes, on every node, a file whose existence probes check (see `flags.ts`). */
function setFlag(
  world: World,
  hosts: readonly { readonly facts: JsonObject }[],
  { flag: path, there }: Extract<MarkAction, { flag: string }>,
  at: Micros,
): void {
  const flag: Flag = { type: "recorder/flag", path, there }
  for (const [i, { facts }] of hosts.entries())
    if (facts["role"] === "worker") world.input(actorId((i + 1) as HostId, 1), flag, at)
}

/** Records the simulated cluster's API writes, from outside the simulation. */
class WriteRecorder {
  readonly #world: World
  readonly #zero: Micros
  readonly #writes: ObservedWrite[] = []
  #changes = new Map<number, ObjectChange>()
  #revision = 0
  #entries = 0

  constructor(world: World, zero: Micros) {
    this.#world = world
    this.#zero = zero
    this.#runTo(zero, pollInterval)
  }

  get writes(): readonly ObservedWrite[] {
    return this.#writes.filter(({ t }) => t >= 0)
  }

  /** Converts milliseconds since the scenario's start to simulated time. */
  timeOf(t: number): Micros {
    return (this.#zero + Math.round(t * 1_000)) as Micros
  }

  runTo(t: number): void {
    this.#runTo(this.timeOf(t), pollInterval)
  }

  /** Runs until a row after `after` matches the action. Returns its time. */
  awaitRow(action: Extract<MarkAction, { row: unknown }>, after: number): number {
    const end = this.timeOf(after) + rowTimeout
    for (let seen = 0; ;) {
      const row = rowsOf(this.#writes.slice(seen), new Names()).find((each) => each.t > after && action.row(each))
      if (row) return row.t
      seen = this.#writes.length
      assert(
        this.#world.now < end,
        `within ${rowTimeout / 1e6} s after ${(after / 1000).toFixed(1)} s no row matched: ${action.mark}`,
      )
      this.#runTo((this.#world.now + shortPollInterval) as Micros, shortPollInterval)
    }
  }

  #runTo(until: Micros, period: Micros): void {
    while (this.#world.now < until) {
      this.#world.run(Math.min(until, this.#world.now + period) as Micros)
      this.#collect()
    }
  }

  #collect(): void {
    const [kernel] = this.#world.kernels
    assert(kernel, "a world has a kernel")
    const { revision, changes } = changesAfter(kernel, this.#revision)
    this.#revision = revision
    for (const change of changes) this.#changes.set(change.revision, change)
    for (const entry of this.#newEntries(kernel))
      if (verbs.includes(entry.verb)) this.#writes.push(...this.#quotaWritesOf(entry), this.#writeOf(entry))
  }

  #newEntries(kernel: Kernel): readonly AuditEntry[] {
    const server = kernel.hosts
      .flatMap(({ actors }) => actors)
      .find((actor) => actor?.program === "kube-apiserver" && actor.condition !== "ended")
    const audit = server && (server.state as { readonly audit?: Audit }).audit
    if (!audit) return []
    // A restarted server numbers its audit entries from one again.
    if (audit.total < this.#entries) this.#entries = 0
    const numbers = Array.from({ length: audit.total - this.#entries }, (_, i) => this.#entries + 1 + i)
    this.#entries = audit.total
    return numbers.map((number) => {
      const entry = audit.entries.get(number)
      assert(entry, `the audit log no longer holds entry ${number}`)
      return entry
    })
  }

  /**
   * Returns an extra write for each ResourceQuota that a request updated. The simulated API server updates quota usage
   * as part of the request, whereas a real one sends itself a separate request.
   */
  #quotaWritesOf({ answeredAt, resource, revisions }: AuditEntry): readonly ObservedWrite[] {
    return revisions.flatMap((revision): readonly ObservedWrite[] => {
      const change = this.#changes.get(revision)
      if (resource === "resourcequotas" || !change?.key.startsWith("resourcequotas/")) return []
      this.#changes.delete(revision)
      const { key, before, object } = change
      return [
        {
          t: (answeredAt - this.#zero) / 1_000,
          who: "apiserver",
          verb: "update",
          resource: "resourcequotas",
          subresource: "status",
          object: key.slice("resourcequotas/".length),
          code: 200,
          revision,
          before,
          after: object,
        },
      ]
    })
  }

  #writeOf({
    answeredAt,
    user,
    verb,
    resource,
    subresource,
    namespace,
    name,
    code,
    revisions: all,
  }: AuditEntry): ObservedWrite {
    const revisions = all.filter((revision) => this.#changes.has(revision))
    const [first, last] = [revisions[0], revisions.at(-1)].map((revision) =>
      revision === undefined ? undefined : this.#changes.get(revision),
    )
    const object = (last?.object ?? first?.before) as JsonObject | undefined
    const metadata = object?.["metadata"] as { readonly name?: string } | undefined
    const objectName = [namespace, name || metadata?.name].filter(Boolean).join("/")
    for (const revision of revisions) this.#changes.delete(revision)
    return {
      t: (answeredAt - this.#zero) / 1_000,
      who: clientNameOf(user),
      verb,
      resource,
      subresource,
      object: objectName,
      code,
      revision: revisions[0],
      before: first?.before,
      after: last?.object,
    }
  }
}

const clientNames: Readonly<Record<string, string>> = {
  "system:apiserver": "apiserver",
  "system:kube-scheduler": "scheduler",
  "system:kube-controller-manager": "kcm",
  "kubernetes-admin": "kubectl",
}

const clientNameOf = (user: string): string =>
  clientNames[user] ?? user.replace("system:serviceaccount:kube-system:", "kcm:").replace("system:node:", "kubelet:")
