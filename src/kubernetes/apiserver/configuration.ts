// kube-apiserver's startup configuration.
import { kubeletTlsOf } from "./nodes/kubelet-tls.ts"
import { goQuote } from "../../core/api/go-text.ts"
import { parseAddress, parseCidr, sizeOf } from "../../core/base/cidr.ts"
import { seconds } from "../../core/base/time.ts"
import { invalidArgument, type Flags } from "../../machine/config/flags.ts"
import { addressOf } from "../../machine/config/kubeconfig.ts"
import { portMax } from "../../machine/config/serving.ts"
import {
  fail,
  flagsOf,
  reportNotSimulated,
  requireBundle,
  requireFile,
  requireKeyPair,
  StartupError,
  type Startup,
} from "../../machine/config/startup.ts"
import { admissionOf } from "./admission/selection.ts"
import { defaults, type ApiServerConfig } from "./config.ts"
import { knownFlags } from "./known-flags.ts"
import { tokenSettingsOf } from "./access/token-settings.ts"
import { auditOf } from "./audit-log/configuration.ts"
import { encryptionOf } from "./encryption/configuration.ts"

type Settings = Partial<ApiServerConfig>

const metricsApi = "metrics.k8s.io/v1beta1=true"
const listWeightMax = 10_000

/** kubeadm's values for flags of which only that value is simulated. */
const assumed = {
  "allow-privileged": "true",
  "bind-address": "0.0.0.0",
  "kubelet-preferred-address-types": "InternalIP,ExternalIP,Hostname",
  "requestheader-allowed-names": "front-proxy-client",
  "requestheader-extra-headers-prefix": "X-Remote-Extra-",
  "requestheader-group-headers": "X-Remote-Group",
  "requestheader-username-headers": "X-Remote-User",
}

export function readApiServerConfig(startup: Startup): Settings & { readonly healthPorts: readonly number[] } {
  const flags = flagsOf(startup, "kube-apiserver", knownFlags)
  const securePort = flags.number("secure-port") ?? defaults.securePort
  if (securePort < 1 || securePort > portMax)
    fail(`--secure-port ${securePort} must be between 1 and ${portMax}, inclusive. It cannot be turned off with 0`)
  const runtimeConfig = flags.list("runtime-config") ?? []
  const settings = {
    securePort,
    healthPorts: [securePort],
    advertiseAddress: `${advertisedAddressOf(startup, flags)}:${securePort}`,
    nodePorts: nodePortsOf(flags),
    serviceCidr: serviceCidrOf(flags),
    admission: admissionOf(startup, flags),
    metrics: runtimeConfig.includes(metricsApi),
    ...accessOf(startup, flags),
    ...etcdOf(startup, flags),
    ...limitsOf(flags),
    listWeight: Math.min(listWeightMax, Math.max(1, Math.floor(Number(startup.env["ORRERY_LIST_WEIGHT"])) || 1)),
    kubeletTls: kubeletTlsOf(startup, flags),
    accountTokens: tokenSettingsOf(startup, flags),
    audit: auditOf(startup, flags),
    encryption: encryptionOf(startup, flags),
  }
  checkOtherFiles(startup, flags)
  // admission/configuration.ts reads this file.
  flags.text("admission-control-config-file")
  flags.assume(assumed)
  const apis = runtimeConfig.flatMap((entry) => (entry === metricsApi ? [] : `--runtime-config=${entry}`))
  reportNotSimulated(startup, [...flags.unread(), ...apis])
  return settings
}

/** The address that the Service `kubernetes` gets as its endpoint. It need not be one on which the server listens. */
function advertisedAddressOf(startup: Startup, flags: Flags): string {
  const flag = "advertise-address"
  const text = flags.text(flag)
  if (!text || text === "0.0.0.0") return startup.address
  const address = parseAddress(text)
  if (!address) throw new StartupError(invalidArgument(flag, text, `failed to parse IP: ${goQuote(text)}`), true)
  if (address.family === 6) fail("an IPv6 --advertise-address is not simulated")
  return text
}

/** "30000-32767", "30000+2767" or one port. Upstream: PortRange of apimachinery. */
function nodePortsOf(flags: Flags): ApiServerConfig["nodePorts"] {
  const flag = "service-node-port-range"
  const text = flags.text(flag)
  if (!text) return defaults.nodePorts
  const invalid = (problem: string): never => {
    throw new StartupError(invalidArgument(flag, text, problem), true)
  }
  const [base = 0, second = base] = text
    .split(/[-+]/, 2)
    .map((part) =>
      /^\d+$/.test(part) ? Number(part) : invalid(`strconv.Atoi: parsing ${goQuote(part)}: invalid syntax`),
    )
  const last = text.includes("+") ? base + second : second
  if (base > portMax || last > portMax) invalid(`the port range cannot be greater than ${portMax}: ${text}`)
  if (last < base) invalid(`end port cannot be less than start port: ${text}`)
  return { base, size: last - base + 1 }
}

const serviceAddressesMin = 8n

function serviceCidrOf(flags: Flags): string {
  const ranges = flags.list("service-cluster-ip-range") ?? []
  const [cidr] = ranges.map(
    (range, i) => parseCidr(range) ?? fail(`service-cluster-ip-range[${i}] is not a valid cidr`),
  )
  if (ranges.length > 1 || cidr?.family === 6) fail("an IPv6 or dual-stack --service-cluster-ip-range is not simulated")
  if (cidr && sizeOf(cidr) < serviceAddressesMin)
    fail(
      `error determining service IP ranges for primary service cidr: the service cluster IP range must be at least ${serviceAddressesMin} IP addresses`,
    )
  return ranges[0] ?? "10.0.0.0/24"
}

const modes = ["AlwaysAllow", "AlwaysDeny", "ABAC", "Webhook", "RBAC", "Node"]

function accessOf(startup: Startup, flags: Flags): Settings {
  if (flags.text("authorization-config")) fail("--authorization-config is not simulated: use --authorization-mode")
  const given = flags.list("authorization-mode") ?? []
  const authorizers = given.length > 0 ? given : ["AlwaysAllow"]
  if (new Set(given).size < given.length)
    fail(`authorization-mode [${given.map(goQuote).join(" ")}] has mode specified more than once`)
  for (const mode of authorizers) {
    if (!modes.includes(mode)) fail(`authorization-mode ${goQuote(mode)} is not a valid mode`)
    if (mode === "Webhook" && !flags.text("authorization-webhook-config-file"))
      fail("authorization-mode Webhook's authorization config file not passed")
    if (mode === "ABAC" && !flags.text("authorization-policy-file"))
      fail("authorization-mode ABAC's authorization policy file not passed")
    if (mode === "Webhook" || mode === "ABAC") reportNotSimulated(startup, [`authorization mode ${mode}`])
  }
  const wantsAnonymous = flags.bool("anonymous-auth") ?? true
  const allowsAll = authorizers.includes("AlwaysAllow")
  if (wantsAnonymous && allowsAll)
    startup.log(
      "W",
      "authentication.go:848] AnonymousAuth is not allowed with the AlwaysAllow authorizer. Resetting AnonymousAuth to false. You should use a different authorizer",
    )
  const [certificate, key] = [flags.text("tls-cert-file"), flags.text("tls-private-key-file")]
  if (!certificate || !key)
    fail("a self-signed serving certificate is not simulated: set --tls-cert-file and --tls-private-key-file")
  const [clientCa, tokenFile] = [flags.text("client-ca-file"), flags.text("token-auth-file")]
  if (clientCa) requireFile(startup, clientCa)
  return {
    authorizers,
    bootstrapTokens: flags.bool("enable-bootstrap-token-auth") ?? false,
    anonymousAuth: wantsAnonymous && !allowsAll,
    certificate: requireKeyPair(startup, certificate, key).certificate,
    clientAuthority: clientCa
      ? requireBundle(startup, clientCa, `error loading CA bundle for "client-ca-bundle::${clientCa}"`)
      : "",
    tokens: { ...defaults.tokens, ...(tokenFile ? tokensIn(startup, tokenFile) : {}) },
  }
}

/** Each line is `token,user,uid`, and optionally the groups in quotes. */
function tokensIn(startup: Startup, path: string): ApiServerConfig["tokens"] {
  const lines = requireFile(startup, path).split("\n")
  const entries = lines.filter(Boolean).map((line) => {
    const columns = line.split(",")
    const [token = "", name = "", uid = "", ...rest] = columns
    if (columns.length < 3)
      fail(`token file '${path}' must have at least 3 columns (token, user name, user uid), found ${columns.length}`)
    const groups = rest[0]?.startsWith('"') ? rest.map((group) => group.replaceAll('"', "")) : rest.slice(0, 1)
    return [token, { name, uid, groups: [...groups, "system:authenticated"] }] as const
  })
  return Object.fromEntries(entries)
}

function etcdOf(startup: Startup, flags: Flags): Settings {
  const urls = flags.list("etcd-servers") ?? []
  if (urls.length === 0) fail("--etcd-servers must be specified")
  const members = urls.map((url) => addressOf(startup, url, "443") ?? { server: `${url}:443`, serverName: url })
  const [authority, certificate, key] = ["cafile", "certfile", "keyfile"].map((file) => flags.text(`etcd-${file}`))
  const prefix = "error creating storage factory"
  const tls = {
    authority: authority ? requireFile(startup, authority, prefix) : "",
    ...(certificate && key ? { certificate: requireKeyPair(startup, certificate, key, prefix).certificate } : {}),
  }
  return {
    etcd: members.map(({ server }) => server),
    etcdTls: members.map(({ serverName }, i) =>
      urls[i]?.startsWith("http://") ? { serverName, grpc: true, plain: true } : { ...tls, serverName, grpc: true },
    ),
  }
}

function limitsOf(flags: Flags): Settings {
  const eventTtl = flags.duration("event-ttl")
  const inFlight = (flag: string, fallback: number): number => {
    const limit = flags.number(flag) ?? fallback
    if (limit < 0) fail(`--${flag} can not be negative value`)
    return limit === 0 ? Number.MAX_SAFE_INTEGER : limit
  }
  return {
    readingMax: inFlight("max-requests-inflight", defaults.readingMax),
    writingMax: inFlight("max-mutating-requests-inflight", defaults.writingMax),
    eventTtlSeconds: eventTtl && eventTtl > 0 ? Math.ceil(eventTtl / seconds(1)) : defaults.eventTtlSeconds,
  }
}

/** The server does not start without these, although it does not use them. */
function checkOtherFiles(startup: Startup, flags: Flags): void {
  const frontProxyCa = flags.text("requestheader-client-ca-file")
  if (frontProxyCa) requireBundle(startup, frontProxyCa)
  const pairs = {
    "proxy-client-cert-file": "proxy-client-key-file",
  }
  for (const pair of Object.entries(pairs)) {
    const [certificate, key] = pair.map((flag) => flags.text(flag))
    if (certificate && key) requireKeyPair(startup, certificate, key)
  }
}
