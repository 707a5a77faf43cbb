import { minutes, seconds, type Micros } from "../../../core/base/time.ts"
import type { History } from "../../../worker/history/history.ts"
import { openHistory, runTo } from "../../../worker/fixtures/history.ts"
import { encodeLink } from "../../../worker/history/link.ts"
import { engineId } from "../../../world/cluster/cluster.ts"
import { laptopOf } from "../../../world/cluster/hosts.ts"
import { defaultTopology, type Topology } from "../../../world/cluster/topology.ts"
import { actorId, type HostId } from "../../../core/sim/types.ts"
import type { WorldCheckpoint } from "../../../core/sim/world.ts"
import type { Bench, Measurement } from "../bench.ts"
import { bootedWorld, bytesInUse, cpuOf, median, timed } from "../clusters.ts"

/** Ten nodes that fit a thousand Pods, without client rate limits. */
const largeTopology: Topology = {
  ...defaultTopology,
  nodes: 10,
  nodeSize: { ...defaultTopology.nodeSize, pods: 250 },
  clientLimits: false,
}

const boot: Bench = {
  id: "boot",
  title: "Boot of 1 + 3 until all nodes are Ready",
  unit: "ms",
  aim: { atMost: 150 },
  run() {
    const cold = timed(() => bootedWorld(3))
    const runs = Array.from({ length: 9 }, () => timed(() => bootedWorld(3)))
    return { value: median(runs), beside: { cold, "simulated s": bootedWorld(3).now / 1e6 } }
  },
}

const checkpoint: Bench = {
  id: "checkpoint",
  title: "Checkpoint of 1 + 3",
  unit: "ms",
  aim: { atMost: 1 },
  run() {
    const world = bootedWorld(3)
    const checkpoints: WorldCheckpoint[] = []
    const before = bytesInUse()
    const costs: number[] = []
    for (let i = 0; i < 50; i++) {
      world.run((world.now + seconds(20)) as Micros)
      costs.push(timed(() => checkpoints.push(world.checkpoint())))
    }
    const retained = (bytesInUse() - before) / checkpoints.length / 1e3
    return {
      value: median(costs),
      beside: { cold: costs[0] ?? 0, worst: Math.max(...costs), "kB kept each": retained },
    }
  },
}

const checkpointBytes: Bench = {
  id: "checkpoint-bytes",
  title: "Memory retained by a checkpoint of 1 + 3",
  unit: "kB",
  aim: { atMost: 200 },
  run: async () => ({ value: (await checkpoint.run()).beside?.["kB kept each"] ?? Number.NaN }),
}

const web = (replicas: number): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: nginx, image: 'nginx:1.27'}]}
`

/** A session in which a Deployment is created, scaled down and up again, and a node crashes. */
async function sessionOf(topology: Topology, replicas: number, until: Micros, logsCauses = true): Promise<History> {
  const history = await openHistory(topology, 1)
  // `logsCauses` is false when measuring the memory of checkpoints. The log of event causes grows until it reaches its
  // own size limit, and would distort that measurement.
  if (!logsCauses) history.local.kernel.observer = undefined
  const fewer = Math.floor(replicas * 0.9)
  for (const [at, count] of [
    [0.5, replicas],
    [5, fewer],
    [10, replicas],
  ] as const) {
    await runTo(history, minutes(at))
    history.input(actorId(laptopOf(topology), 1), {
      type: "terminal/line",
      run: String(at),
      line: "kubectl apply -f -",
      stdin: web(count),
    })
  }
  await runTo(history, minutes(20))
  history.input(actorId(3 as HostId, 0), { type: "host/crash" })
  await runTo(history, until)
  return history
}

async function seeksIn(history: History): Promise<Measurement> {
  const { end } = history
  const costs: number[] = []
  for (let i = 0; i < 60; i++)
    costs.push(await cpuOf(() => history.seek(Math.round((end * ((i * 37) % 60)) / 60) as Micros)))
  const back = await cpuOf(() => history.seek(end))
  return {
    value: Math.max(...costs),
    beside: { median: median(costs), cold: costs[0] ?? 0, "back to the end": back, moments: history.checkpointCount },
  }
}

const seek: Bench = {
  id: "seek",
  title: "Seek anywhere in 30 minutes of 1 + 3, CPU time",
  unit: "ms",
  aim: { atMost: 200 },
  run: async () => seeksIn(await sessionOf(defaultTopology, 3, minutes(30))),
}

const seekThousand: Bench = {
  id: "seek-1000",
  title: "Seek anywhere in 30 minutes of 1,000 Pods, CPU time",
  unit: "ms",
  aim: { atMost: 200 },
  run: async () => seeksIn(await sessionOf(largeTopology, 1_000, minutes(30))),
}

const fork: Bench = {
  id: "fork",
  title: "Fork 30 minutes of 1 + 3 at its middle, CPU time",
  unit: "ms",
  aim: { atMost: 10 },
  async run() {
    const history = await sessionOf(defaultTopology, 3, minutes(30))
    await history.seek(minutes(15))
    const forkOnce = (): Promise<number> =>
      cpuOf(async () => {
        history.fork()
        await runTo(history, (history.now + 1) as Micros)
      })
    // Memory is counted from the second fork, because the first one frees the checkpoints that lie after the fork
    // point.
    const first = await forkOnce()
    const before = bytesInUse()
    const costs: number[] = []
    for (let i = 0; i < 15; i++) costs.push(await forkOnce())
    const bytes = bytesInUse() - before
    if (history.saved().length <= costs.length) throw new Error("branches are missing: the measurement is invalid")
    return { value: median(costs), beside: { first, "kB each": bytes / costs.length / 1e3 } }
  },
}

/**
 * The memory that a session's checkpoints retain: how much the heap shrinks when they are released while the
 * simulation's current state (`kernel`) is kept.
 */
async function retainedAfter(
  until: Micros,
): Promise<{ readonly bytes: number; readonly moments: number; readonly alone: number }> {
  const {
    kernel,
    held,
    moments: checkpoints,
  } = await (async () => {
    const history = await sessionOf(defaultTopology, 3, until, false)
    return { kernel: history.local.kernel, held: bytesInUse(), moments: history.checkpointCount }
  })()
  const alone = bytesInUse()
  // This use of `kernel` keeps it from being garbage collected before `alone` is measured. Otherwise its memory would
  // be counted as the checkpoints'.
  if (kernel.now < until) throw new Error("the world did not reach the target time")
  return { bytes: held - alone, moments: checkpoints, alone }
}

const retainedBytes: Bench = {
  id: "moments-bytes",
  title: "Checkpoint memory after 10 h, relative to 1 h",
  unit: "×",
  aim: { atMost: 1.2 },
  async run() {
    const hour = await retainedAfter(minutes(60))
    const hours = await retainedAfter(minutes(600))
    return {
      value: hours.bytes / hour.bytes,
      beside: {
        "MB 1 h": hour.bytes / 1e6,
        "MB 10 h": hours.bytes / 1e6,
        "moments 1 h": hour.moments,
        "moments 10 h": hours.moments,
        "with all that runs, ×": (hours.bytes + hours.alone) / (hour.bytes + hour.alone),
      },
    }
  },
}

const longRun: Bench = {
  id: "memory-week",
  title: "Peak memory in a week of 1 + 3",
  unit: "MB",
  long: true,
  async run() {
    const before = bytesInUse()
    const history = await sessionOf(defaultTopology, 3, minutes(60))
    const megabytes: Record<string, number> = {}
    for (const hours of [1, 24, 48, 72, 96, 120, 144, 168]) {
      await runTo(history, minutes(60 * hours))
      megabytes[`MB at ${hours} h`] = (bytesInUse() - before) / 1e6
    }
    return {
      value: Math.max(...Object.values(megabytes)),
      beside: { ...megabytes, checkpoints: history.checkpointCount },
    }
  },
}

/** A typical learner's actions over ten minutes: manifests, commands and faults. */
const actions: readonly (
  | readonly [line: string, stdin?: string]
  | { readonly host: number; readonly type: "host/crash" | "host/restart" | "host/hang" | "host/resume" }
)[] = [
  ["kubectl apply -f -", web(3)],
  ["kubectl get pods"],
  ["kubectl get pods -o wide"],
  ["kubectl delete pod web-6b4f8c9d7-x2kqp"],
  ["kubectl scale deployment web --replicas=5"],
  { host: 3, type: "host/crash" },
  ["kubectl describe node node-2"],
  ["kubectl get events"],
  { host: 3, type: "host/restart" },
  ["kubectl apply -f -", web(5).replace("1.27", "1.28")],
  ["kubectl rollout status deployment web"],
  ["kubectl apply -f -", web(5).replace("nginx:1.27", "ngnix:1.27")],
  ["kubectl get pods"],
  ["kubectl rollout undo deployment web"],
  [
    "kubectl apply -f -",
    "apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {selector: {app: web}, ports: [{port: 80}]}\n",
  ],
  { host: 2, type: "host/hang" },
  ["kubectl get nodes"],
  { host: 2, type: "host/resume" },
  ["kubectl scale deployment web --replicas=2"],
  ["kubectl delete deployment web"],
]

const link: Bench = {
  id: "link",
  title: "A link to 10 minutes with 20 inputs",
  unit: "characters",
  aim: { atMost: 2_000 },
  async run() {
    const history = await openHistory(defaultTopology, 1)
    for (const [i, action] of actions.entries()) {
      await runTo(history, seconds(30 * (i + 1) + 0.123_457 * i))
      if ("host" in action) history.input(actorId(action.host as HostId, 0), { type: action.type })
      else
        history.input(actorId(laptopOf(defaultTopology), 1), {
          type: "terminal/line",
          run: String(i),
          line: action[0],
          ...(action[1] === undefined ? {} : { stdin: action[1] }),
        })
    }
    await runTo(history, minutes(10.2))
    const world = {
      version: 1,
      engine: engineId,
      seed: 1,
      epochMicros: 1_767_268_800_000_000,
      topology: defaultTopology,
    } as const
    const saved = { ...world, branches: history.saved(), branch: 1, now: history.now, hash: await history.hash() }
    const encoded = await encodeLink({
      saved,
      view: { selection: "pods/default/web-6b4f8c9d7-x2kqp", panel: "details", speed: 1 },
    })
    if (!encoded.ok) throw new Error(encoded.error)
    return {
      value: encoded.value.length,
      beside: { inputs: history.branch.inputs.length, "as JSON": JSON.stringify(saved).length },
    }
  },
}

export const time: readonly Bench[] = [
  boot,
  checkpoint,
  checkpointBytes,
  seek,
  seekThousand,
  fork,
  retainedBytes,
  longRun,
  link,
]
