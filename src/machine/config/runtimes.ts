// The container runtimes that a node can have. https://kubernetes.io/docs/setup/production-environment/container-runtimes/
import { runtimeNames, type RuntimeName } from "../../core/base/runtime-names.ts"

export { runtimeNames, type RuntimeName }

export interface Runtime {
  readonly version: string
  /** The path of its CRI socket. */
  readonly socket: string
  /** The systemd units that a CRI call passes through. The first listens on the socket, and the last owns the containers. */
  readonly units: readonly [string, ...string[]]
}

export const runtimes: Readonly<Record<RuntimeName, Runtime>> = {
  containerd: { version: "2.1.4", socket: "/run/containerd/containerd.sock", units: ["containerd"] },
  "cri-o": { version: "1.36.0", socket: "/run/crio/crio.sock", units: ["crio"] },
  docker: { version: "28.5.2", socket: "/run/cri-dockerd.sock", units: ["cri-docker", "docker"] },
}

export const runtimeUnits: readonly string[] = runtimeNames.flatMap((name) => runtimes[name].units)

/** Where dockerd serves the Docker Engine API, which is not the CRI. */
export const dockerSocket = "/run/docker.sock"

/** The runtime's endpoint as kubeadm writes it. */
export const endpointOf = (name: RuntimeName): string => `unix:///var${runtimes[name].socket}`

/** /var/run is a link to /run. */
export const socketAt = (endpoint: string): string =>
  endpoint.replace(/^unix:\/\//, "").replace(/^\/var\/run\//, "/run/")

export const runtimeAt = (endpoint: string): RuntimeName | undefined =>
  runtimeNames.find((name) => runtimes[name].socket === socketAt(endpoint))

export const runtimeOfContainer = (id: string): RuntimeName =>
  runtimeNames.find((name) => id.startsWith(name)) ?? "containerd"

/** The Debian packages of the runtimes, by name. */
export const runtimePackages = {
  "containerd.io": { unit: "containerd", version: "2.1.4-1", needs: [], starts: true },
  "cri-o": { unit: "crio", version: "1.36.0-1.1", needs: [], starts: false },
  "docker-ce": { unit: "docker", version: "5:28.5.2-1", needs: ["containerd.io"], starts: true },
  "cri-dockerd": { unit: "cri-docker", version: "0.3.21", needs: ["containerd.io", "docker-ce"], starts: true },
} as const
export type RuntimePackage = keyof typeof runtimePackages

export const runtimePackageNames = Object.keys(runtimePackages) as readonly RuntimePackage[]

/** The disk entry that marks a package as installed. */
export const runtimePackageKey = (name: RuntimePackage): string => `dpkg/${name}`

/** The image of a Pod's sandbox. */
export const pauseImage = "registry.k8s.io/pause:3.10.2"

export const containerdConfigPath = "/etc/containerd/config.toml"

export const defaultContainerdConfig = `# An excerpt of containerd's defaults. Only disabled_plugins is simulated.
version = 3
root = '/var/lib/containerd'
state = '/run/containerd'
disabled_plugins = []
`

/** The configuration in Docker's containerd package. Docker Engine does not use the CRI. */
export const packagedContainerdConfig = 'disabled_plugins = ["cri"]\n'

export const crictlConfigPath = "/etc/crictl.yaml"
