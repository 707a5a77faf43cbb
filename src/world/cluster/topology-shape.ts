// The fields of a topology and their limits. Listing a course needs these, and must not load the simulator.
import { seconds } from "../../core/base/time.ts"
import { parseDuration } from "../../core/base/duration.ts"
import { parseQuantity } from "../../core/base/quantity.ts"
import { availableMinors } from "../../core/base/release.ts"
import { optional, record } from "../../core/base/shape/record.ts"
import { oneOf, booleanShape, integerShape } from "../../core/base/shape/scalars.ts"
import { described, list, scalar, type Shape } from "../../core/base/shape/shape.ts"
import { runtimeNames } from "../../machine/config/runtimes.ts"
import { declaredImageShape } from "../../machine/containers/images/declared.ts"
import { declaredRepositoryShape } from "../../core/git/declared.ts"
import { firstProfile, latestProfile } from "./profile-ids.ts"
import { optionalAddonNames } from "../../core/base/addons.ts"

/** A component that can be left out. "addons" stands for the Pod network, kube-proxy and CoreDNS. */
export type OptionalComponent = "scheduler" | "controllers" | "kubelets" | "addons"

const versions: readonly string[] = availableMinors.map((minor) => `1.${minor}`)

/** The largest cluster that Kubernetes itself supports. */
export const nodesMax = 5_000

const autoscaledNodesMax = 50

export const zonesMax = 26

export const controlPlanesMax = 5

/** The maximum number of Pods per node, which is limited by the size of a node's Pod CIDR (/24). */
const podsMax = 250

const runtimesMax = 50

const quantity = (like: string): Shape<string> =>
  scalar(
    { type: ["string", "number"] },
    (value) => {
      const written = typeof value === "string" || typeof value === "number" ? String(value) : ""
      return written.length <= 20 && (parseQuantity(written)?.nanos ?? 0n) > 0n ? written : undefined
    },
    `a quantity such as ${like}`,
  )

const delay = scalar(
  { type: "string" },
  (value) => (typeof value === "string" && (parseDuration(value) ?? 0) >= 1 ? value : undefined),
  'a duration such as "500ms"',
)

const routingDelay = scalar(
  { type: "string" },
  (value) => {
    const micros = typeof value === "string" ? (parseDuration(value) ?? -1) : -1
    return typeof value === "string" && micros >= 0 && micros <= seconds(30) ? value : undefined
  },
  'a duration such as "5s", of at most 30 seconds',
)

const componentNames: readonly OptionalComponent[] = ["scheduler", "controllers", "kubelets", "addons"]

/** The components that may be left out. */
export const optionalComponents: readonly string[] = componentNames

/** The schema of a topology in a file. All fields are optional. */
export const topologyShape = record(
  {
    zones: optional(described("Number of zones. Default: 3", integerShape(1, zonesMax))),
    nodes: optional(described("Number of worker nodes, spread over the zones. Default: 3", integerShape(0, nodesMax))),
    nodesPerZone: optional(described("Worker nodes in each zone, instead of `nodes`", integerShape(0, nodesMax))),
    controlPlanes: optional(described("Number of control plane nodes. Default: 1", integerShape(1, controlPlanesMax))),
    etcd: optional(
      described("Number of etcd members. Defaults to one per control plane node", integerShape(1, controlPlanesMax)),
    ),
    etcdTopology: optional(
      described(
        "Where etcd runs: stacked on the first control plane nodes (the default), or external, on machines of its own",
        oneOf("stacked", "external"),
      ),
    ),
    controlPlane: optional(
      described(
        "With `processes`, the control plane has no kubelet, Node object or Pods. Default: `pods`",
        oneOf("pods", "processes"),
      ),
    ),
    seed: optional(described("The random seed. Default: 1", integerShape(0, 2 ** 31 - 1))),
    nodeSize: optional(
      described(
        'A node\'s capacity. Default: `{cpu: "4", memory: 8Gi, pods: 110, ephemeralStorage: 40Gi}`',
        record({
          cpu: optional(quantity("4")),
          memory: optional(quantity("8Gi")),
          pods: optional(integerShape(1, podsMax)),
          ephemeralStorage: optional(quantity("40Gi")),
        }),
      ),
    ),
    without: optional(
      described("Components to leave out", list(oneOf(...componentNames), { max: componentNames.length })),
    ),
    delays: optional(
      described(
        "How long the runtime takes for `sandbox`, `pull`, `start` and `stop`, and how long `routing` takes to follow a changed endpoint, such as `{pull: 5s}`",
        record({
          sandbox: optional(delay),
          pull: optional(delay),
          start: optional(delay),
          stop: optional(delay),
          routing: optional(routingDelay),
        }),
      ),
    ),
    version: optional(
      described(
        'The Kubernetes version that is installed, in quotes. Every version behaves like "1.36"',
        oneOf(...versions),
      ),
    ),
    setup: optional(
      described("With manual, there is no cluster until kubeadm is run on the machines", oneOf("automatic", "manual")),
    ),
    prepared: optional(
      described(
        "With false, the machines of a manual setup have swap on, no IP forwarding and no runtime",
        booleanShape,
      ),
    ),
    runtimes: optional(
      described(
        "Container runtimes. Workers take them in turn, and control plane nodes the first",
        list(oneOf(...runtimeNames), { max: runtimesMax }),
      ),
    ),
    podNetwork: optional(
      described(
        "kindnet (the default) enforces NetworkPolicies. Flannel is a VXLAN overlay, and does not",
        oneOf("kindnet", "flannel"),
      ),
    ),
    addons: optional(
      described(
        "Add-ons that the cluster starts with. They need profile 4 or later",
        list(oneOf(...optionalAddonNames), { max: optionalAddonNames.length }),
      ),
    ),
    environment: optional(
      described("The machines and tools of a Killercoda lab. It needs `provider: bare-metal`", oneOf("killercoda")),
    ),
    examHosts: optional(
      described("The learner starts on `base`, and uses `ssh` and `sudo` as in the exams", booleanShape),
    ),
    clientLimits: optional(
      described(
        "With false, the controllers, the scheduler and the kubelets ignore their client rate limits",
        booleanShape,
      ),
    ),
    autoscaledNodes: optional(
      described(
        "Installs the cluster autoscaler, which may add this many worker nodes",
        integerShape(0, autoscaledNodesMax),
      ),
    ),
    provider: optional(
      described(
        "Where the machines run. Bare metal has no load balancers or disks. Default: `cloud`",
        oneOf("cloud", "bare-metal"),
      ),
    ),
    images: optional(described("Images of your own", list(declaredImageShape, { max: 20 }))),
    repositories: optional(described("Repositories on the Git server", list(declaredRepositoryShape, { max: 10 }))),
    profile: optional(
      described("The generation of cluster components. Default: the latest", integerShape(firstProfile, latestProfile)),
    ),
  },
  { one: ["nodes", "nodesPerZone"], none: true },
)
