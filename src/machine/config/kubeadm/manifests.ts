// Generates the manifests of the control plane's static Pods, like `kubeadm init phase control-plane` and `kubeadm init
// phase etcd`.
import { toYaml } from "../../../core/api/yaml-writer.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import {
  clusterDomain,
  defaultSettings,
  kubernetesDirectory,
  pkiDirectory as pki,
  type ClusterSettings,
  type Component,
  type ExtraVolume,
  type Files,
  type NodeSettings,
} from "./settings.ts"

/** The cluster and node settings that a manifest depends on. */
export interface ManifestSettings {
  readonly cluster: ClusterSettings
  readonly node: NodeSettings
  /** etcd's `--initial-cluster`: the members' addresses by name. Defaults to this node alone. */
  readonly members?: Readonly<Record<string, string>>
}

export const imageOf = (
  component: Component,
  { version, etcdTag }: Pick<ClusterSettings, "version" | "etcdTag"> = defaultSettings,
): string => `registry.k8s.io/${component}:${component === "etcd" ? etcdTag : version}`

export const manifestPath = (component: Component): string => `${kubernetesDirectory}/manifests/${component}.yaml`

/** The manifest of one component's static Pod, as kubeadm 1.36 writes it. */
export const manifestFile = (component: Component, settings: ManifestSettings): Files => ({
  [manifestPath(component)]: toYaml(manifestOf(component, settings)),
})

function manifestOf(component: Component, settings: ManifestSettings): JsonObject {
  const { annotations = {}, cpu, memory, ports, probes, folders, flags } = componentSpecs[component](settings)
  const env = settings.cluster.extraEnvs?.[component] ?? []
  const volumes = withExtraVolumes(folders, settings.cluster.extraVolumes?.[component] ?? [])
  const args = Object.entries({ ...flags, ...settings.cluster.extraArgs?.[component] })
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([flag, value]) => `--${flag}=${value}`)
  const container = {
    name: component,
    image: imageOf(component, settings.cluster),
    imagePullPolicy: "IfNotPresent",
    command: [component, ...args],
    ...(env.length > 0 && { env }),
    ports: [{ containerPort: ports, name: "probe-port", protocol: "TCP" }],
    resources: { requests: { cpu, ...(memory === undefined ? {} : { memory }) } },
    volumeMounts: volumes.map(({ name, path, mountPath = path, readOnly }) => ({
      mountPath,
      name,
      ...(readOnly ? { readOnly } : {}),
    })),
    ...probesOf(probes),
  }
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      name: component,
      namespace: "kube-system",
      labels: { component, tier: "control-plane" },
      ...(Object.keys(annotations).length > 0 ? { annotations } : {}),
    },
    spec: {
      containers: [container],
      hostNetwork: true,
      priority: 2_000_001_000,
      priorityClassName: "system-node-critical",
      securityContext: { seccompProfile: { type: "RuntimeDefault" } },
      volumes: volumes.map(({ name, path, type }) => ({ name, hostPath: { path, type } })),
    },
  }
}

interface HostPathVolume {
  readonly name: string
  readonly path: string
  /** Defaults to `path`. */
  readonly mountPath?: string
  readonly type: string
  readonly readOnly?: boolean
}

function withExtraVolumes(own: readonly HostPathVolume[], extra: readonly ExtraVolume[]): readonly HostPathVolume[] {
  const added = extra.map(({ name, hostPath, mountPath, readOnly = false, pathType = "" }) => ({
    name,
    path: hostPath,
    mountPath,
    readOnly,
    type: pathType,
  }))
  return [...own.filter(({ name }) => !added.some((each) => each.name === name)), ...added]
}

interface ProbePaths {
  readonly host: string
  readonly scheme: "HTTP" | "HTTPS"
  readonly live: string
  readonly started: string
  /** Set only for components that kubeadm gives a readiness probe. */
  readonly ready?: string
}

interface ComponentSpec {
  readonly annotations?: Readonly<Record<string, string>>
  readonly cpu: string
  readonly memory?: string
  readonly ports: number
  readonly probes: ProbePaths
  readonly folders: readonly HostPathVolume[]
  readonly flags: Readonly<Record<string, string>>
}

const certificates: HostPathVolume = { name: "k8s-certs", path: pki, type: "DirectoryOrCreate", readOnly: true }
const kubeconfig = (name: string): HostPathVolume => ({
  name: "kubeconfig",
  path: `/etc/kubernetes/${name}.conf`,
  type: "FileOrCreate",
  readOnly: true,
})

const clientFlags = (name: string): Readonly<Record<string, string>> => ({
  "authentication-kubeconfig": kubeconfig(name).path,
  "authorization-kubeconfig": kubeconfig(name).path,
  "bind-address": "127.0.0.1",
  kubeconfig: kubeconfig(name).path,
  "leader-elect": "true",
})

const componentSpecs: Readonly<Record<Component, (settings: ManifestSettings) => ComponentSpec>> = {
  etcd: ({ node: { name, address }, members = { [name]: address } }) => ({
    annotations: { "kubeadm.kubernetes.io/etcd.advertise-client-urls": `https://${address}:2379` },
    cpu: "100m",
    memory: "100Mi",
    ports: 2381,
    probes: { host: "127.0.0.1", scheme: "HTTP", live: "/livez", started: "/readyz", ready: "/readyz" },
    folders: [
      { name: "etcd-data", path: "/var/lib/etcd", type: "DirectoryOrCreate" },
      { name: "etcd-certs", path: `${pki}/etcd`, type: "DirectoryOrCreate" },
    ],
    flags: {
      "advertise-client-urls": `https://${address}:2379`,
      "data-dir": "/var/lib/etcd",
      "initial-advertise-peer-urls": `https://${address}:2380`,
      "initial-cluster": Object.entries(members)
        .map(([member, at]) => `${member}=https://${at}:2380`)
        .join(","),
      "listen-client-urls": `https://127.0.0.1:2379,https://${address}:2379`,
      "listen-metrics-urls": "http://127.0.0.1:2381",
      "listen-peer-urls": `https://${address}:2380`,
      name,
      "cert-file": `${pki}/etcd/server.crt`,
      "client-cert-auth": "true",
      "feature-gates": "InitialCorruptCheck=true",
      "key-file": `${pki}/etcd/server.key`,
      "peer-cert-file": `${pki}/etcd/peer.crt`,
      "peer-client-cert-auth": "true",
      "peer-key-file": `${pki}/etcd/peer.key`,
      "peer-trusted-ca-file": `${pki}/etcd/ca.crt`,
      "snapshot-count": "10000",
      "trusted-ca-file": `${pki}/etcd/ca.crt`,
      "watch-progress-notify-interval": "5s",
    },
  }),
  "kube-apiserver": ({ cluster, node: { address } }) => ({
    annotations: { "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint": `${address}:6443` },
    cpu: "250m",
    ports: 6443,
    probes: { host: address, scheme: "HTTPS", live: "/livez", started: "/livez", ready: "/readyz" },
    folders: [certificates],
    flags: {
      "advertise-address": address,
      "allow-privileged": "true",
      "authorization-mode": "Node,RBAC",
      "client-ca-file": `${pki}/ca.crt`,
      "enable-admission-plugins": "NodeRestriction",
      "enable-bootstrap-token-auth": "true",
      "etcd-cafile": `${pki}/etcd/ca.crt`,
      "etcd-certfile": `${pki}/apiserver-etcd-client.crt`,
      "etcd-keyfile": `${pki}/apiserver-etcd-client.key`,
      "etcd-servers": cluster.externalEtcd?.join(",") ?? "https://127.0.0.1:2379",
      "kubelet-client-certificate": `${pki}/apiserver-kubelet-client.crt`,
      "kubelet-client-key": `${pki}/apiserver-kubelet-client.key`,
      "kubelet-preferred-address-types": "InternalIP,ExternalIP,Hostname",
      "proxy-client-cert-file": `${pki}/front-proxy-client.crt`,
      "proxy-client-key-file": `${pki}/front-proxy-client.key`,
      "requestheader-allowed-names": "front-proxy-client",
      "requestheader-client-ca-file": `${pki}/front-proxy-ca.crt`,
      "requestheader-extra-headers-prefix": "X-Remote-Extra-",
      "requestheader-group-headers": "X-Remote-Group",
      "requestheader-username-headers": "X-Remote-User",
      // Orrery only: the API server serves node and Pod metrics itself. Real clusters run metrics-server.
      "runtime-config": "metrics.k8s.io/v1beta1=true",
      "secure-port": "6443",
      "service-account-issuer": `https://kubernetes.default.svc.${clusterDomain}`,
      "service-account-key-file": `${pki}/sa.pub`,
      "service-account-signing-key-file": `${pki}/sa.key`,
      "service-cluster-ip-range": cluster.serviceSubnet,
      "tls-cert-file": `${pki}/apiserver.crt`,
      "tls-private-key-file": `${pki}/apiserver.key`,
    },
  }),
  "kube-controller-manager": ({ cluster: { podSubnet, serviceSubnet } }) => ({
    cpu: "200m",
    ports: 10257,
    probes: { host: "127.0.0.1", scheme: "HTTPS", live: "/healthz", started: "/healthz" },
    folders: [certificates, kubeconfig("controller-manager")],
    flags: {
      ...clientFlags("controller-manager"),
      ...(podSubnet === ""
        ? {}
        : { "allocate-node-cidrs": "true", "cluster-cidr": podSubnet, "service-cluster-ip-range": serviceSubnet }),
      "client-ca-file": `${pki}/ca.crt`,
      "cluster-name": "kubernetes",
      "cluster-signing-cert-file": `${pki}/ca.crt`,
      "cluster-signing-key-file": `${pki}/ca.key`,
      controllers: "*,bootstrapsigner,tokencleaner",
      "requestheader-client-ca-file": `${pki}/front-proxy-ca.crt`,
      "root-ca-file": `${pki}/ca.crt`,
      "service-account-private-key-file": `${pki}/sa.key`,
      "use-service-account-credentials": "true",
    },
  }),
  "kube-scheduler": () => ({
    cpu: "100m",
    ports: 10259,
    probes: { host: "127.0.0.1", scheme: "HTTPS", live: "/livez", started: "/livez", ready: "/readyz" },
    folders: [kubeconfig("scheduler")],
    flags: clientFlags("scheduler"),
  }),
}

/**
 * kubeadm's probes. A component has four minutes to start, is restarted after 80 s of failed liveness probes, and is
 * probed for readiness every second.
 */
function probesOf({ host, scheme, live, started, ready }: ProbePaths): JsonObject {
  const get = (path: string): JsonObject => ({
    httpGet: { host, path, port: "probe-port", scheme },
    timeoutSeconds: 15,
  })
  return {
    livenessProbe: { ...get(live), failureThreshold: 8, initialDelaySeconds: 10, periodSeconds: 10 },
    ...(ready === undefined ? {} : { readinessProbe: { ...get(ready), failureThreshold: 3, periodSeconds: 1 } }),
    startupProbe: { ...get(started), failureThreshold: 24, initialDelaySeconds: 10, periodSeconds: 10 },
  }
}
