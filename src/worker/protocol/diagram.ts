import type { Micros } from "../../core/base/time.ts"
import type { DiagramView } from "../../teaching/lessons/contract.ts"
import type { Message } from "../../teaching/why/message.ts"
import type { Look } from "../../world/cluster/pod-look.ts"
import type { Fact } from "./fact.ts"
import type { HistoryFacts, HistoryRange } from "./history.ts"
import type { Seen } from "./knowledge.ts"
import type { MachineDetail } from "./machine.ts"
import type { CallRate, SystemMap } from "./map.ts"
import type { MarkRequest, NodeMarks, PodMarks } from "./marks.ts"
import type { IncidentAlert, IncidentRecord, MetricsFacts, MetricsRequest } from "./metrics.ts"
import type { NetworkFacts } from "./network.ts"
import type { Loss, Tally, Visits } from "./visits.ts"

export type { Fact, Look }

/** What the visible view needs. The engine computes nothing else. */
export interface DiagramRequest {
  readonly parts: readonly Exclude<keyof DiagramData, "error" | "tallies" | "losses" | "callRates">[]
  readonly hiddenNamespaces: readonly string[]
  /** "NAMESPACE/NAME": the graph leaves out the objects of that name, and what they own. */
  readonly hiddenNames?: readonly string[] | undefined
  /** Prefixes of the keys of objects that the graph has although their namespace is hidden. */
  readonly include?: readonly string[] | undefined
  /** The overview draws Pods from their own views, so its graph has none. */
  readonly withoutPods?: boolean | undefined
  /** Whether the graph lists the images that machines hold. */
  readonly withImages?: boolean | undefined
  /** Whether objects have only their status, and no `problem`. The worker sets it from its policy. */
  readonly withoutCauses?: boolean | undefined
  /** Whether the map leaves out addresses, and the gates at which calls stop. The worker sets it from its policy. */
  readonly withoutGates?: boolean | undefined
  readonly marks?: MarkRequest | undefined
  /** Whether it is hidden where single requests go. The worker sets it from its policy. */
  readonly withoutJourneys?: boolean | undefined
  readonly selection?: string | undefined
  /** The Pod or the machine whose card is open. It takes the place of the selection for `pod` and `machines`. */
  readonly opened?: string | undefined
  /** What the Machine view draws, as in the direction `machines`. */
  readonly machines?: readonly string[] | undefined
  /** The input whose messages the Sequence view shows; by default the latest change. */
  readonly action?: number | undefined
  /** A second branch to run in lockstep with the current one. */
  readonly otherBranch?: number | undefined
  readonly metrics?: MetricsRequest | undefined
  readonly historyRange?: HistoryRange | undefined
  /** The only objects that History draws. The worker sets it for the level of knowledge "Commands". */
  readonly only?: readonly string[] | undefined
}

/** The parts that each view draws. */
export const partsOf: Readonly<Record<DiagramView, DiagramRequest["parts"]>> = {
  cluster: ["graph", "etcd", "visits"],
  application: ["graph", "visits", "map"],
  pod: ["graph", "pod"],
  machine: ["machines"],
  "control-plane": ["etcd", "controlPlane"],
  history: ["history"],
  sequence: ["sequence"],
  network: ["graph", "network"],
  path: [],
  metrics: ["metrics"],
}

/** The facts that the views draw. A frame carries only the parts that changed. */
export interface DiagramData {
  /** The replicas that the visible workloads ask for. Sent for every view. */
  readonly desiredPods?: number
  readonly graph?: ObjectGraph
  /** How often each drawn probe has run. It is not in the graph, so that a probe needs no new layout. */
  readonly probeRuns?: Readonly<Record<string, number>>
  readonly visits?: Visits
  /** These two come with `visits`, but change far more often. `tallies` is by the ID of the source. */
  readonly tallies?: Readonly<Record<string, Tally>>
  /** One request for each stop at which some were lost in the last seconds. */
  readonly losses?: readonly Loss[]
  readonly map?: SystemMap
  /** It comes with `map`, by the ID of the arrow. */
  readonly callRates?: Readonly<Record<string, CallRate>>
  readonly etcd?: EtcdView
  readonly controlPlane?: ControlPlaneView
  readonly pod?: PodDetail | null
  readonly machines?: readonly MachineDetail[]
  readonly history?: HistoryFacts
  readonly sequence?: SequenceView
  readonly network?: NetworkFacts
  readonly metrics?: MetricsFacts
  /** The names of the alerts that are firing and not muted. Sent for every view. */
  readonly firingAlerts?: readonly string[]
  /** In a scenario with alerts, for every view. The one that opened it comes first. Null while Prometheus is down. */
  readonly incidentAlerts?: readonly IncidentAlert[] | null
  /** Sent once such a scenario has ended. The page keeps it after a rewind. */
  readonly incidentRecord?: IncidentRecord
  /** Why the parts could not be computed; null once they can again. */
  readonly error?: string | null
}

/** What an object does for an application. Views place objects by role and know no kinds. */
export type Role =
  | "gateway"
  | "route"
  | "service"
  | "pod"
  | "revision"
  | "workload"
  | "attachment"
  | "volume"
  | "binding"
  | "permissions"
  | "repository"
  | "application"

/** An API object, or a placeholder for one that is referred to and does not exist. */
export interface GraphObject extends PodMarks {
  readonly key: string
  readonly kind: string
  readonly namespace: string
  readonly name: string
  readonly role: Role
  readonly look: Look | "none"
  readonly status: Fact
  /** "2/3": stands in for the status where space is short. */
  readonly count?: string | undefined
  /** How many Pods a controller wants, and those that it has. It has no `slots` unless all its Pods are in the graph. */
  readonly wanted?: number | undefined
  readonly slots?: readonly Slot[] | undefined
  /** The labels by which a controller finds its Pods. */
  readonly selector?: string | undefined
  /** The name of a Pod's first image without its tag, or of the one in a controller's template. */
  readonly image?: string | undefined
  /** The tag of that image. */
  readonly version?: string | undefined
  /** The place of that version among those of the image, which gives it its colour. The first has none, or 0. */
  readonly versionIndex?: number | undefined
  readonly detail?: Fact | undefined
  readonly problem?: Fact | undefined
  /** The affinity or spread constraint that limits where a Pod can run. */
  readonly placement?: Fact | undefined
  /** Why one of a Pod's containers last restarted. */
  readonly lastRestart?: Fact | undefined
  /** What an autoscaler measures, or the CPU usage of a Pod that is autoscaled or busy. */
  readonly load?: Load | undefined
  /** What a Pod reserves on its node, in the units of an `Allocation`. */
  readonly requested?: Readonly<Record<NodeResource, number>> | undefined
  /** The extended resources that a Pod reserves, such as GPUs, by name. */
  readonly requestedExtended?: Readonly<Record<string, number>> | undefined
  /** The node that has a volume's disk, or to which it is being attached. */
  readonly disk?: { readonly node: string; readonly isThere: boolean } | undefined
  /** Whether a Service accepts connections from outside the cluster. */
  readonly isExposed?: boolean
  /** Whether a Service has a traffic policy of Local, so that its rules differ between the nodes. */
  readonly hasLocalPolicy?: boolean
  /** How it differs from Git, according to Argo CD, or what a Helm release lacks. */
  readonly drift?: readonly Fact[]
  /** An Argo CD Application's health. Its `look` and `status` are about the sync. */
  readonly health?: { readonly look: Look; readonly status: string } | undefined
  /** The key of its topmost owner, or its own. A Service takes that of its Pods; a placeholder has the key of its referrer. */
  readonly workload: string
  readonly missing?: true
  /** If this is set, a Pod without a node may have one that no command has shown. */
  readonly seen?: Seen
  /** Set on ReplicaSets, and on Pods once their workload has more than one revision. */
  readonly revision?: Revision | undefined
  readonly pod?: { readonly node: string; readonly ip: string; readonly restarts: number; readonly standIn: boolean }
  /** What a Pod's card shows on request. Each is empty if the Pod has none. */
  readonly facts?: {
    readonly labels: string
    readonly ports: string
    readonly requests: string
    readonly limits: string
    readonly priority: string
    readonly owner: string
    readonly images: string
    /** The start of the digest of each image that runs. */
    readonly digests: string
  }
  /** Amounts that are drawn as bars, such as the use of a quota. */
  readonly gauges?: readonly { readonly name: string; readonly percent: number; readonly text: string }[]
  /** A Service's cluster IP and ports, as `kubectl get` prints them. */
  readonly address?: string
}

/** A Pod that counts towards what its controller wants. */
export interface Slot extends Pick<GraphObject, "look" | "versionIndex"> {
  readonly pod: string
  /** Set if the controller has only just created it. */
  readonly isNew?: true
  /** Set if it is new, and was created together with the newest one. */
  readonly isLatest?: true
  readonly isUnscheduled?: true
}

export type NodeResource = "cpu" | "memory"

/** Usage as a percentage of what is requested. */
export interface Load {
  readonly resource: NodeResource
  /** Undefined until it has been measured. */
  readonly percent: number | undefined
  /** The percentage that an autoscaler aims at. */
  readonly target: number | undefined
  /** Set if nothing is requested. The percentage is then of one core. */
  readonly isOfCore?: true
}

/** A Pod's recent connections to a Service, or straight to a Pod of another workload. */
export interface Call {
  readonly from: string
  readonly to: string
  /** Whether the last, or several recent ones, were refused, dropped or not answered. An HTTP error is an answer. */
  readonly isFailing: boolean
  /** Set if a NetworkPolicy dropped the last one. */
  readonly isBlocked?: true
}

export interface Revision {
  readonly number: number
  /** "old" and "new" during a rollout; "retired" for an earlier revision without Pods. */
  readonly stage: "current" | "new" | "old" | "retired"
}

export interface GraphEdge {
  readonly from: string
  readonly to: string
  readonly type:
    | "owns"
    | "selects"
    | "routes"
    | "uses"
    | "binds"
    | "scales"
    | "protects"
    | "subject"
    | "grants"
    | "supplies"
    | "manages"
  /** "inactive": a Pod that its Service does not send to, or a route that is not attached. "broken": one end does not exist. */
  readonly state: "active" | "inactive" | "broken"
}

/** An image that a machine holds: in a node's cache, in Docker's store, or pushed to the registry. */
export interface HeldImage {
  readonly name: string
  /** With its registry and path. */
  readonly fullName: string
  /** Its first digits. */
  readonly digest: string
}

/** A container that Docker runs on the laptop. */
export interface DockerContainer {
  readonly name: string
  readonly image: string
  readonly look: Look
  /** As `docker ps` begins it: "Up", "Exited (137)". */
  readonly status: string
  /** "localhost:8080 → 80". */
  readonly ports: readonly string[]
}

export interface ObjectGraph {
  /** By machine. Those of the cluster's own components are left out. */
  readonly images?: Readonly<Record<string, readonly HeldImage[]>> | undefined
  /** Oldest first. */
  readonly dockerContainers?: readonly DockerContainer[] | undefined
  /** The worker machines that no longer exist. Pods can still be bound to their Nodes. */
  readonly removedMachines?: readonly string[]
  /** Oldest first, so that a new object does not displace the others. */
  readonly objects: readonly GraphObject[]
  readonly edges: readonly GraphEdge[]
  readonly calls?: readonly Call[] | undefined
  /** The visible namespaces that users have created. */
  readonly namespaces?: readonly string[]
  /** The keys of the Nodes and Namespaces that are being deleted. They are drawn as frames, and are not in `objects`. */
  readonly terminating?: readonly string[]
  /** By node name. Pods of hidden namespaces count too. */
  readonly allocation: Readonly<Record<string, NodeAllocation>>
  /** By node name. */
  readonly nodeMarks?: Readonly<Record<string, NodeMarks>>
  /** How many objects were left out because there are too many to draw. */
  readonly omitted: number
  /** How many healthy objects of the cluster's own components were listed, but are not drawn. */
  readonly folded?: number
  /** The number of Pods without a node, including those in hidden namespaces. */
  readonly unscheduled: number
}

export interface NodeAllocation {
  readonly cpu: Allocation
  readonly memory: Allocation
  /** The extended resources that the node offers, such as GPUs, by name. */
  readonly extended?: Readonly<Record<string, Allocation>>
  /** The claims whose disks are attached. */
  readonly disks?: readonly string[]
}

/** In cores, GiB or devices. */
export interface Allocation {
  readonly requested: number
  readonly allocatable: number
}

export interface EtcdView {
  readonly revision: number
  readonly size: number
  readonly available: number
  readonly quorum: number
  readonly state: "healthy" | "noLeader" | "noQuorum" | "noSpace"
}

export interface RaftMemberView {
  readonly host: string
  readonly role: "leader" | "follower" | "candidate" | "preCandidate" | "learner"
  readonly term: number
  /** Members with different cluster IDs ignore each other. */
  readonly cluster: string
  readonly votedFor: string
  readonly votes: number
  readonly lastIndex: number
  readonly commitIndex: number
}

export interface ControlPlaneView {
  /** Members whose process exists. */
  readonly members: readonly RaftMemberView[]
  readonly leases: readonly { readonly name: string; readonly holder: string; readonly expired: boolean }[]
  /** etcd's keys by prefix, each with the key that was written last. */
  readonly keys: readonly {
    readonly prefix: string
    readonly count: number
    /** How many of the values are encrypted at rest. */
    readonly encrypted: number
    readonly latest: string
    readonly revision: number
  }[]
  readonly scheduling: SchedulingView | undefined
  /** By "MACHINE/PROCESS", the machines that each API server and the first workers' kubelets are configured to call. */
  readonly servers: Readonly<Record<string, readonly string[]>>
}

/** One decision of the scheduler, as nodes × plugins. */
export interface SchedulingView {
  readonly pod: string
  /** "" if no node fits. */
  readonly chosen: string
  readonly plugins: readonly { readonly name: string; readonly weight: number }[]
  readonly nodes: readonly {
    readonly name: string
    readonly rejection?: { readonly plugin: string; readonly reason: string }
    readonly scores: readonly number[]
    readonly total?: number | undefined
  }[]
  readonly omitted: number
}

export interface PodDetail {
  readonly object: GraphObject
  readonly owner: string
  readonly containers: readonly ContainerDetail[]
  readonly volumes: readonly VolumeDetail[]
  /** Its running containers as Linux sees them. */
  readonly processes: readonly ProcessDetail[]
}

export interface ProcessDetail {
  /** The container's name. Empty for the pause container. */
  readonly name: string
  /** Its types of Linux namespace, by whose they are. */
  readonly namespaces: Readonly<Record<"own" | "pod" | "target" | "node", readonly string[]>>
  /** Files of its cgroup with their values, such as "memory.max 67108864". */
  readonly limits: readonly string[]
  readonly privileged: boolean
}

export interface ProbeDetail {
  readonly type: "startup" | "readiness" | "liveness"
  readonly action: string
  /** The last result, or else what the Pod's status implies. Undefined if neither is known. */
  readonly passing: boolean | undefined
  /** How many consecutive probes had that result, up to the number at which the kubelet acts. */
  readonly streak?: { readonly times: number; readonly threshold: number }
}

export interface ListeningPort {
  readonly port: number
  /** Whether only the containers of its Pod can connect. */
  readonly isLoopback: boolean
}

export interface ContainerDetail {
  readonly name: string
  readonly type: "init" | "sidecar" | "app" | "ephemeral"
  readonly image: string
  readonly look: Look
  readonly state: string
  readonly problem: Fact | undefined
  readonly restarts: number
  readonly lastRestart: Fact | undefined
  /** What its manifest runs in place of the image's command, if anything. */
  readonly command: string
  /** Those that its manifest declares. They need not be the ones that it has opened. */
  readonly ports: readonly string[]
  readonly listening: readonly ListeningPort[]
  readonly requests: string
  readonly limits: string
  readonly probes: readonly ProbeDetail[]
  /** An empty path stands for environment variables. */
  readonly mounts: readonly { readonly volume: string; readonly path: string; readonly readOnly: boolean }[]
}

/** A volume, or a ConfigMap or Secret that environment variables come from. */
export interface VolumeDetail {
  readonly id: string
  readonly name: string
  readonly type: "volume" | "environment"
  readonly source: string
  readonly problem: Fact | undefined
}

export interface SequenceView {
  readonly actions: readonly { readonly number: number; readonly at: Micros; readonly line: Message }[]
  readonly action: number | undefined
  readonly messages: readonly SequenceMessage[]
  /** Whether the action caused more messages than are listed. */
  readonly truncated: boolean
}

export interface SequenceMessage {
  readonly id: number
  /** "host/process" */
  readonly from: string
  readonly to: string
  readonly sentAt: Micros
  readonly label: string
  readonly type: "request" | "response" | "watch"
  /** A write, an error, or a watch event that led to a write. The rest is shown on request. */
  readonly essential: boolean
}

/** Whether a Service fails for a known cause. One that only lags behind its Pods has just the symptom. */
export const isBrokenService = ({ look, problem }: Pick<GraphObject, "look" | "problem">): boolean =>
  look === "failed" && typeof problem === "object" && problem.say !== "noReadyEndpoints"
