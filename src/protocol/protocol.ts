import type { JsonObject } from "../base/json.ts"
import type { Micros } from "../base/time.ts"
import type { TerminalOutput } from "../shell/terminal.ts"
import type { Question } from "../why/contract.ts"
import type { Said } from "../why/said.ts"
import type { LessonAnswer, LessonOrder } from "./lesson.ts"
import type { Evaluated, PlayOrder, PlayView, Reached } from "./scenario.ts"
import type { ExamView, ResultAnswer } from "./grading.ts"
import type { Refused } from "./refusal.ts"
import type { SurveyAnswer, SurveyOrder } from "./survey.ts"
import type { TrafficInput, TrafficView } from "./traffic.ts"
import type { Compared, Explained, Opened, Run, SavedAnswer, Shared, Source, TimelineView } from "./time.ts"
import type { DiagramData, DiagramRequest, Look } from "./diagram.ts"

export type { Look } from "./diagram.ts"
export type { TerminalOutput } from "../shell/terminal.ts"

/**
 * What the page and the engine say to each other. The page asks, the engine answers: one `frame` request per animation
 * frame and one answer in flight; everything else the page says is an order that shows its effect in a later frame.
 */
export type Order =
  /** Opens a new world. `start`: where it is run at once, if not to its first minute; `workers`: how many share it, where that is not left to the engine; no history shows it. */
  | {
      readonly type: "boot"
      readonly seed: number
      readonly topology: JsonObject
      readonly start?: Run
      readonly workers?: number
    }
  /** Opens a world that was saved or sent, at the moment at which it was left: by running it again. What can't be read is refused, and the world that is open stays. */
  | { readonly type: "open"; readonly from: Source }
  | { readonly type: "pace"; readonly playing: boolean; readonly speed: number }
  | { readonly type: "step" }
  /** Shows another moment of this branch, or of another one, and stops there. Only the last of several that wait is obeyed. With `beyond` it may lie after the branch's end. */
  | { readonly type: "seek"; readonly at: Micros; readonly branch?: number; readonly beyond?: true }
  /** Begins a branch at this moment, in which what came after has not happened. A learner's change of the past does it too. */
  | { readonly type: "fork"; readonly name?: string }
  | { readonly type: "branch/name"; readonly branch: number; readonly name: string }
  /** Forgets a branch that is not the one that is shown. */
  | { readonly type: "branch/delete"; readonly branch: number }
  /** Asks for all that opening this world again takes; answered by {@link SavedAnswer}, also when another world has taken its place meanwhile. */
  | { readonly type: "save"; readonly id: number }
  /** Asks for the result file of the exam. */
  | { readonly type: "result"; readonly id: number }
  /** Asks for a link to this moment, with what the page shows of it. */
  | { readonly type: "share"; readonly view: JsonObject }
  | { readonly type: "why"; readonly id: number; readonly question: Question }
  /** Puts the branch that is shown beside another one, at the present moment. */
  | { readonly type: "compare"; readonly id: number; readonly branch: number }
  /** Runs at full speed until something interesting has happened, or through quiet time until something is about to. */
  | { readonly type: "skip"; readonly to: "interesting" | "busy" }
  /** `follow`: what comes of it is shown hop by hop. */
  | { readonly type: "act"; readonly action: Action; readonly follow?: boolean }
  /** Turns following on for what the learner did last, or off. */
  | { readonly type: "follow"; readonly on: boolean }
  | SurveyOrder
  | TerminalOrder
  | PlayOrder
  | LessonOrder
  /** What the word before the cursor may become, in that shell: answered from what is there, no part of history. */
  | {
      readonly type: "complete"
      readonly id: number
      readonly shell: string
      readonly host?: string
      readonly line: string
      readonly cursor: number
    }
  /** YAML of the editor, to be judged without touching the world. `files`: texts by the names under which a scenario may ask for them. */
  | {
      readonly type: "check"
      readonly id: number
      readonly text: string
      readonly files?: Readonly<Record<string, string>>
    }
  /** A line of kubectl that only reads, answered from the store as it is: no part of history. */
  | { readonly type: "peek"; readonly id: number; readonly line: string }
  /** Asks for the recording of everything so far, with the hash of the history that it leads to. */
  | { readonly type: "record" }
  | { readonly type: "frame"; readonly watch: readonly string[]; readonly diagram?: DiagramRequest | undefined }

/** What is done at a terminal: inputs of the recording. `run` names a line in what comes back. */
export type TerminalOrder =
  /**
   * A line, run on the laptop, or at the console of the machine that `host` names; in the shell of that name with its variables, folder and
   * aliases, or in one of its own. `stdin`: all that it reads; without it what is typed.
   */
  | {
      readonly type: "run"
      readonly run: string
      readonly line: string
      readonly stdin?: string
      readonly shell?: string
      readonly host?: string
      readonly follow: boolean
    }
  /** A text for the standard input of a line that runs, with the end of its line. */
  | { readonly type: "type"; readonly run: string; readonly text: string }
  /** Ctrl-C, and Ctrl-D. */
  | { readonly type: "interrupt" | "eof"; readonly run: string }
  /** The editor that a line had opened was closed: its text, or null where nothing was saved. */
  | { readonly type: "edited"; readonly run: string; readonly text: string | null }
  /** The text of the URL that a line asked for, or null. */
  | { readonly type: "downloaded"; readonly run: string; readonly text: string | null }

/** What a learner does to the machinery. */
export type Action = MachineAction | TopologyAction | TrafficInput

/** Which machines there are. A zone is there as long as a machine is in it; a new one is the first that is free, and has a node. */
export type TopologyAction =
  | { readonly type: "topology/add-node" | "topology/remove-zone"; readonly zone: string }
  | { readonly type: "topology/add-zone" }
  | { readonly type: "topology/remove-node"; readonly node: string }

/** Words as in `sim/`: crash and restart are for hosts, kill, stop and start for processes. */
export type MachineAction =
  | {
      readonly type: "host/crash" | "host/hang" | "host/resume" | "host/restart" | "host/reimage"
      readonly host: string
    }
  | {
      readonly type: "process/kill" | "process/stop" | "process/start" | "process/hang" | "process/resume"
      readonly host: string
      readonly process: string
    }
  | { readonly type: "link/partition" | "link/heal"; readonly host: string }

/** What the engine tells once, when the world has booted: facts that the page would otherwise have to know. */
export interface Booted {
  readonly type: "booted"
  readonly seed: number
  readonly epochMicros: number
  /** The engine's build. */
  readonly engine: string
  /** Where a world that was saved or sent was left: it is run up to there, and then `opened` follows. */
  readonly until?: Micros
  readonly kinds: readonly KindFacts[]
}

export interface KindFacts {
  readonly kind: string
  readonly group: string
  readonly version: string
  readonly plural: string
  readonly namespaced: boolean
  readonly shortNames: readonly string[]
  /** Whether `kubectl scale` and `kubectl rollout restart` know it. */
  readonly scalable: boolean
  readonly restartable: boolean
  /** Whether anything in the cluster acts on it yet. */
  readonly simulated: boolean
  /** The key of one sentence in the page's catalogue: what is this? */
  readonly what: string
}

/** One answer: what changed since the last one. What would be too much for a frame comes with the next. */
export interface Frame {
  readonly type: "frame"
  readonly now: Micros
  readonly playing: boolean
  /** The engine runs ahead to where a skip leads. */
  readonly skipping: boolean
  /** Model seconds per wall second that were really reached lately. */
  readonly reached: number
  readonly eventsHandled: number
  /** Those that changed; all of them in a world's first frames. */
  readonly hosts: readonly HostView[]
  readonly nodes: readonly NodeView[]
  readonly pods: readonly PodView[]
  readonly resources: readonly ResourceView[]
  /**
   * What is watched by name, when it changed: objects ("nodes/node-1", "leases/kube-node-lease/node-1", "pods/ns/name"), and what
   * a container wrote ("logs/ns/pod/container"), as `{ lines }`.
   */
  readonly objects: readonly ObjectView[]
  /** The parts of the requested diagram that changed. */
  readonly diagram?: DiagramData
  readonly otherBranch?: OtherBranchView
  /** The laptop's files that changed. */
  readonly files?: readonly FileChange[]
  readonly hops: readonly Hop[]
  readonly lines: readonly Line[]
  /** What changed of the traffic that users send. */
  readonly traffic: TrafficView | undefined
  /** The play that goes on, when it changed; null where there is none any more. */
  readonly play: PlayView | null | undefined
  /** Set in every frame of an exam. */
  readonly exam?: ExamView
  /** Keys of what is gone: "nodes/node-1", "pods/default/web-5d7f-x2k", and "hosts/node-1" for a machine. */
  readonly gone: readonly string[]
  /** The branch that is shown, and how far it has got: where `now` is before that, this is history. */
  readonly branch: number
  readonly end: Micros
  /** Lines and marks told so far are another branch's: forget them before taking these. */
  readonly retold: boolean
  /** When it changed, a few times a second at most. */
  readonly timeline: TimelineView | undefined
  /** Whether time goes by the hops of what the learner did last; the model seconds per wall second of that just now; and when its next event happens: no clock may be ahead of it. */
  readonly following: { readonly on: boolean; readonly factor: number; readonly until: Micros }
}

/** A file's new text, which is undefined if the file no longer exists. */
export interface FileChange {
  readonly path: string
  readonly text: string | undefined
}

/** A second branch at the time of the frame, for the side-by-side diagram. */
export interface OtherBranchView extends Pick<Frame, "branch" | "now" | "hosts" | "nodes" | "traffic"> {
  readonly diagram: DiagramData
}

/** A machine, as its owner sees it; not what the cluster believes. */
export interface HostView {
  readonly name: string
  readonly role:
    | "control-plane"
    | "etcd"
    | "worker"
    | "laptop"
    | "registry"
    | "load-balancer"
    | "users"
    | "cloud"
    | "internet"
  readonly zone: string
  readonly address: string
  readonly condition: "up" | "down" | "hung"
  /** Whether a partition cuts it off. */
  readonly cut: boolean
  /** Whether a shell can be opened on it. */
  readonly console?: true
  /** Whether it can be re-imaged. */
  readonly hasImage?: true
  /** It was re-imaged, and kubeadm join has not configured its kubelet yet. */
  readonly joining?: true
  readonly processes: readonly ProcessView[]
  /** Only of the cloud's host. */
  readonly loadBalancers?: readonly LoadBalancerView[]
  readonly volumes?: readonly CloudVolumeView[]
}

export interface CloudVolumeView {
  readonly id: string
  readonly size: string
  /** Both are empty for a file share. */
  readonly zone: string
  readonly attachedTo: string
}

export interface LoadBalancerView {
  /** "namespace/name" */
  readonly service: string
  readonly address: string
  /** "80 → 30080" */
  readonly ports: string
  readonly healthCheckPort: number
  readonly targets: number
  /** The nodes that fail the health check. */
  readonly unhealthy: readonly string[]
}

export interface ProcessView {
  readonly name: string
  readonly condition: "starting" | "running" | "hung" | "ended" | "stopped"
  /** Whether it leads: by its component's Lease, or as a member of the store; left out where it elects nobody. */
  readonly leads?: boolean
  /** It is a member of the store and knows of nobody who leads: it takes no writes. */
  readonly leaderless?: true
  /** From its log: why it has exited, or why it cannot use the API server or etcd. */
  readonly error?: string
  /** A stopped static Pod that cannot be started from the page: the path at which its manifest is missing. */
  readonly missingManifest?: string
  /** An API server: the address of the etcd member that it is connected to. */
  readonly etcdAddress?: string
  /** The Lease by which it elects, as it is watched ("leases/kube-system/kube-scheduler"); left out where there is none. */
  readonly lease?: string
  /** It is the process of a container: its kubelet starts it again, and nobody can keep it stopped here. */
  readonly contained?: true
}

/** A Node object and its Lease, as the cluster believes it to be. */
export interface NodeView {
  readonly name: string
  /** The host that runs its kubelet. */
  readonly host: string
  readonly zone: string
  readonly status: "ready" | "notReady" | "unknown"
  readonly unschedulable: boolean
  /** The kubelet's version, if its minor release is older than the simulated one. */
  readonly olderKubelet?: string
  readonly taints: readonly { readonly key: string; readonly effect: string }[]
  /** When its kubelet was last heard of, by its Lease or by a status, and how long that is good for; when the Lease was renewed. Model time. */
  readonly heardAt: Micros | undefined
  readonly renewedAt: Micros | undefined
  readonly graceMicros: Micros
  readonly conditions: readonly ConditionView[]
}

export interface PodView {
  /** "pods/default/web-5d7f-x2k" */
  readonly key: string
  readonly uid: string
  readonly namespace: string
  readonly name: string
  /** "" while it has none. */
  readonly node: string
  readonly look: Look
  /** The word under STATUS that `kubectl get pods` prints, and those under READY and RESTARTS. */
  readonly status: string
  readonly ready: string
  readonly restarts: number
  readonly ip: string
  readonly createdAt: Micros
  /** The uid of its controller, or "": a mirror Pod is kept by its Node, which controls nothing. */
  readonly owner: string
  readonly mirror: boolean
  /** Whether one of its images only stands in for what it is called. */
  readonly standIn: boolean
  /** Of its first container. */
  readonly image: string
  readonly labels: Readonly<Record<string, string>>
}

/** An object of any other kind but Node, Lease and Event, which have views of their own or lines. */
export interface ResourceView {
  /** "deployments/default/web": plural, namespace where there is one, name. */
  readonly key: string
  readonly kind: string
  readonly apiVersion: string
  readonly namespace: string
  readonly name: string
  readonly uid: string
  /** The uid of its controller, or "". */
  readonly owner: string
  readonly look: Look | "none"
  /** What `kubectl get` says of it first: "3/3 ready", "10.96.12.7:80/TCP". */
  readonly summary: string
  readonly createdAt: Micros
  readonly deleting: boolean
  /** Whether anything in the cluster acts on its kind yet. */
  readonly simulated: boolean
  /** How many Pods it asks for, where that can be scaled. */
  readonly replicas?: number
  /** Which version of its template a Deployment or DaemonSet is at, by its annotation. */
  readonly revision?: number
  /** Where a Service leads, by its EndpointSlices. */
  readonly endpoints?: readonly EndpointView[]
  /** Addresses where a Service leads to that are no Pod's: the API servers behind "kubernetes". */
  readonly podless?: readonly string[]
}

export interface EndpointView {
  /** The Pod's key. */
  readonly pod: string
  readonly ready: boolean
  readonly terminating: boolean
}

export interface ConditionView {
  readonly type: string
  readonly status: string
  readonly reason: string
  readonly message: string
  readonly since: string
}

export interface ObjectView {
  readonly key: string
  /** Undefined where there is no such object (any more). */
  readonly object: JsonObject | undefined
}

/** A message between two hosts: drawn as a packet whose place is a function of model time. */
export interface Hop {
  readonly id: number
  readonly from: string
  readonly to: string
  /** The processes at both ends; empty where the message goes to whatever listens there. */
  readonly fromProcess: string
  readonly toProcess: string
  readonly sentAt: Micros
  readonly arrivesAt: Micros
  /** What it carries: "request", "response", "watch", "ping", "connection", "datagram"; and of users: "visit", "answer", "failure". */
  readonly kind: string
  /** In words of the API where it has some: "PUT leases/node-1", "200". */
  readonly label: string
  readonly followed: boolean
  readonly lost: boolean
  /** A Lease that is renewed, or the answer to that. */
  readonly heartbeat?: true
}

/** Something worth telling, numbered and dated. */
export interface Line extends Said {
  readonly id: number
  readonly at: Micros
  /** The event whose handling brought it about: "why?" begins there. 0 where nothing did. */
  readonly event: number
  /** Of the store, where it tells of a write. */
  readonly revision?: number
}

export interface Output {
  readonly type: "output"
  readonly outputs: readonly TerminalOutput[]
}

/** What a text would meet if it were applied. */
export interface Checked {
  readonly type: "checked"
  readonly id: number
  /** Where the text is no YAML, from line and column 1; then there are no documents. */
  readonly syntax?: { readonly line: number; readonly column: number; readonly message: string }
  readonly documents: readonly CheckedDocument[]
}

export interface CheckedDocument {
  readonly index: number
  /** The line on which it begins, from 1. */
  readonly line: number
  readonly kind: string
  readonly name: string
  readonly problems: readonly CheckedProblem[]
}

export interface CheckedProblem {
  /** "spec.template.spec.containers[0].image"; "" for the whole document. */
  readonly path: string
  /** Where in the text it is, where no path can say it. */
  readonly at?: { readonly line: number; readonly column: number }
  readonly message: string
  /** `info` is about what is not simulated. */
  readonly severity: "error" | "warning" | "info"
}

export interface Peeked {
  readonly type: "peeked"
  readonly id: number
  readonly text: string
  readonly exit: number
}

/** What stands from `from` to the cursor may become one of these. */
export interface Completed {
  readonly type: "completed"
  readonly id: number
  readonly from: number
  readonly candidates: readonly Candidate[]
}

export interface Candidate {
  readonly text: string
  /** What it is, in a few words. */
  readonly what?: string
}

/** The world has stopped: a failed assertion of ours. The recording leads back to it. */
export interface Failed {
  readonly type: "failed"
  readonly message: string
  readonly seed: number
  readonly eventsHandled: number
  readonly recording: JsonObject
  /** The moment that the recording leads to. */
  readonly now: Micros
}

/** What a file or link can hold: enough to derive the whole history again, and its hash to compare. */
export interface Recorded {
  readonly type: "recorded"
  readonly recording: JsonObject
  readonly now: Micros
  readonly hash: string
}

/** The engine stood still, and another one has taken its place: it has no world, and knows nothing of what was asked before. */
export interface Replaced {
  readonly type: "replaced"
}

/** A fast-forward has ended, so a frame is worth asking for at once. */
export interface Arrived {
  readonly type: "arrived"
}

export type Answer =
  | Booted
  | Opened
  | Frame
  | Output
  | Checked
  | Peeked
  | Completed
  | Explained
  | Compared
  | SurveyAnswer
  | Failed
  | Replaced
  | Arrived
  | Refused
  | Recorded
  | SavedAnswer
  | ResultAnswer
  | Shared
  | Reached
  | Evaluated
  | LessonAnswer

/** The page's side of the engine. */
export interface EngineHandle {
  order(order: Exclude<Order, { type: "frame" }>): void
  /** Asks for the next frame; at most one is in flight, and a call while one is does nothing. */
  ask(watch: readonly string[], diagram?: DiagramRequest): void
  listen(listener: (answer: Answer) => void): () => void
  close(): void
}
