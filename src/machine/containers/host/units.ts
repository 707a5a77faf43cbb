import type { Micros } from "../../../core/base/time.ts"
import { isObject } from "../../../core/base/json.ts"
import { actorId, slotOf, type Context, type ProcessFacts } from "../../../core/sim/types.ts"
import { commandLine } from "../../config/systemd.ts"

/** The fields of a systemd unit file. */
interface UnitFile {
  readonly description: string
  readonly docs: string
  readonly command: string
}

const unitFiles: Readonly<Record<string, UnitFile>> = {
  kubelet: {
    description: "kubelet: The Kubernetes Node Agent",
    docs: "https://kubernetes.io/docs/",
    command:
      "/usr/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf --config=/var/lib/kubelet/config.yaml",
  },
  etcd: { description: "etcd key-value store", docs: "https://etcd.io/docs/", command: "/usr/local/bin/etcd" },
  haproxy: {
    description: "HAProxy Load Balancer",
    docs: "man:haproxy(1)",
    command: "/usr/sbin/haproxy -Ws -f /etc/haproxy/haproxy.cfg -p /run/haproxy.pid",
  },
  containerd: {
    description: "containerd container runtime",
    docs: "https://containerd.io",
    command: "/usr/bin/containerd",
  },
  crio: {
    description: "Container Runtime Interface for OCI (CRI-O)",
    docs: "https://github.com/cri-o/cri-o",
    command: "/usr/bin/crio",
  },
  docker: {
    description: "Docker Application Container Engine",
    docs: "https://docs.docker.com",
    command: "/usr/bin/dockerd -H fd:// --containerd=/run/containerd/containerd.sock",
  },
  "cri-docker": {
    description: "CRI Interface for Docker Application Container Engine",
    docs: "https://docs.mirantis.com",
    command: "/usr/bin/cri-dockerd --container-runtime-endpoint fd://",
  },
}

/** The default unit file, for a service that is not in `unitFiles`. It runs the binary with the service's name. */
const plainUnit = (name: string): UnitFile => ({
  description: name,
  docs: "https://github.com/kubernetes/kubernetes",
  command: `/usr/local/bin/${name}`,
})

export const unitFileOf = (name: string): UnitFile =>
  (Object.hasOwn(unitFiles, name) ? unitFiles[name] : undefined) ?? plainUnit(name)

/**
 * Whether a process is hidden from listings because it only exists in the simulator: the node shell itself, the
 * "kubeadm" process that sets up the cluster, and the agent that scenarios use.
 */
const isHidden = ({ name }: ProcessFacts): boolean => ["node-shell", "scenario-agent", "kubeadm"].includes(name)

/** The machine's systemd units, including those that are installed but were never started. */
export function unitsOf({ processes, machines, host, disk }: Context): readonly ProcessFacts[] {
  const packaged = (machines[host - 1]?.spec.units ?? []).filter(({ installedIf }) => installedIf !== undefined)
  const absent = packaged.filter(({ installedIf = "" }) => disk.read(installedIf) === undefined)
  const started = processes.filter((process) => process.parent === undefined && !isHidden(process))
  const unstarted = packaged
    .filter(({ name }) => !started.some((process) => process.name === name))
    .map(({ name, config }): ProcessFacts => ({
      id: actorId(host, 0),
      name,
      config,
      parent: undefined,
      condition: "ended",
      life: 0,
      since: 0 as Micros,
      stopped: true,
    }))
  return [...started, ...unstarted].filter(({ name }) => !absent.some((unit) => unit.name === name))
}

/** The running processes, except hidden ones. */
export const runningOn = ({ processes }: Pick<Context, "processes">): readonly ProcessFacts[] =>
  processes.filter((process) => process.condition !== "ended" && !isHidden(process))

/**
 * A process's PID, derived from its slot on the host and from `life`, the number of times it has been started. A
 * restarted service therefore gets a new PID.
 */
export const pidOf = ({ id, life }: Pick<ProcessFacts, "id" | "life">): number =>
  600 + slotOf(id) + (life - 1) * 2 ** 16

/** A process's command line. */
export function commandOf({ name, config, parent }: ProcessFacts, context: Context): string {
  const fromUnit = parent === undefined ? commandLine(context, name) : undefined
  if (fromUnit?.ok) return fromUnit.value.join(" ")
  const argv = isObject(config) && Array.isArray(config["argv"]) ? config["argv"].map(String) : []
  return parent === undefined ? unitFileOf(name).command : argv.join(" ") || name
}
