import { runtimeOfContainer, type RuntimeName } from "../../config/runtimes.ts"
import type { ImageContent } from "../images/content-types.ts"
import type { DeclaredImage } from "../images/declared.ts"
import { memoised } from "../../../core/base/memo.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { ActorId, Disk, ReadableDisk } from "../../../core/sim/types.ts"
import type { ResourceList } from "../../../core/api/rules/resources.ts"
import type { User } from "../../shell/permissions.ts"

// The records that a node's container runtime keeps on its disk. Callers read them directly instead of making the CRI's
// List… and …Status calls, because a request and its response would be two simulation events that change nothing. While
// the runtime is down the records are not updated, whatever happens to the containers.

/**
 * The source of a container's termination message: the file at `path` or, with `fromLog`, the end of its log if the
 * container fails without writing that file.
 */
export interface TerminationMessageSource {
  readonly path: string
  readonly fromLog: boolean
}

export interface Requirements {
  readonly requests?: ResourceList
  readonly limits?: ResourceList
}

/** The runtime's record of one container, running or not. Frozen. */
export interface RuntimeContainer {
  readonly id: string
  readonly name: string
  readonly state: "created" | "running" | "exited" | "unknown"
  /** Its process, while it runs. */
  readonly process?: ActorId
  readonly exitCode: number
  /** The runtime's reason for the exit, such as Completed, Error, OOMKilled or StartError. */
  readonly reason: string
  readonly message: string
  /** The image as written in the Pod spec. If that changes, the container is replaced. */
  readonly asked: string
  /** `image` is the image's full name, and `imageRef` its reference by digest. */
  readonly image: string
  readonly imageRef: string
  readonly restartCount: number
  /** The source of its termination message. */
  readonly lastWords?: TerminationMessageSource
  /** The requests and limits that are in force. */
  readonly resources?: Requirements
  /** The Pod-level limits, which apply where `resources` has none. */
  readonly podLimits?: Requirements["limits"]
  /** The user that its process was started as. */
  readonly user?: User
  /** Its main process's PID on the node, once it has started. */
  readonly pid?: number
  /** The PID of the process whose PID namespace it has joined. */
  readonly pidNamespaceOf?: number
  readonly privileged?: true
  readonly createdAt: Micros
  readonly startedAt?: Micros
  readonly finishedAt?: Micros
}

export interface SandboxOptions {
  /** The types of Linux namespace that the Pod shares with its node, such as "net". */
  readonly hostNamespaces?: readonly string[]
  /** Decides the parent of the Pod's cgroup. */
  readonly qosClass?: string
}

/** A Pod sandbox, in which the Pod's containers share an address. Frozen. */
export interface Sandbox extends SandboxOptions {
  readonly id: string
  /** The PID of its pause container. */
  readonly pid: number
  /** The Pod's name and namespace. */
  readonly name: string
  readonly namespace: string
  readonly labels?: Readonly<Record<string, string>>
  readonly attempt: number
  readonly ready: boolean
  readonly ip: string
  readonly createdAt: Micros
}

/** The runtime's record of a Pod. Sandboxes and each container's instances are listed newest first. */
export interface RuntimePod {
  readonly sandboxes: readonly Sandbox[]
  readonly containers: readonly RuntimeContainer[]
}

export const noRuntimePod: RuntimePod = Object.freeze({ sandboxes: Object.freeze([]), containers: Object.freeze([]) })

/** The newest instance of a container. */
export const latest = ({ containers }: RuntimePod, name: string): RuntimeContainer | undefined =>
  containers.find((container) => container.name === name)

/** An image that is on the node. */
export interface StoredImage {
  readonly sizeBytes: number
  readonly digest: string
  /** Set if a lesson or scenario declares the image. */
  readonly declared?: DeclaredImage
  /** Set if the image was pushed. */
  readonly content?: ImageContent
  /** For an image from a private repository, the hashes of the credentials that it was pulled with. */
  readonly pulledWith?: readonly string[]
}

/**
 * The disk key that names the runtime that the kubelet was last started with. Without this entry, the runtime is
 * containerd.
 */
export const kubeletRuntimeKey = "runtime/kubelet"

export const kubeletRuntime = (disk: Pick<Disk, "read">): RuntimeName =>
  (disk.read(kubeletRuntimeKey) as RuntimeName | undefined) ?? "containerd"

/**
 * The prefix of each runtime's disk keys. Runtimes share neither containers nor images. Where `runtime` is optional
 * below, it defaults to the kubelet's runtime.
 */
export const storeRoots: Readonly<Record<RuntimeName, string>> = {
  containerd: "runtime/",
  "cri-o": "runtime/cri-o/",
  docker: "runtime/docker/",
}

const podKeysIn = (runtime: RuntimeName): ((uid: string) => string) =>
  memoised((uid) => `${storeRoots[runtime]}pods/${uid}`)
const podKeys = { containerd: podKeysIn("containerd"), "cri-o": podKeysIn("cri-o"), docker: podKeysIn("docker") }

export const podKey = (uid: string, runtime: RuntimeName): string => podKeys[runtime](uid)
export const imageKey = (full: string, runtime: RuntimeName): string => `${storeRoots[runtime]}images/${full}`

/** The runtime's record of a Pod. */
export const podIn = (disk: Pick<Disk, "read">, uid: string, runtime = kubeletRuntime(disk)): RuntimePod =>
  (disk.read(podKey(uid, runtime)) as RuntimePod | undefined) ?? noRuntimePod

const entriesBelow = <Value>(disk: ReadableDisk, prefix: string): readonly (readonly [string, Value])[] =>
  Array.from(disk.entries(prefix, `${prefix}~`), ([key, value]) => [key.slice(prefix.length), value as Value])

/** All Pods that the runtime has a record of, by UID. */
export const podsIn = (
  disk: Disk,
  runtime = kubeletRuntime(disk),
): readonly (readonly [uid: string, pod: RuntimePod])[] => entriesBelow(disk, podKey("", runtime))

const repositoryOf = (full: string): string => full.replace(/(:[^:/@]*)?(@.*)?$/, "")

/** A name with a digest also finds an image that was pulled from the same repository by its tag. */
export function imageIn(disk: Disk, full: string, runtime = kubeletRuntime(disk)): StoredImage | undefined {
  const stored = disk.read(imageKey(full, runtime)) as StoredImage | undefined
  const [, digest] = full.split("@")
  if (stored || digest === undefined) return stored
  return imagesIn(disk, runtime).find(
    ([name, image]) => image.digest === digest && repositoryOf(name) === repositoryOf(full),
  )?.[1]
}

/** The process of a running container. */
export const processIn = (disk: Disk, uid: string, id: string): ActorId | undefined =>
  podIn(disk, uid, runtimeOfContainer(id)).containers.find((each) => each.id === id)?.process

/** All images of the runtime, by their full names. */
export const imagesIn = (
  disk: ReadableDisk,
  runtime = kubeletRuntime(disk),
): readonly (readonly [full: string, image: StoredImage])[] => entriesBelow(disk, imageKey("", runtime))
