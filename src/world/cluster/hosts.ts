import { parseDuration } from "../../core/base/duration.ts"
import { usersAddress } from "../traffic/exporter.ts"
import { textAt } from "../../core/base/json-path.ts"
import type { Json, JsonObject } from "../../core/base/json.ts"
import { formatRelease } from "../../core/base/release.ts"
import { millis, seconds, type Micros } from "../../core/base/time.ts"
import { serviceCidr } from "../../kubernetes/apiserver/services/ranges.ts"
import { rootCertificate } from "../../kubernetes/controllers/root-certificate.ts"
import { haproxyFiles } from "../../kubernetes/haproxy/config/files.ts"
import { clusterDns } from "../../machine/net/resolver.ts"
import { prePulled } from "../../machine/containers/runtime/pre-pulled.ts"
import type { HostEntry } from "../../core/sim/kernel-api.ts"
import {
  actorId,
  type ActorId,
  type HostId,
  type HostSpec,
  type FileManagedProcess,
  type Unit,
} from "../../core/sim/types.ts"
import { kubeconfigOf } from "../../commands/kubectl/kubeconfig-text.ts"
import { toYaml } from "../../core/api/yaml-writer.ts"
import { mayLackKindnet, withPodNetwork, withPodNetworkImages } from "./addons/pod-network.ts"
import { csiAddon } from "./addons/csi.ts"
import { clusterAutoscaler } from "./addons/cluster-autoscaler.ts"
import { asInstance, asSpare } from "./cloud-nodes.ts"
import { hasGitServer, withGitServer } from "./git-server.ts"
import { hasCloud } from "./cloud.ts"
import { addonImageAt, addonsAt } from "./addons/essential.ts"
import { clientUrlOf, externalMembers, joinedDataDirectory, serviceFile } from "./etcd/placement.ts"
import { imageOf, manifestFile, manifestPath } from "../../machine/config/kubeadm/manifests.ts"
import {
  defaultSettings,
  type ClusterSettings,
  type NodeSettings,
  type Component as PlanePart,
} from "../../machine/config/kubeadm/settings.ts"
import { releaseOf, type NodeSize, type Topology } from "./topology.ts"
import { profileOf, type Profile } from "./profiles.ts"
import { localPathAddon } from "./addons/published.ts"
import { optionalAddonFiles } from "./addons/optional.ts"
import { controlPlaneSize } from "./control-plane-size.ts"
import { examBaseName, examClientName } from "../../core/base/exam-hosts.ts"

/** systemd restarts the kubelet 10 s after it exits (kubeadm's drop-in). */
const kubeletRestart = seconds(10)
/** systemd restarts containerd 5 s after it exits. */
const runtimeRestart = seconds(5)
/**
 * The delay before the init system restarts any other process, such as a control plane component that is not a static
 * Pod.
 */
const componentRestart = seconds(1)

/**
 * The most workers for which the Pod CIDR is 10.244.0.0/16, which has a /24 for each node. Larger clusters get a larger
 * range.
 */
const smallClusterNodesMax = 250

/**
 * The machines of a topology, in order: the control plane nodes, their load balancer, external etcd members, the
 * workers, the image registry, the source of user traffic, the learner's laptop, the extra hosts of the cluster profile
 * (see `profiles.ts`), spare workers for the cluster autoscaler, and an exam's base machine.
 */
export function hostsOf(topology: Topology): HostSpec[] {
  const planes = Array.from({ length: topology.controlPlanes }, (_, i) =>
    asInstance(topology, controlPlane(topology, i)),
  )
  const workers = Array.from({ length: topology.nodes }, (_, i) => worker(topology, i, zoneName(i % topology.zones)))
  const machines = [
    ...planes,
    ...(hasBalancer(topology) ? [balancer(topology)] : []),
    ...externalMembers(topology).map((_, i) => etcdMachine(topology, i)),
    ...workers,
    ...(hasKubelets(topology) ? [registry(topology)] : []),
    ...(hasAddons(topology) ? [users(topology)] : []),
  ]
  const outside = [laptop(topology, machines), ...profileOf(topology).extraHosts(topology)]
  const routes = routesOfLaptop(topology)
  return [
    ...machines,
    ...outside.map((spec) => withGitServer(topology, routes, spec)),
    ...spares(topology),
    ...(topology.examHosts ? [examBase(machines)] : []),
  ]
}

/** The machine on which an exam starts. It knows the names of the hosts. */
const examBase = (machines: readonly HostSpec[]): HostSpec => ({
  ...host(
    examBaseName,
    { role: "base", zone: "", address: examBaseAddress },
    [{ ...consoleUnit, program: "base-shell" }],
    0 as Micros,
  ),
  disk: {
    "/etc/hosts": `${hostsFile(machines.filter(hasConsole), examBaseName)}${laptopAddress}\t${examClientName}\n`,
  },
})

const spares = (topology: Topology): readonly HostSpec[] =>
  Array.from({ length: topology.autoscaledNodes ?? 0 }, (_, i) =>
    asSpare(topology, worker(topology, topology.nodes + i, zoneName(i % topology.zones))),
  )

/**
 * A worker to add to a running cluster in `zone`. `index` is the number of workers before it. It starts booting
 * immediately.
 */
export function addedWorker(topology: Topology, index: number, zone: string): HostSpec {
  const spec = worker(topology, index, zone)
  return { ...spec, startMicros: spec.bootMicros }
}

/**
 * Whether the cluster has the Pod network, kube-proxy and CoreDNS. They require a control plane that runs as static
 * Pods.
 */
export const hasAddons = (topology: Topology): boolean =>
  hasKubelets(topology) && topology.controlPlane === "pods" && !topology.without.includes("addons")

const addonImagesOf = (topology: Topology): readonly string[] =>
  withPodNetworkImages(topology, profileOf(topology).addonImages).map((image) =>
    addonImageAt(image, releaseOf(topology)),
  )

/** Several control planes share one address, that of a load balancer. */
const hasBalancer = ({ controlPlanes }: Topology): boolean => controlPlanes > 1

/** How many machines belong to the control plane, including its load balancer and external etcd members. */
const controlPlaneHostCount = (topology: Topology): number =>
  topology.controlPlanes + (hasBalancer(topology) ? 1 : 0) + externalMembers(topology).length

const hasKubelets = ({ nodes, environment, without }: Topology): boolean =>
  (nodes > 0 || environment !== undefined) && !without.includes("kubelets")

/**
 * Assigns hosts to shards, the parts of the simulation that can run in separate workers. The first shard has everything
 * that the scenario runner reads: the control plane, the laptop, the source of user traffic, the cloud and the Git
 * server. The worker nodes and the registry are distributed over the others.
 */
export function shardOf(topology: Topology, shards: number): (host: HostId) => number {
  const laptopId = laptopOf(topology)
  const usersId = hasAddons(topology) ? laptopId - 1 : laptopId
  const cloudId = hasCloud(topology) ? laptopId + 1 : laptopId
  const gitServerId = hasGitServer(topology) ? cloudId + 1 : cloudId
  return (host) =>
    shards === 1 || host <= controlPlaneHostCount(topology) || (host >= usersId && host <= gitServerId)
      ? 0
      : 1 + ((host - controlPlaneHostCount(topology) - 1) % (shards - 1))
}

/**
 * The host ID of the learner's laptop, which follows from the order in `hostsOf`. The terminal is the laptop's first
 * process.
 */
export const laptopOf = (topology: Topology): HostId =>
  (controlPlaneHostCount(topology) +
    topology.nodes +
    (hasKubelets(topology) ? 1 : 0) +
    (hasAddons(topology) ? 1 : 0) +
    1) as HostId

/** The actor ID of the scenario runner, which runs on the laptop. See `world/scenarios/runner.ts`. */
export const scenarioRunnerOf = (topology: Topology): ActorId => actorId(laptopOf(topology), 2)

/**
 * The root shell on a cluster machine. A `Unit` is a process that the machine's init system runs, like a systemd unit.
 */
const consoleUnit: Unit = {
  name: "node-shell",
  program: "node-shell",
  config: {},
  restartMicros: seconds(1),
  hidden: true,
  inputPrefix: "terminal/",
}

/** Reads files and sends probes for a scenario: see `scenario-agent.ts`. */
const agentUnit: Unit = { ...consoleUnit, name: "scenario-agent", program: "scenario-agent", inputPrefix: "agent/" }

/** Enforces the memory limits of a node's containers. It starts when one of them first comes near a limit. */
const monitorUnit: Unit = {
  ...consoleUnit,
  name: "resource-monitor",
  program: "resource-monitor",
  inputPrefix: "resources/",
  takesMessages: true,
}

/** Whether the machine has a root shell (`consoleUnit`). */
export const hasConsole = ({ units }: Pick<HostSpec, "units">): boolean =>
  units.some(({ name }) => name === consoleUnit.name)

/**
 * The actor ID of the root shell on the machine `name`, or of the laptop's terminal if `name` is undefined. Returns
 * undefined if the machine does not exist or has no shell.
 */
export function terminalAt(
  name: string | undefined,
  hosts: readonly HostEntry[],
  topology: Topology,
): ActorId | undefined {
  if (name === undefined || (topology.examHosts && name === examClientName)) return actorId(laptopOf(topology), 1)
  const index = hosts.findIndex(({ spec, removed }) => spec.name === name && !removed)
  return hosts[index] && hasConsole(hosts[index].spec) ? actorId((index + 1) as HostId, 0) : undefined
}

export const zoneName = (index: number): string => `zone-${String.fromCharCode(97 + index)}`

function controlPlane(topology: Topology, index: number): HostSpec {
  const name = planeName(topology, index)
  const zone = zoneName(index % topology.zones)
  const address = planeAddress(topology, index)
  const facts = { role: "control-plane", zone, address, ...nodeFacts(topology) }
  const clusterCidr = clusterCidrOf(topology)
  const components = componentsOf(topology, index)
  const stacked = stackedMembers(topology)
  const hasMember = index < stacked.length
  const etcdServers = hasMember ? [] : stacked.length > 0 ? stacked.slice(0, 1) : externalMembers(topology)
  const { clientLimits: limited } = topology
  if (topology.controlPlane === "pods" && hasKubelets(topology)) {
    const cluster = clusterSettingsOf(topology)
    const node = { name, address }
    // `members` becomes etcd's `--initial-cluster`. kubeadm lists only the members that exist when a node joins.
    const plane = {
      cluster: {
        ...cluster,
        ...(hasMember ? {} : { externalEtcd: etcdServers.map(clientUrlOf) }),
        ...(index > 0 ? { extraArgs: { ...cluster.extraArgs, etcd: { "initial-cluster-state": "existing" } } } : {}),
      },
      node,
      members: addressesOf(stacked.slice(0, index + 1)),
    }
    const files = components.flatMap((component) => Object.entries(manifestFile(component, plane)))
    const kubelet = unit(
      "kubelet",
      {
        ...kubeletConfig(topology, address, address, zone, planeLabels),
        size: { ...controlPlaneSize(topology) },
        taints: topology.nodes > 0 ? planeTaints : [],
      },
      kubeletRestart,
    )
    const disk = {
      ...Object.fromEntries(files),
      ...(hasMember && stacked.length > 1 ? joinedDataDirectory(stacked, node) : {}),
      ...prePulled([
        ...components.map((component) => imageOf(component, plane.cluster)),
        ...(hasAddons(topology) ? addonImagesOf(topology) : []),
      ]),
    }
    const setup =
      index === 0 && hasAddons(topology)
        ? [
            {
              ...unit(
                "kubeadm",
                {
                  server: address,
                  ...(topology.addons && { optionalAddons: topology.addons }),
                  objects: addonsAt(
                    [
                      ...withPodNetwork(
                        topology,
                        profileOf(topology).addons(endpointOf(topology), clusterCidr),
                        clusterCidr,
                      ),
                      ...(hasCloud(topology) ? csiAddon(endpointOf(topology)) : []),
                      ...(topology.autoscaledNodes ? clusterAutoscaler : []),
                      ...(topology.environment ? localPathAddon(endpointOf(topology)) : []),
                    ],
                    releaseOf(topology),
                  ),
                },
                componentRestart,
              ),
              hidden: true as const,
            },
          ]
        : []
    return {
      ...host(name, facts, [kubelet, runtime(topology), ...setup, consoleUnit, agentUnit, monitorUnit], 0 as Micros),
      fileManaged: components.map(staticPodComponent),
      disk,
    }
  }
  const configs: Readonly<Record<PlanePart, Json>> = {
    etcd: { others: addressesOf(stacked.toSpliced(index, 1)) },
    "kube-apiserver": hasMember ? {} : { etcd: etcdServers.map((server) => server.address) },
    "kube-controller-manager": { server: address, clusterCidr, limited },
    "kube-scheduler": { server: address, limited },
  }
  return host(
    name,
    facts,
    [...components.map((component) => unit(component, configs[component], componentRestart)), consoleUnit, agentUnit],
    0 as Micros,
  )
}

export const stackedMembers = (topology: Topology): readonly NodeSettings[] =>
  Array.from({ length: topology.etcdTopology === "external" ? 0 : topology.etcd }, (_, i) => ({
    name: planeName(topology, i),
    address: planeAddress(topology, i),
  }))

/**
 * A machine of an external etcd cluster. Normally etcd takes its flags from a systemd service file. If the API servers
 * are not static Pods, the cluster has no certificates, so etcd gets no such file and is told its peers directly.
 */
function etcdMachine(topology: Topology, index: number): HostSpec {
  const members = externalMembers(topology)
  const own = members[index] as NodeSettings
  const service = topology.controlPlane === "pods" && hasKubelets(topology)
  const config = service ? { service } : { others: addressesOf(members.toSpliced(index, 1)) }
  const facts = { role: "etcd", zone: zoneName(index % topology.zones), address: own.address }
  return {
    ...host(own.name, facts, [unit("etcd", config, runtimeRestart), consoleUnit, agentUnit], 0 as Micros),
    disk: service ? serviceFile(members, own) : {},
  }
}

/** The kubeadm configuration that the cluster was set up with. */
export function clusterSettingsOf(topology: Topology): ClusterSettings {
  // A negative `--kube-api-qps` turns off a component's client rate limit.
  const rates = topology.clientLimits ? {} : { "kube-api-qps": "-1" }
  return {
    ...defaultSettings,
    version: formatRelease(releaseOf(topology)),
    endpoint: endpointOf(topology),
    podSubnet: clusterCidrOf(topology),
    ...(topology.etcdTopology === "external" ? { externalEtcd: externalMembers(topology).map(clientUrlOf) } : {}),
    extraArgs: { "kube-controller-manager": rates, "kube-scheduler": rates },
  }
}

const clusterCidrOf = ({ nodes, autoscaledNodes = 0 }: Topology): string =>
  nodes + autoscaledNodes > smallClusterNodesMax ? "10.128.0.0/11" : "10.244.0.0/16"

const addressesOf = (nodes: readonly NodeSettings[]): Readonly<Record<string, string>> =>
  Object.fromEntries(nodes.map(({ name, address }) => [name, address]))

function planeName({ controlPlanes, environment }: Topology, index: number): string {
  if (environment) return "controlplane"
  return controlPlanes === 1 ? "control-plane" : `control-plane-${index + 1}`
}

function componentsOf(topology: Topology, index: number): readonly PlanePart[] {
  const { without } = topology
  const components: readonly [PlanePart, boolean][] = [
    ["etcd", index < stackedMembers(topology).length],
    ["kube-apiserver", true],
    ["kube-controller-manager", !without.includes("controllers")],
    ["kube-scheduler", !without.includes("scheduler")],
  ]
  return components.flatMap(([component, isEnabled]) => (isEnabled ? [component] : []))
}

/** kubeadm labels a control plane Node after it has registered. Here the kubelet registers it with these labels. */
const planeLabels = {
  "node-role.kubernetes.io/control-plane": "",
  "node.kubernetes.io/exclude-from-external-load-balancers": "",
}
const planeTaints = [{ key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" }]

/**
 * A control plane component that runs as a static Pod. Stopping it moves its manifest out of the folder that the
 * kubelet watches.
 */
const staticPodComponent = (component: PlanePart): FileManagedProcess => ({
  name: component,
  file: manifestPath(component),
  stoppedFile: `/etc/kubernetes/stopped/${component}.yaml`,
})

function worker(topology: Topology, index: number, zone: string): HostSpec {
  const name = topology.environment ? `node${String(index + 1).padStart(2, "0")}` : `node-${index + 1}`
  const address = workerAddress(topology, index)
  const units = topology.without.includes("kubelets")
    ? []
    : [unit("kubelet", kubeletConfig(topology, endpointOf(topology), address, zone), kubeletRestart), runtime(topology)]
  return asInstance(topology, {
    ...host(
      name,
      { role: "worker", zone, address, ...nodeFacts(topology) },
      [...units, consoleUnit, agentUnit, monitorUnit],
      workersStart,
    ),
    ...(hasAddons(topology) ? { disk: prePulled(addonImagesOf(topology)) } : {}),
  })
}

/** What the programs in a node's containers take from the topology. */
const nodeFacts = (topology: Topology): JsonObject => ({
  ...(topology.delays.routing && { routingMicros: parseDuration(topology.delays.routing) ?? 0 }),
  ...(profileOf(topology).serverThreads && { serverThreads: true }),
})

function kubeletConfig(
  topology: Topology,
  server: string,
  address: string,
  zone: string,
  labels: Readonly<Record<string, string>> = {},
): JsonObject {
  const size = { ...topology.nodeSize } as Record<keyof NodeSize, Json>
  const topologyLabels = { "topology.kubernetes.io/region": "region-1", "topology.kubernetes.io/zone": zone }
  return {
    server,
    address,
    size,
    labels: { ...topologyLabels, ...labels },
    limited: topology.clientLimits,
    delays: delaysOf(topology),
    ...(profileOf(topology).protectedKubelets && { protectsServer: true }),
  }
}

/** The container runtime, which provides the kubelet with sandboxes, containers and images. */
const runtime = (topology: Topology): Unit =>
  unit("containerd", { registry: registryAddress, ...delaysOf(topology) }, runtimeRestart)

/** The topology's overrides of how long runtime operations take. */
function delaysOf({ delays }: Topology): JsonObject {
  const own = Object.entries(delays).filter(([work]) => work !== "routing")
  return Object.fromEntries(own.map(([work, delay]) => [`${work}Micros`, parseDuration(delay) ?? 0]))
}

/** The load balancer in front of the API servers: a separate machine in the first control plane's zone. */
function balancer(topology: Topology): HostSpec {
  const servers = addressesOf(
    Array.from({ length: topology.controlPlanes }, (_, i) => ({
      name: planeName(topology, i),
      address: planeAddress(topology, i),
    })),
  )
  const machine = (...units: readonly Unit[]): HostSpec =>
    host("load-balancer", { role: "load-balancer", zone: zoneName(0), address: balancerAddress }, units, 0 as Micros)
  if (!profileOf(topology).haproxyConfig)
    return machine(unit("haproxy", { port: 6443, servers: Object.values(servers) }, componentRestart))
  return {
    ...machine(unit("haproxy", {}, runtimeRestart), consoleUnit, agentUnit),
    disk: haproxyFiles(topology.prepared === false ? undefined : servers),
  }
}

/** The API address for clients outside the control plane (kubeadm's `controlPlaneEndpoint`). */
const endpointOf = (topology: Topology): string => (hasBalancer(topology) ? balancerAddress : planeAddress(topology, 0))

/** The image registry. Like Docker Hub, it is outside the datacenter. */
export const registry = ({ images }: Topology): HostSpec =>
  host(
    "registry",
    { role: "registry", zone: "", address: registryAddress },
    [unit("registry", images ? { declared: images } : {}, componentRestart)],
    0 as Micros,
  )

/**
 * The source of user traffic: a machine outside the datacenter that is on the cluster network, like a node without a
 * kubelet. Its kube-proxy only installs the rules of a real node: see `machine/net/shared-rules.ts`.
 */
const users = (topology: Topology): HostSpec =>
  host(
    "users",
    { role: "users", zone: "", address: usersAddress },
    [
      unit(
        "kindnetd",
        { server: endpointOf(topology), ...(mayLackKindnet(topology) && { routesOnly: true }) },
        componentRestart,
      ),
      unit("kube-proxy", { server: endpointOf(topology), clusterCidr: clusterCidrOf(topology) }, componentRestart),
      unit(
        "traffic",
        { address: usersAddress, ...(profileOf(topology).randomArrivals && { arrivals: "random" }) },
        componentRestart,
      ),
    ],
    usersStart,
  )

/**
 * The laptop reaches Service and Pod addresses through the control plane machine, as over a VPN, and uses the cluster's
 * DNS.
 */
const routesOfLaptop = (topology: Topology): Json =>
  tunnelledRanges(topology).map((to) => ({ to, via: planeAddress(topology, 0), device: "tun0" }))
const tunnelledRanges = (topology: Topology): readonly string[] =>
  hasAddons(topology) ? [serviceCidr, clusterCidrOf(topology)] : []
const resolvConf = `search default.svc.${clusterDns.domain} svc.${clusterDns.domain} ${clusterDns.domain}\nnameserver ${clusterDns.address}\noptions ndots:5\n`

/** The learner's machine, outside the datacenter. It has a kubeconfig and example manifests. */
const laptop = (topology: Topology, machines: readonly HostSpec[]): HostSpec => ({
  ...host(
    "laptop",
    { role: "laptop", zone: "", address: laptopAddress },
    [
      unit("terminal", { server: endpointOf(topology), routes: routesOfLaptop(topology) }, componentRestart),
      { ...unit("director", {}, componentRestart), hidden: true },
      agentUnit,
      ...(profileOf(topology).browser ? [browserUnit(topology)] : []),
    ],
    0 as Micros,
  ),
  disk: {
    ...laptopDisk(endpointOf(topology), profileOf(topology).examples),
    ...profileOf(topology).laptopFiles(endpointOf(topology)),
    ...(profileOf(topology).optionalAddons && optionalAddonFiles),
    "/etc/hosts": hostsFile(machines, topology.examHosts ? examClientName : "laptop"),
    ...(hasAddons(topology) ? { "/etc/resolv.conf": resolvConf } : {}),
  },
})

/** It starts with its first input. */
const browserUnit = (topology: Topology): Unit => ({
  ...unit("browser", { tunnelled: tunnelledRanges(topology) }, componentRestart),
  hidden: true,
  inputPrefix: "browser/",
})

/** /etc/hosts with the names of the initial machines. Machines that are added later are not listed. */
const hostsFile = (machines: readonly HostSpec[], ownName: string): string =>
  `127.0.0.1\tlocalhost ${ownName}\n${machines.map(({ name, facts }) => `${textAt(facts, "address")}\t${name}\n`).join("")}`

const laptopDisk = (endpoint: string, examples: Profile["examples"]): Readonly<Record<string, string>> => ({
  "/home/learner/.kube/config": toYaml(kubeconfigOf(`https://${endpoint}:6443`, "admin-token", rootCertificate)),
  ...Object.fromEntries(Object.entries(examples).map(([name, text]) => [`/home/learner/${name}`, text])),
})

const unit = (program: string, config: Json, restartMicros: Micros): Unit => ({
  name: program,
  program,
  config,
  restartMicros,
})

/** Workers start once the control plane responds, as in a manual setup. */
const workersStart = millis(1_800)
/** When the machine that sends user traffic starts. The cluster cannot serve traffic any earlier. */
const usersStart = seconds(3)

// Real machines take half a minute to boot. Booting is shortened, because lessons are about what follows it.
const host = (name: string, facts: HostSpec["facts"], units: readonly Unit[], startMicros: Micros): HostSpec => ({
  name,
  facts,
  units,
  fsyncMicros: millis(1),
  startMicros,
  bootMicros: seconds(5),
})

const balancerAddress = "10.0.0.5"

const laptopAddress = "10.0.8.10"

const examBaseAddress = "10.0.8.11"

const registryAddress = "10.0.8.20"

/** Labs quote the addresses that Killercoda's machines have. */
const planeAddress = ({ environment }: Topology, index: number): string =>
  environment ? "172.30.1.2" : `10.0.0.${10 + index}`

/** The IP address of a worker. Addresses count upward from 10.0.16.11, with 250 in each /24. */
const workerAddress = ({ environment }: Topology, index: number): string =>
  environment
    ? `172.30.${2 + Math.floor(index / 250)}.${2 + (index % 250)}`
    : `10.0.${16 + Math.floor((index + 10) / 250)}.${((index + 10) % 250) + 1}`
