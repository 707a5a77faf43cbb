import type { Correction } from "../../teaching/coach/contract.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { HaproxyView } from "../../kubernetes/haproxy/observe.ts"
import type { Micros } from "../../core/base/time.ts"
import type { TerminalOutput as MachineOutput } from "../../machine/shell/terminal.ts"
import type { Question } from "../../teaching/why/contract.ts"
import type { Message } from "../../teaching/why/message.ts"
import type { BrowserInput, BrowserTab, WebAddress } from "./browser.ts"
import type { CallNote } from "./call-note.ts"
import type { ChangesListed, ChangesRequest, IncidentStory, SuspectsListed } from "./changes.ts"
import type { Coached, CoachRequest } from "./coach.ts"
import type { LectureRequest, Moment, Replayed } from "./lecture.ts"
import type { LessonResponse, LessonRequest } from "./lesson.ts"
import type {
  Diagnosed,
  Evaluated,
  PanelsRead,
  ScenarioRequest,
  ScenarioRunView,
  ScenarioStart,
  Reached,
} from "./scenario.ts"
import type { ExamView, ResultResponse } from "./grading.ts"
import type { SnapshotBytes, SnapshotWritten } from "./snapshot.ts"
import type { PathFound, PathQuery } from "./path.ts"
import type { RequestsListed, RequestsQuery, RequestsStatus } from "./request-path.ts"
import type { ObjectEditRequest, ObjectEditResponse } from "./object-edit.ts"
import type { Refused } from "./refusal.ts"
import type { TrafficInput, TrafficView } from "./traffic.ts"
import type {
  OpeningId,
  Compared,
  Explained,
  Opened,
  FastForward,
  SaveResponse,
  SavedBranch,
  Source,
  TimelineView,
} from "./time.ts"
import type { Masked, MaskRequest, Shared, ShareRequest } from "./sharing.ts"
import type { DiagramData, DiagramRequest, Look } from "./diagram.ts"
import type { Journey } from "./visits.ts"
import type { KnowledgeRequest, Seen } from "./knowledge.ts"
import type { DirectionRequest, FastForwardHeld, FastForwardRisk, RunPolicy } from "./policy.ts"
import type { ExperimentRequest, ExperimentResponse } from "./experiment.ts"
import type { WhatIfListed, WhatIfRequest, WhatIfStarted } from "./what-if.ts"

export type { Look } from "./diagram.ts"
export type { EditorChoice } from "../../machine/shell/terminal.ts"

/** `copiedAt` is set if the command runs in a copy of the cluster as it was then, and is not recorded. */
export type TerminalOutput = (MachineOutput | LateInput) & { readonly copiedAt?: Micros }

/** Text that the page sent to a command before it learned that the command had ended. It belongs to the shell. */
interface LateInput {
  readonly type: "terminal/late"
  readonly run: string
  readonly text: string
}

/**
 * A request from the page to the engine. The page polls with `frame` requests, at most one per animation frame and one
 * in flight. Other requests show their effect in a later frame.
 */
export type WorkerRequest =
  /**
   * Opens a new simulated cluster (a world). `start` is the time to fast-forward to, by default one minute. `workers`
   * overrides the number of workers, which does not affect the history.
   */
  | {
      readonly type: "boot"
      readonly id: OpeningId
      readonly seed: number
      readonly topology: JsonObject
      readonly start?: FastForward
      readonly workers?: number
      /** The world replays this cluster's inputs before it answers. */
      readonly prepared?: PreparedCluster | undefined
      /** The world runs its first minute and starts this scenario, or restores its opening, before it answers. */
      readonly scenario?: ScenarioStart | undefined
      /** If the world has to simulate the scenario's past, it then sends a snapshot under this key. */
      readonly openingSnapshotKey?: string | undefined
      readonly snapshot?: SnapshotBytes | undefined
    }
  | PreloadRequest
  /**
   * Opens a saved or shared world by replaying it to the time it was saved. Unreadable data is refused, and the open
   * world stays. As with `boot`, the replay starts from `snapshot` if that lies on its way.
   */
  | {
      readonly type: "open"
      readonly id: OpeningId
      readonly from: Source
      readonly snapshot?: SnapshotBytes | undefined
    }
  /** Asks whether `open` could read this source. It needs no world, and disturbs none. */
  | { readonly type: "source/check"; readonly id: number; readonly from: Source }
  | {
      readonly type: "pace"
      readonly playing: boolean
      readonly speed: number
      /** What the user has confirmed that this fast-forward may do. */
      readonly confirmed?: FastForwardRisk
      /** The speed until a scenario's setup has ended. The engine then slows down, even if the page is not listening. */
      readonly setupSpeed?: number
    }
  | { readonly type: "step" }
  /**
   * Moves to another time on this or another branch, and pauses. Of several seeks that are queued in a row, only the
   * last runs. `beyond` allows a time after the branch's end.
   */
  | { readonly type: "seek"; readonly at: Micros; readonly branch?: number; readonly beyond?: true }
  /** Starts a branch at the current time, without the later inputs. An action in the past also does this. */
  | { readonly type: "fork"; readonly name?: string }
  | { readonly type: "branch/name"; readonly branch: number; readonly name: string }
  /** Deletes a branch other than the current one. */
  | { readonly type: "branch/delete"; readonly branch: number }
  /**
   * Requests the data needed to reopen this world. Answered by {@link SaveResponse}, even if the world has been
   * replaced in the meantime. With `snapshotKey`, a {@link SnapshotWritten} may follow.
   */
  | { readonly type: "save"; readonly id: number; readonly snapshotKey?: string | undefined }
  /** Asks for the result file of the exam. */
  | { readonly type: "result"; readonly id: number }
  | ShareRequest
  | MaskRequest
  | { readonly type: "why"; readonly id: number; readonly question: Question }
  /** Compares the current branch with another at the current time. */
  | { readonly type: "compare"; readonly id: number; readonly branch: number }
  /** Runs at full speed until an interesting event, or until the end of an idle period. */
  | { readonly type: "skip"; readonly to: "interesting" | "busy" }
  /** Performs an action. With `follow`, its effects are shown in slow motion, message by message. */
  | { readonly type: "act"; readonly action: Action; readonly follow?: boolean; readonly isByLesson?: true }
  /** Starts or stops following the effects of the learner's last action. */
  | { readonly type: "follow"; readonly on: boolean }
  | CoachRequest
  | KnowledgeRequest
  | DirectionRequest
  | LectureRequest
  | RequestsQuery
  | PathQuery
  | TerminalRequest
  /**
   * Interrupts a command that an earlier page left running, so that its shell can continue. The answer is always a
   * `terminal/end` output. In the past, the command runs on until an `interrupt`, because an input would start a branch.
   */
  | { readonly type: "hangup"; readonly run: string }
  /** Asks for the further output of a command that a seek has ended for the page. If there is none, it ends at once. */
  | { readonly type: "resume"; readonly run: string }
  | ScenarioRequest
  | LessonRequest
  | ExperimentRequest
  | WhatIfRequest
  | ChangesRequest
  /** Completes the word before the cursor in a shell. It reads the current state and is not recorded. */
  | {
      readonly type: "complete"
      readonly id: number
      readonly shell: string
      readonly host?: string
      /** For a shell that ssh has opened on `host`: what its prompt shows. */
      readonly remote?: { readonly home: string; readonly directory: string }
      readonly line: string
      readonly cursor: number
    }
  /**
   * Validates the editor's YAML without changing the world. `files` has the files that a scenario may refer to, by
   * name.
   */
  | {
      readonly type: "check"
      readonly id: number
      readonly text: string
      readonly files?: Readonly<Record<string, string>>
    }
  | ObjectEditRequest
  /** Runs a read-only kubectl command directly against etcd's contents. It is not recorded. */
  | { readonly type: "peek"; readonly id: number; readonly line: string }
  /** Requests the recording so far, with the hash of its history. */
  | { readonly type: "record" }
  | { readonly type: "frame"; readonly watch: readonly string[]; readonly diagram?: DiagramRequest | undefined }

/** Terminal actions, which are recorded as inputs unless they only read the past. `run` identifies a command line in the output. */
export type TerminalRequest =
  /**
   * Runs a command line on the user's simulated laptop, or on the console of `host`. `shell` names a shell that keeps
   * its variables, directory and aliases; without it a fresh one is used. `stdin` is the complete standard input;
   * without it the command reads what is typed.
   */
  | {
      readonly type: "run"
      readonly run: string
      readonly line: string
      readonly stdin?: string
      readonly shell?: string
      readonly host?: string
      readonly follow: boolean
      /** Whether "Do this step for me" runs it, and not the learner. */
      readonly isByLesson?: true
    }
  /** Standard input for a running command, including the newline. */
  | { readonly type: "type"; readonly run: string; readonly text: string }
  /** "interrupt" is Ctrl-C, and "eof" is Ctrl-D. */
  | { readonly type: "interrupt" | "eof"; readonly run: string }
  /** The editor that a command opened was closed. `text` is null if nothing was saved. */
  | { readonly type: "edited"; readonly run: string; readonly text: string | null; readonly staysOpen?: true }
  /** The content of the URL that a command requested, or null. */
  | { readonly type: "downloaded"; readonly run: string; readonly text: string | null }

/** A learner's action on machines, topology or traffic, or in the browser. */
export type Action = MachineAction | TopologyAction | TrafficInput | BrowserInput

/**
 * Adds or removes machines. A zone exists while it has a machine. A new zone takes the first free name and starts with
 * one node.
 */
export type TopologyAction =
  | { readonly type: "topology/add-node" | "topology/remove-zone"; readonly zone: string }
  | { readonly type: "topology/add-zone" }
  | { readonly type: "topology/remove-node"; readonly node: string }

/**
 * An action on a machine (a host), on one of its processes, or on its network link. A host crashes and restarts; a
 * process is killed, stopped and started.
 */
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

/** Sent once after the world has booted, with facts that the page would otherwise have to hard-code. */
export interface Booted {
  readonly type: "booted"
  readonly id: OpeningId
  readonly seed: number
  readonly epochMicros: number
  /** The engine's build. */
  readonly engine: string
  /** For a saved or shared world, the time it was saved. It is replayed until then, and `opened` follows. */
  readonly until?: Micros
  /** The time of the snapshot that it starts from, if any. */
  readonly restoredAt?: Micros
  /** Set if it has the seed and the topology of a first visit. */
  readonly isDefault?: true
  /** Set if its nodes run in several workers, so that it cannot be copied. */
  readonly isSplit?: true
  /** The moments that were saved with it, if any. */
  readonly moments?: readonly Moment[]
  /** What its recorded inputs start, if anything. */
  readonly runs?: "lesson" | "scenario" | "experiment" | "exam" | undefined
  readonly kinds: readonly KindFacts[]
}

/** Announces a likely `boot`, so that the engine can simulate the scenario's past beforehand. It has no response. */
export interface PreloadRequest {
  readonly type: "preload"
  readonly seed: number
  readonly topology: JsonObject
  readonly scenario: ScenarioStart
}

/** A cluster that was simulated at build time: its inputs, and what the engine sent at their end. */
export interface PreparedCluster {
  readonly branch: SavedBranch
  readonly booted: Booted
  readonly frame: Frame
  /** The site's file with a snapshot of that moment, if it has one. */
  readonly snapshotPath?: string
}

export interface KindFacts {
  readonly kind: string
  readonly group: string
  readonly version: string
  readonly plural: string
  readonly namespaced: boolean
  readonly shortNames: readonly string[]
  /**
   * `scalable` says whether `kubectl scale` supports the kind, and `restartable` whether `kubectl rollout restart`
   * does.
   */
  readonly scalable: boolean
  readonly restartable: boolean
  /** Whether any simulated component acts on the kind. */
  readonly simulated: boolean
  /** The message key of a one-sentence description of the kind. */
  readonly what: string
}

/** The changes since the previous frame. Whatever exceeds a frame's limits is sent in the next one. */
export interface Frame {
  readonly type: "frame"
  readonly now: Micros
  readonly playing: boolean
  /** Whether the engine is fast-forwarding. */
  readonly skipping: boolean
  /** Set if only time and heartbeats will differ in later frames, until the engine sends `changed`. */
  readonly isIdle?: true
  /** The speed recently achieved, in simulated seconds per wall second. */
  readonly actualSpeed: number
  readonly eventsHandled: number
  /** The machines and objects that changed. A world's first frames carry all of them. */
  readonly hosts: readonly HostView[]
  readonly nodes: readonly NodeView[]
  readonly pods: readonly PodView[]
  readonly resources: readonly ResourceView[]
  /**
   * Watched items that changed: objects ("nodes/node-1", "leases/kube-node-lease/node-1", "pods/ns/name"), and
   * container logs ("logs/ns/pod/container") as `{ lines }`.
   */
  readonly objects: readonly ObjectView[]
  /** The parts of the requested diagram that changed. */
  readonly diagram?: DiagramData
  readonly otherBranch?: OtherBranchView
  /** The requests that the diagram draws, if any have begun or ended. */
  readonly journeys?: readonly Journey[]
  /** The laptop's files that changed. */
  readonly files?: readonly FileChange[]
  readonly hops: readonly Hop[]
  readonly lines: readonly EventLogLine[]
  /** What the laptop's browser shows, if it has changed. */
  readonly browser?: BrowserTab
  /** Changes in the simulated user traffic. */
  readonly traffic: TrafficView | undefined
  /** Set if it has changed; null if there no longer is one. */
  readonly callNote?: CallNote | null
  /** The scenario run, if it changed; null if there no longer is one. */
  readonly scenarioRun: ScenarioRunView | null | undefined
  /** Set if it has changed. A served cluster has none. */
  readonly policy?: RunPolicy
  /** Absent for a served cluster, which records no history. */
  readonly requests?: RequestsStatus
  /** Set in every frame of an exam. */
  readonly exam?: ExamView
  /** Keys of deleted items: "nodes/node-1", "pods/default/web-5d7f-x2k", or "hosts/node-1" for a machine. */
  readonly gone: readonly string[]
  /** The current branch and how far it has run. If `now` is before `end`, the page shows the past. */
  readonly branch: number
  readonly end: Micros
  /**
   * Whether the event log sent so far belongs to another branch or is being resent. If so, the page clears it and its
   * timeline markers before adding `lines`.
   */
  readonly resetLines: boolean
  /** Set when the timeline changed, at most a few times a second. */
  readonly timeline: TimelineView | undefined
  /**
   * Slow motion that follows the last action hop by hop. `factor` is its speed in simulated seconds per wall second.
   * `until` is the time of its next event, which the page's clock must not pass.
   */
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

/** A machine's real state, which may differ from what the cluster reports. */
export type HostView = {
  readonly name: string
  readonly role:
    | "control-plane"
    | "etcd"
    | "worker"
    | "laptop"
    | "base"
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
  /** Set if the level of knowledge hides its real state. `condition`, `cut` and `processes` then mean nothing. */
  readonly unobserved?: true
  /** Whether a shell can be opened on it. */
  readonly console?: true
  /** Whether it can be re-imaged. */
  readonly hasImage?: true
  /** Set if the machine was re-imaged and `kubeadm join` has not configured its kubelet yet. */
  readonly joining?: true
  readonly processes: readonly ProcessView[]
  /** Set only on the cloud provider's host. */
  readonly loadBalancers?: readonly LoadBalancerView[]
  readonly volumes?: readonly CloudVolumeView[]
  /** Set on the control plane's load balancer while HAProxy runs. */
  readonly haproxy?: HaproxyView
}

export type { HaproxyView }

export type CloudVolumeView = {
  readonly id: string
  readonly size: string
  /** `zone` and `attachedTo` are both empty for a file share. */
  readonly zone: string
  readonly attachedTo: string
}

export type LoadBalancerView = {
  /** The Service, as "namespace/name". */
  readonly service: string
  readonly address: string
  /** Its port and the node port that it forwards to: "80 → 30080". */
  readonly ports: string
  readonly healthCheckPort: number
  readonly targets: number
  /** The nodes that fail the health check. */
  readonly unhealthy: readonly string[]
}

export type ProcessView = {
  readonly name: string
  readonly condition: "starting" | "running" | "hung" | "ended" | "stopped"
  /** Whether it is the leader, by its component's Lease or as an etcd member. Absent without leader election. */
  readonly leads?: boolean
  /** An etcd member that knows no leader, and so accepts no writes. */
  readonly leaderless?: true
  /** The error in the process's log that says why it has exited, or why it cannot use the API server or etcd. */
  readonly error?: string
  /**
   * Set for a stopped static Pod whose manifest is missing, so that the page cannot start it. It is the path where the
   * manifest should be.
   */
  readonly missingManifest?: string
  /** The watch key of its leader election Lease ("leases/kube-system/kube-scheduler"), if it has one. */
  readonly lease?: string
  /**
   * Set if the process runs in a container. The kubelet restarts such a process, so it cannot be kept stopped from the
   * page.
   */
  readonly inContainer?: true
}

/** A Node and its Lease, as the API reports them. */
export type NodeView = {
  readonly name: string
  /** The host that runs its kubelet. */
  readonly host: string
  readonly zone: string
  readonly status: "ready" | "notReady" | "unknown"
  readonly unschedulable: boolean
  /** The kubelet's version, if its minor release is not the simulated one. */
  readonly otherKubelet?: string
  /** The labels that Kubernetes did not set itself, as "key=value". Absent if there are none. */
  readonly customLabels?: readonly string[]
  readonly taints: readonly { readonly key: string; readonly value?: string; readonly effect: string }[]
  /**
   * In simulated time, `lastHeartbeatAt` is the kubelet's last Lease renewal or status update, and `renewedAt` is its
   * last Lease renewal. `graceMicros` is the node monitor grace period.
   */
  readonly lastHeartbeatAt: Micros | undefined
  readonly renewedAt: Micros | undefined
  readonly graceMicros: Micros
  readonly conditions: readonly ConditionView[]
  readonly seen?: Seen
}

export type PodView = {
  /** "pods/default/web-5d7f-x2k" */
  readonly key: string
  readonly uid: string
  readonly namespace: string
  readonly name: string
  /** "" while the Pod is unscheduled. */
  readonly node: string
  readonly look: Look
  /** The STATUS, READY and RESTARTS columns of `kubectl get pods`. */
  readonly status: string
  readonly ready: string
  readonly restarts: number
  readonly ip: string
  readonly createdAt: Micros
  /** The UID of its controller, or "". The Node that owns a mirror Pod does not count. */
  readonly owner: string
  readonly mirror: boolean
  /** Whether one of its images is not simulated, so that a placeholder runs instead. */
  readonly standIn: boolean
  /** What each placeholder assumes. */
  readonly standIns?: readonly { readonly container: string; readonly image: string; readonly assumptions: string }[]
  /** The image of its first container. */
  readonly image: string
  readonly labels: Readonly<Record<string, string>>
  readonly seen?: Seen
}

/**
 * An API object other than a Pod, Node, Lease or Event. Those are reported through their own views, or as lines of the
 * event log.
 */
export type ResourceView = {
  /** "deployments/default/web": the plural, the namespace if any, and the name. */
  readonly key: string
  readonly kind: string
  readonly apiVersion: string
  readonly namespace: string
  readonly name: string
  readonly uid: string
  /** The uid of its controller, or "". */
  readonly owner: string
  readonly look: Look | "none"
  /** The main columns of `kubectl get`: "3/3 ready", "10.96.12.7:80/TCP". */
  readonly summary: string
  readonly createdAt: Micros
  readonly deleting: boolean
  /** Whether any simulated component acts on its kind. */
  readonly simulated: boolean
  /** The desired replicas, if the kind is scalable. */
  readonly replicas?: number
  /** The template revision of a Deployment or DaemonSet, from its annotation. */
  readonly revision?: number
  /** A Service's endpoints, from its EndpointSlices. */
  readonly endpoints?: readonly EndpointView[]
  /** A Service's endpoint addresses that are not Pods, such as the API servers behind "kubernetes". */
  readonly nonPodAddresses?: readonly string[]
  readonly webAddress?: WebAddress
  readonly seen?: Seen
}

export type EndpointView = {
  /** The Pod's key. */
  readonly pod: string
  readonly ready: boolean
  readonly terminating: boolean
}

export type ConditionView = {
  readonly type: string
  readonly status: string
  readonly reason: string
  readonly message: string
  readonly since: string
}

export interface ObjectView {
  readonly key: string
  /** Undefined if the object does not exist. */
  readonly object: JsonObject | undefined
}

/** A message between two hosts, drawn as a packet whose position depends on simulated time. */
export interface Hop {
  readonly id: number
  readonly from: string
  readonly to: string
  /** The sending and receiving processes. Empty if the message is not addressed to a specific process. */
  readonly fromProcess: string
  readonly toProcess: string
  readonly sentAt: Micros
  readonly arrivesAt: Micros
  /**
   * "request", "response", "watch", "ping", "connection" or "datagram". For user traffic: "visit", "answer" or
   * "failure".
   */
  readonly kind: string
  /** The message in API terms, if it has any: "PUT leases/node-1", "200". */
  readonly label: string
  readonly followed: boolean
  readonly lost: boolean
  /** Set for a Lease renewal, an etcd leader's heartbeat, or the response to either. */
  readonly heartbeat?: true
}

/** A line of the event log, with an ID and a time. */
export interface EventLogLine extends Message {
  readonly id: number
  readonly at: Micros
  /** The simulation event whose handling caused this line, from which a "Why?" query starts; 0 if there is none. */
  readonly event: number
  /** The etcd revision, if the line reports a write. */
  readonly revision?: number
}

export interface Output {
  readonly type: "output"
  readonly outputs: readonly TerminalOutput[]
}

/** The result of validating a manifest. */
export interface Checked {
  readonly type: "checked"
  readonly id: number
  /** A YAML syntax error, with 1-based line and column. Documents from that point on are not checked. */
  readonly syntax?: { readonly line: number; readonly column: number; readonly message: string }
  /** The coach's advice on the layout of the first document that has an error. */
  readonly corrections?: readonly Correction[]
  readonly documents: readonly CheckedDocument[]
}

export interface CheckedDocument {
  readonly index: number
  /** The 1-based line on which the document starts. */
  readonly line: number
  readonly kind: string
  readonly name: string
  readonly problems: readonly CheckedProblem[]
}

export interface CheckedProblem {
  /** "spec.template.spec.containers[0].image"; "" for the whole document. */
  readonly path: string
  /** The position in the text, for problems without a field path. */
  readonly at?: { readonly line: number; readonly column: number }
  readonly message: string
  /** The coach's advice on how to correct it. */
  readonly hint?: string
  /** `info` marks features that are not simulated. */
  readonly severity: "error" | "warning" | "info"
}

export interface Peeked {
  readonly type: "peeked"
  readonly id: number
  readonly text: string
  readonly exit: number
}

/** Candidates to replace the text between `from` and the cursor. */
export interface Completed {
  readonly type: "completed"
  readonly id: number
  readonly from: number
  readonly candidates: readonly Candidate[]
}

export interface Candidate {
  readonly text: string
  /** A short description. */
  readonly what?: string
}

/** The simulation stopped on a failed internal assertion. The recording reproduces it. */
export interface Failed {
  readonly type: "failed"
  /** Set if the world failed before it had booted. */
  readonly id?: OpeningId
  readonly message: string
  readonly seed: number
  readonly eventsHandled: number
  readonly recording: JsonObject
  /** The simulated time of the failure. */
  readonly now: Micros
  /** Set if the cluster did not open, for example because a download failed: the request to send again. */
  readonly retry?: OpeningRequest
}

export interface SourceChecked {
  readonly type: "source/check"
  readonly id: number
  /** Why the source cannot be opened, if it cannot. */
  readonly why?: Refused["why"]
}

export type OpeningRequest = Extract<WorkerRequest, { readonly type: "boot" | "open" }>

/** A recording for a file or link: enough to replay the whole history, with a hash to verify it. */
export interface Recorded {
  readonly type: "recorded"
  readonly recording: JsonObject
  readonly now: Micros
  readonly hash: string
}

/** The engine hung and was replaced. The new one has no world and has lost all pending requests. */
export interface Replaced {
  readonly type: "replaced"
}

/** A fast-forward has ended, so a frame is worth asking for at once. */
export interface Arrived {
  readonly type: "arrived"
}

/** A cluster whose last frame was idle has changed, so a frame is worth asking for at once. */
interface Changed {
  readonly type: "changed"
}

export type WorkerResponse =
  | Booted
  | Opened
  | SourceChecked
  | Frame
  | Output
  | Checked
  | Coached
  | Peeked
  | ObjectEditResponse
  | Completed
  | Explained
  | RequestsListed
  | PathFound
  | Replayed
  | Compared
  | ChangesListed
  | SuspectsListed
  | IncidentStory
  | WhatIfListed
  | WhatIfStarted
  | Failed
  | Replaced
  | Arrived
  | FastForwardHeld
  | Changed
  | Refused
  | Recorded
  | SaveResponse
  | SnapshotWritten
  | ResultResponse
  | Shared
  | Masked
  | Reached
  | Evaluated
  | Diagnosed
  | PanelsRead
  | LessonResponse
  | ExperimentResponse

/** The page's interface to the engine. */
export interface EngineHandle {
  send(request: Exclude<WorkerRequest, { type: "frame" }>): void
  /** Requests the next frame. Does nothing while a request is in flight. */
  requestFrame(watch: readonly string[], diagram?: DiagramRequest): void
  listen(listener: (response: WorkerResponse) => void): () => void
  close(): void
}
