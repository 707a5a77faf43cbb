// The mock engine's timeline. It seeks and creates branches, while the cluster's state stays the same.
import { micros, seconds, type Micros } from "../../../src/core/base/time.ts"
import type { WorkerResponse, Frame, EventLogLine, WorkerRequest } from "../../../src/worker/protocol/protocol.ts"
import type { BranchView, Compared, Curve, TimelineView } from "../../../src/worker/protocol/time.ts"

const bucketWidth = seconds(5)

/** Writes per five-second bucket: the startup, bursts after the learner's actions, and heartbeats in between. */
const activity = Array.from(
  { length: 151 },
  (_, i) =>
    (i < 3 ? 90 - 20 * i : i % 2) +
    [24, 40, 41, 60, 108, 119, 120].reduce(
      (sum, at) => sum + Math.round(46 * Math.max(0, 1 - Math.abs(i - at) / 2.5)),
      0,
    ),
)

const curve = (...steps: readonly (readonly [second: number, value: number])[]): Curve => ({
  at: steps.map(([at]) => seconds(at)),
  values: steps.map(([, value]) => value),
})
const slow = curve([10, 0], [70, 1], [72, 3], [590, 2], [592, 1], [735, 2], [738, 3])
const quick = curve([10, 0], [70, 1], [72, 3], [590, 2], [592, 1], [630, 2], [632, 3])

const line = (
  id: number,
  at: number,
  say: string,
  about: EventLogLine["about"],
  tone: EventLogLine["tone"] = "normal",
): EventLogLine => ({
  id,
  at: seconds(at),
  event: 0,
  say,
  about,
  subject: "nodes/node-2",
  tone,
  interesting: true,
})
const lines = [
  line(20, 122, "terminal/line", { line: "kubectl apply -f -" }, "learner"),
  line(21, 126, "pod/ready", { name: "web-5d7f8c9b4f-x2k4q" }),
  line(22, 203, "terminal/line", { line: "kubectl scale deployment/web --replicas=5" }, "learner"),
  line(23, 300, "host/hang", { host: "node-3" }, "learner"),
  line(24, 340, "node/unknown", { name: "node-3" }, "warning"),
  line(25, 372, "host/resume", { host: "node-3" }, "learner"),
  line(26, 376, "node/ready", { name: "node-3" }),
  line(27, 470, "pod/failed", { name: "shop-7bcd9dd5f4-tt6xs", reason: "Error", message: "" }, "warning"),
]

const historyWith = (failed: number, until: number): Compared["histories"][number] => ({
  from: 500,
  until,
  lanes: [],
  actions: [],
  traffic: [
    {
      name: "web",
      succeeded: 4_588,
      failed,
      errors: { timeout: failed },
      counts: [
        { from: 500, until: 545, succeeded: 3_000, failed: 0 },
        { from: 545, until: 590, succeeded: 1_588, failed },
      ],
    },
  ],
})

export class MockTime {
  changed = false
  readonly #baseFrame: Frame
  readonly #lines: readonly EventLogLine[]
  #branches: BranchView[]
  #branch = 2
  #now: Micros
  #resendLines = true

  constructor(baseFrame: Frame) {
    this.#baseFrame = baseFrame
    this.#now = baseFrame.now
    this.#lines = [...baseFrame.lines, ...lines]
      .sort((a, b) => a.at - b.at)
      .map((each, id) => ({ ...each, id: id + 1 }))
    this.#branches = [
      { id: 1, name: "main", parent: undefined, forkedAt: micros(0), end: seconds(748), inputs: 6 },
      { id: 2, name: "before crash node-2", parent: 1, forkedAt: seconds(538), end: baseFrame.now, inputs: 8 },
    ]
  }

  /** Handles a request and returns its direct answer, if any. Other effects show in a later frame. */
  handle(request: WorkerRequest): WorkerResponse | undefined {
    switch (request.type) {
      case "seek":
        this.#resendLines ||= request.branch !== undefined && request.branch !== this.#branch
        this.#branch = request.branch ?? this.#branch
        this.#now = request.at
        break
      case "fork":
        this.#fork(request.name)
        break
      case "branch/name":
        this.#branches = this.#branches.map((each) =>
          each.id === request.branch ? { ...each, name: request.name } : each,
        )
        break
      case "branch/delete":
        this.#branches = this.#branches.filter(({ id }) => id !== request.branch)
        break
      case "act":
        this.#act(request.action)
        break
      case "compare":
        return this.#compare(request.id, request.branch)
      default:
        return undefined
    }
    this.changed = true
    return undefined
  }

  frame(): Frame {
    const timeline: TimelineView = {
      branches: this.#branches,
      activity: { widthMicros: bucketWidth, counts: activity },
      ready: quick,
      dropped: { until: seconds(48), lines: 312 },
    }
    const linesToSend = this.#resendLines ? this.#lines.filter(({ at }) => at <= this.#end) : this.#newLines
    const frame = {
      ...this.#baseFrame,
      now: this.#now,
      branch: this.#branch,
      end: this.#end,
      resetLines: this.#resendLines,
      timeline,
      lines: linesToSend,
    }
    this.#resendLines = this.changed = false
    this.#newLines = []
    return frame
  }

  get #end(): Micros {
    return this.#branches.find(({ id }) => id === this.#branch)?.end ?? this.#now
  }

  #newLines: EventLogLine[] = []

  /** An action in the past creates a branch. */
  #act(action: Extract<WorkerRequest, { type: "act" }>["action"]): void {
    if (this.#now < this.#end) this.#fork()
    this.#now = micros(this.#now + 1)
    this.#extend()
    this.#newLines = [
      {
        ...line(1000 + this.#now, 0, action.type, "host" in action ? { host: action.host } : {}, "learner"),
        at: this.#now,
      },
    ]
  }

  #extend(): void {
    this.#branches = this.#branches.map((each) => (each.id === this.#branch ? { ...each, end: this.#now } : each))
  }

  #fork(name?: string): void {
    const id = Math.max(...this.#branches.map((each) => each.id)) + 1
    this.#branches = [
      ...this.#branches,
      { id, name: name ?? `branch ${id}`, parent: this.#branch, forkedAt: this.#now, end: this.#now, inputs: 4 },
    ]
    this.#branch = id
    this.#resendLines = true
  }

  #compare(id: number, branch: number): Compared {
    const fields = [
      { path: "spec.template.spec.tolerations[0].tolerationSeconds", first: "30", second: "300" },
      { path: "metadata.resourceVersion", first: "1204", second: "1150" },
    ]
    const pod = (name: string, only: "first" | "second"): Compared["differences"][number] => ({
      key: `pods/default/${name}`,
      kind: "Pod",
      only,
      fields: [],
    })
    return {
      type: "compared",
      id,
      branches: [this.#branch, branch],
      at: this.#now,
      forkedAt: seconds(538),
      more: 0,
      histories: [historyWith(412, this.#now / 1e6), historyWith(96, this.#now / 1e6)],
      ready: [quick, slow],
      differences: [
        { key: "deployments/default/web", kind: "Deployment", fields },
        {
          key: "nodes/node-2",
          kind: "Node",
          fields: [
            { path: "status.conditions[3].status", first: "Unknown", second: "True" },
            { path: "spec.taints", first: "node.kubernetes.io/unreachable:NoExecute" },
          ],
        },
        pod("web-5d7f8c9b4f-c4ghn", "first"),
        pod("web-5d7f8c9b4f-9pl2d", "second"),
      ],
    }
  }
}
