// The library's public API. This file is published unchanged as its declarations, so it imports and runs nothing.

/** Starts a cluster, and resolves when it has run for its first 60 simulated seconds. */
export declare function createCluster(options?: ClusterOptions): Promise<Cluster>

/** The cluster's topology, as in the `cluster` field of a scenario, and how it downloads files. */
export interface ClusterOptions {
  /** Worker nodes, named `node-1`, `node-2` and so on. Default 3. */
  readonly nodes?: number
  /** Worker nodes in each zone. Use it instead of `nodes`. */
  readonly nodesPerZone?: number
  /** The same seed, options and calls give the same results. Default 1. */
  readonly seed?: number
  /** Default 3. */
  readonly zones?: number
  /** Default 1. */
  readonly controlPlanes?: number
  /** With `processes`, the control plane has no kubelet, Node object or Pods. Default `pods`. */
  readonly controlPlane?: "pods" | "processes"
  /** The number of etcd members. Default: one for each control plane node. More than that must be `external`. */
  readonly etcd?: number
  /** With `external`, each etcd member has a machine of its own. Default `stacked`. */
  readonly etcdTopology?: "stacked" | "external"
  /** The Kubernetes version that is installed, such as `"1.35"`. Every version behaves like 1.36. */
  readonly version?: string
  /** Container runtimes. Workers take them in turn, and control plane nodes the first. Default: containerd. */
  readonly runtimes?: readonly ("containerd" | "cri-o" | "docker")[]
  /** How long the container runtime takes to create a sandbox, pull an image, and start or stop a container. */
  readonly delays?: {
    readonly sandbox?: Duration
    readonly pull?: Duration
    readonly start?: Duration
    readonly stop?: Duration
    /** How long proxies take to follow a changed endpoint. At most 30 seconds. */
    readonly routing?: Duration
  }
  /** With `false`, the controllers, the scheduler and the kubelets ignore their client rate limits. */
  readonly clientLimits?: boolean
  readonly nodeSize?: {
    readonly cpu?: Quantity
    readonly memory?: Quantity
    readonly pods?: number
    readonly ephemeralStorage?: Quantity
  }
  /** Components to leave out. `addons` are the Pod network, kube-proxy and CoreDNS. */
  readonly without?: readonly ("scheduler" | "controllers" | "kubelets" | "addons")[]
  /** Images that the registry has besides the simulated ones. */
  readonly images?: readonly DeclaredImage[]
  /** The repositories that the Git server starts with. */
  readonly repositories?: readonly DeclaredRepository[]
  readonly provider?: "cloud" | "bare-metal"
  /** Installs the cluster autoscaler, which may add this many worker nodes. */
  readonly autoscaledNodes?: number
  readonly podNetwork?: "kindnet" | "flannel"
  /** Add-ons that the cluster starts with. */
  readonly addons?: readonly ("argocd" | "monitoring")[]
  /** With `manual`, the machines form no cluster until you run kubeadm on them. */
  readonly setup?: "automatic" | "manual"
  /** With `false`, the machines of a manual setup have swap on, no IP forwarding and no container runtime. */
  readonly prepared?: boolean
  /** Gives the machines the names and tools of a Killercoda lab. Needs the provider `bare-metal`. */
  readonly environment?: "killercoda"
  /** Adds the machine `base`, from which `ssh` logs in to the others as an ordinary user. */
  readonly examHosts?: boolean
  /** The generation of cluster components. Default: the latest. Set it to keep names and addresses across releases. */
  readonly profile?: number
  /**
   * Supplies the text of a URL that a command reads, as in `kubectl apply -f URL`, or undefined if there is none.
   * Without this function nothing is downloaded.
   */
  readonly download?: (url: string) => string | undefined | Promise<string | undefined>
}

/** An image that builds on a simulated one, as a Dockerfile does. */
export interface DeclaredImage {
  /** The name and tag that Pods use. */
  readonly name: string
  readonly from: string
  readonly user?: string
  readonly workingDir?: string
  readonly entrypoint?: readonly string[]
  readonly cmd?: readonly string[]
  readonly env?: Readonly<Record<string, string>>
  /** Contents by absolute path. */
  readonly files?: Readonly<Record<string, string>>
  /** Programs to add, such as `curl`. */
  readonly tools?: readonly string[]
  /** Makes the repository private to this account. */
  readonly credentials?: { readonly username: string; readonly password: string }
}

/** A repository at https://git.example.com/NAME.git. */
export type DeclaredRepository = {
  readonly name: string
  /** The files of the first commit, by path. */
  readonly files?: Readonly<Record<string, string>>
  /** Further commits, oldest first. */
  readonly commits?: readonly {
    readonly message: string
    /** "Name <email>". */
    readonly author?: string
    readonly branch?: string
    readonly tag?: string
    readonly files?: Readonly<Record<string, string>>
    readonly delete?: readonly string[]
  }[]
  /** Whether the laptop's home directory has a clone. */
  readonly clone?: boolean
  /** The URLs that are told of each push. By default, that of Argo CD. */
  readonly webhooks?: readonly string[]
}

/** An amount of a resource, written as in Kubernetes: `4`, `"500m"`, `"8Gi"`. */
export type Quantity = string | number

/** Simulated time, written as in Kubernetes: `"500ms"`, `"60s"`, `"1h30m"`. */
export type Duration = string

/**
 * A simulated cluster. Its time passes only during calls that return a promise. Those run one at a time, in the order
 * in which they were made.
 */
export interface Cluster {
  /** Simulated seconds since the machines started. */
  readonly now: number
  /** Runs a shell command until it ends. A command that fails resolves too, with its exit code. */
  run(command: string, options?: RunOptions): Promise<CommandResult>
  /** Applies YAML, an object or several objects with `kubectl apply`. Rejects if kubectl fails. */
  apply(
    manifest: string | object | readonly object[],
    options?: { readonly namespace?: string },
  ): Promise<CommandResult>
  /** Lets time pass. */
  advance(duration: Duration): Promise<void>
  /**
   * Lets time pass until a function returns a truthy value, and resolves with it. The function is called every 100
   * simulated milliseconds, and may be async and call the cluster.
   */
  waitFor<T>(condition: () => T, options?: WaitOptions): Promise<Truthy<Awaited<T>>>
  /** Lets time pass until a CEL expression is true, as in a scenario's goal. A timeout says what was found instead. */
  waitFor(condition: string, options?: WaitOptions): Promise<true>
  /** Reads an object from etcd. `kind` is any name that kubectl accepts. */
  get<T = KubernetesObject>(kind: string, name: string, options?: { readonly namespace?: string }): T | undefined
  /** Reads objects from etcd, ordered by namespace and name. */
  list<T = KubernetesObject>(kind: string, options?: ListOptions): T[]
  /** Calls `listener` with each later change to the objects that `list` returns. Returns a function that stops it. */
  watch<T = KubernetesObject>(kind: string, listener: (event: WatchEvent<T>) => void, options?: ListOptions): () => void
  /** Sends an HTTP request to a Service, Pod, node or load balancer. Rejects if there is no response. */
  request(url: string, options?: RequestOptions): Promise<HttpResponse>
  /** Starts a fault, written as in a scenario. It lasts for its `duration`, or until `endFault`. */
  injectFault(fault: Fault): Promise<InjectedFault>
  /** Ends a fault of this cluster, or one that it was forked with. Does nothing if it has already ended. */
  endFault(fault: InjectedFault): Promise<void>
  /** What happened to each Pod and node, as the History view draws it. By default, since the cluster was ready. */
  history(options?: HistoryOptions): ClusterHistory
  /** An independent copy of the cluster in its current state, without its watches. */
  fork(): Promise<Cluster>
  /** A link that opens this moment in the Orrery site at `site`. Without `site`, only the link's `#fragment`. */
  link(site?: string, options?: LinkOptions): Promise<string>
  /** Frees the cluster. Calls that have not finished reject, and so do later ones. Forks stay open. */
  close(): Promise<void>
}

export type Truthy<T> = Exclude<T, false | 0 | "" | null | undefined>

export interface RunOptions {
  /** The command's standard input. Default: empty. */
  readonly stdin?: string
  /** Runs the command as root on this machine, instead of on the simulated laptop. */
  readonly node?: string
  /** After this long the command is interrupted and the call rejects. Default `"15m"`. */
  readonly timeout?: Duration
}

export interface CommandResult {
  readonly stdout: string
  readonly stderr: string
  readonly exitCode: number
}

export interface LinkOptions {
  /** Keeps passwords and the values of Secrets. By default, the link has placeholders for them. */
  readonly keepSecrets?: boolean
}

export interface WaitOptions {
  /** Default `"10m"`. */
  readonly timeout?: Duration
}

export interface ListOptions {
  /** `"*"` means all namespaces. Default `"default"`. */
  readonly namespace?: string
  /** A label selector, such as `"app=web"`. */
  readonly selector?: string
}

/** A copy of an API object. For exact types, pass one from your Kubernetes client as the type argument. */
export interface KubernetesObject {
  apiVersion: string
  kind: string
  metadata: {
    name: string
    namespace?: string
    uid: string
    resourceVersion: string
    labels?: Record<string, string>
    annotations?: Record<string, string>
    [field: string]: Untyped
  }
  [field: string]: Untyped
}

// oxlint-disable-next-line typescript/no-explicit-any -- the fields depend on the kind
type Untyped = any

export interface WatchEvent<T = KubernetesObject> {
  readonly type: "ADDED" | "MODIFIED" | "DELETED"
  /** For `DELETED`, the object as the watch last saw it. */
  readonly object: T
  /** The cluster's `now` at the change. */
  readonly time: number
}

export interface RequestOptions {
  /** Default: GET, or POST with a body. */
  readonly method?: string
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string
  /** Accepts any TLS certificate. */
  readonly insecure?: boolean
  /** Default `"30s"`. */
  readonly timeout?: Duration
}

export interface HttpResponse {
  readonly status: number
  /** By lower-case name. */
  readonly headers: Readonly<Record<string, string>>
  readonly body: string
}

export interface Fault {
  readonly kind: FaultKind
  /** Machines or Pods, depending on the kind. `count` or `percent` picks a random subset. */
  readonly target?: {
    readonly names?: readonly string[]
    readonly selector?: string
    readonly namespace?: string
    /** Only containers that run this image. */
    readonly image?: string
    readonly zones?: readonly string[]
    readonly count?: number
    readonly percent?: number
  }
  /** The settings of this kind. */
  readonly with?: Readonly<Record<string, unknown>>
  readonly duration?: Duration
  /** A CEL expression. The fault ends as soon as it is true. */
  readonly until?: string
}

export type FaultKind =
  | "NodeCrash"
  | "KernelHang"
  | "KubeletDown"
  | "RuntimeDown"
  | "Partition"
  | "AsymmetricPartition"
  | "Latency"
  | "ZoneOutage"
  | "APIUnavailable"
  | "SchedulerDown"
  | "ControllerManagerDown"
  | "RegistryOutage"
  | "ImagePullError"
  | "CrashLoop"
  | "ReadinessFail"
  | "StaleProxyRules"
  | "DNSFailure"
  | "PodKill"
  | "ContainerKill"
  | "LivenessFail"
  | "ServerHang"
  | "PodPartition"
  | "PodLatency"
  | "PodPacketLoss"
  | "PodPacketDuplication"
  | "PodBandwidth"
  | "DNSError"
  | "VolumeError"
  | "VolumeLatency"
  | "ClockSkew"
  | "PacketLoss"
  | "RouteLoss"
  | "EtcdMemberLoss"
  | "EtcdQuorumLoss"
  | "EtcdFull"
  | "EtcdDiskLoss"
  | "CertificatesExpired"
  | "SlowDisk"
  | "MemoryLeak"
  | "CPUStress"
  | "DiskFill"
  | "CSIControllerDown"
  | "CSINodePluginDown"
  | "CloudAPIOutage"
  | "CloudControllerManagerDown"
  | "SpotReclaim"
  | "GitPush"

export interface InjectedFault {
  readonly id: string
  /** The machines that it hit, or that run the Pods that it hit. */
  readonly machines: readonly string[]
}

export type ErrorCode =
  /** An argument or option is wrong. */
  | "invalid"
  /** A command, condition or request did not finish within its simulated time. */
  | "timeout"
  /** The cluster could not do it: kubectl refused a manifest, a request got no response, a fault matched nothing. */
  | "failed"
  | "closed"
  /** A bug in Orrery stopped the simulation. */
  | "internal"

export declare class OrreryError extends Error {
  readonly code: ErrorCode
  /** What the command had printed, if one failed or timed out. */
  readonly result: CommandResult | undefined
  constructor(code: ErrorCode, message: string, details?: { readonly result?: CommandResult; readonly cause?: unknown })
}

export interface HistoryOptions {
  /** In simulated seconds, like `Cluster.now`. */
  readonly from?: number
  readonly until?: number
}

/** In simulated seconds, like `Cluster.now`. */
export interface Interval {
  readonly from: number
  readonly until: number
}

export interface ClusterHistory extends Interval {
  /** Pods and workloads in `kube-system` have none. */
  readonly lanes: readonly HistoryLane[]
  /** The commands that may have changed the cluster (with `text`), and the faults (with `kind`). */
  readonly actions: readonly {
    readonly at: number
    readonly type: string
    readonly text?: string
    readonly kind?: string
  }[]
  /** Set if the changes before this time are no longer kept. */
  readonly keptSince?: number
}

export interface HistoryLane {
  /** Such as `pods/default/web-0` or `nodes/node-1`. */
  readonly key: string
  readonly type: "pod" | "node" | "service" | "workload" | "leader" | "value"
  readonly name: string
  /** What Kubernetes reported, such as `Ready` or `CrashLoopBackOff`. */
  readonly spans: readonly (Interval & { readonly state: string; readonly node?: string })[]
  /** What was really wrong with its machine. */
  readonly failures: readonly (Interval & { readonly failure: string })[]
  /** Failed probes, restarts, signals and evictions. */
  readonly marks: readonly { readonly at: number; readonly type: string; readonly detail: string }[]
  /** Intervals whose length a setting decided, such as `tolerationSeconds: 300`. */
  readonly delays: readonly (Interval & { readonly type: string; readonly setting: string })[]
}
