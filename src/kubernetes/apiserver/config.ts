import { defaultConfiguration, type PodSecurityConfiguration } from "../../core/api/pod-security/configuration.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { isObject, type Json } from "../../core/base/json.ts"
import type { User } from "../../machine/net/http.ts"
import { simulatedRelease, type Release } from "../../core/base/release.ts"
import { micros, minutes, seconds, type Micros } from "../../core/base/time.ts"
import type { ClientTls } from "../../machine/net/tls.ts"
import { nodePorts, serviceCidr } from "./services/ranges.ts"
import { defaultTokenSettings, type TokenSettings } from "./access/token-settings.ts"
import type { AuditConfig } from "./audit-log/configuration.ts"
import type { EncryptionConfig } from "./encryption/providers.ts"

/** The configuration of an API server: the kube-apiserver flags that are simulated. */
export interface ApiServerConfig {
  /** Addresses of etcd's members. If empty, the member on the server's own host is used. */
  readonly etcd: readonly string[]
  /** `--advertise-address`, with the port. */
  readonly advertiseAddress: string
  /** Simulated processing time per request, excluding time spent waiting for etcd. */
  readonly handlingMicros: Micros
  /** Maximum number of audit entries to keep. */
  readonly auditMax: number
  /** `readingMax` is `--max-requests-inflight`, and `writingMax` is `--max-mutating-requests-inflight`. */
  readonly readingMax: number
  readonly writingMax: number
  readonly bodyBytesMax: number
  /** Multiplies the cost of listing the whole cluster's Pods. Drills raise it, because they cannot run thousands. */
  readonly listWeight: number
  /**
   * The watch cache keeps changes for `historyMicros`, so that watches can resume. Regardless of age, it keeps at least
   * `historyMin` and at most `historyMax` revisions per resource.
   */
  readonly historyMicros: Micros
  readonly historyMin: number
  readonly historyMax: number
  readonly bookmarkMicros: Micros
  /** `--etcd-compaction-interval` */
  readonly compactionMicros: Micros
  /** Whether the API server serves metrics.k8s.io itself. There is no separate metrics-server process to do so. */
  readonly metrics: boolean
  /** From `--admission-control-config-file`. */
  readonly podSecurity: PodSecurityConfiguration
  /** The Kubernetes version that the server reports. Its behaviour is always that of `simulatedRelease`. */
  readonly release: Release
  /** `--event-ttl` */
  readonly eventTtlSeconds: number
  /** `--token-auth-file`: the users of static bearer tokens. */
  readonly tokens: Readonly<Record<string, User>>
  readonly accountTokens: TokenSettings
  readonly encryption: EncryptionConfig | null
  readonly audit: AuditConfig | null
  readonly securePort: number
  /** `--service-node-port-range` */
  readonly nodePorts: { readonly base: number; readonly size: number }
  /** `--service-cluster-ip-range`: the range of the default ServiceCIDR, if the server has to create it. */
  readonly serviceCidr: string
  /** `--authorization-mode` */
  readonly authorizers: readonly string[]
  readonly anonymousAuth: boolean
  /** `--enable-bootstrap-token-auth` */
  readonly bootstrapTokens: boolean
  /** The admission plugins and their settings. Null selects the plugins that kubeadm enables. */
  readonly admission: AdmissionSettings | null
  /**
   * The content of `--tls-cert-file`. Empty if the server was not configured from files, in which case it makes no TLS
   * handshakes and writes no log.
   */
  readonly certificate: string
  /** The content of `--client-ca-file`. */
  readonly clientAuthority: string
  /** TLS settings for each member in `etcd`. */
  readonly etcdTls: readonly ClientTls[]
  /** TLS settings for kubelets. Null if the server has no flags. */
  readonly kubeletTls: ClientTls | null
  /** The container that the server runs in, or empty if none. */
  readonly container: string
}

export interface AdmissionSettings {
  /** The names of the enabled plugins. */
  readonly plugins: readonly string[]
  readonly notReadySeconds: number
  readonly unreachableSeconds: number
}

export const securePort = 6443

export const defaults: ApiServerConfig = Object.freeze({
  accountTokens: defaultTokenSettings,
  encryption: null,
  audit: null,
  securePort,
  nodePorts,
  serviceCidr,
  authorizers: Object.freeze(["Node", "RBAC"]),
  anonymousAuth: true,
  bootstrapTokens: true,
  admission: null,
  certificate: "",
  clientAuthority: "",
  etcdTls: Object.freeze([]),
  kubeletTls: null,
  container: "",
  etcd: Object.freeze([]),
  advertiseAddress: "",
  handlingMicros: micros(500),
  auditMax: 1_000,
  readingMax: 400,
  writingMax: 200,
  listWeight: 1,
  bodyBytesMax: 3 * 1024 * 1024,
  historyMicros: seconds(75),
  historyMin: 100,
  historyMax: 102_400,
  bookmarkMicros: minutes(1),
  compactionMicros: minutes(5),
  metrics: false,
  podSecurity: deepFreeze(defaultConfiguration),
  release: simulatedRelease,
  eventTtlSeconds: 3_600,
  tokens: deepFreeze({
    "admin-token": { name: "kubernetes-admin", groups: ["system:masters", "system:authenticated"] },
  }),
})

/** How long a request waits for the watch cache to reach a revision: upstream's blockTimeout. */
export const freshnessTimeout = seconds(3)
/** Delay before retrying an unreachable etcd: gRPC's initial backoff. */
export const etcdRetryDelay = seconds(1)

/**
 * Reads the config that the server process was started with, and fills in defaults. `ownAddress` is the address of its
 * host.
 */
export function readConfig(config: Json, ownAddress: string): ApiServerConfig {
  const own = { ...defaults, advertiseAddress: `${ownAddress}:${securePort}` }
  const known = isObject(config) ? Object.entries(config).filter(([key]) => Object.hasOwn(defaults, key)) : []
  return Object.freeze({ ...own, ...Object.fromEntries(known) })
}
