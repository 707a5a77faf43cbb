import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { clusterDns, nodeResolver } from "../../../machine/net/resolver.ts"
import { nodeResolvConf } from "../../../machine/containers/files/host-files.ts"

const serversMax = 3
const searchMax = 32

/** `clusterDNS` and `clusterDomain` of the kubelet's configuration. */
export type ClusterDns = {
  readonly servers: readonly string[]
  readonly domain: string
}

const defaultDns: ClusterDns = { servers: [clusterDns.address], domain: clusterDns.domain }

interface DnsConfig {
  readonly nameservers?: readonly string[]
  readonly searches?: readonly string[]
  readonly options?: readonly { readonly name?: string; readonly value?: string }[]
}

/**
 * Generates a container's /etc/resolv.conf, /etc/hosts and /etc/hostname, keyed by path. Upstream:
 * pkg/kubelet/network/dns, ensureHostsFile.
 */
export function dnsFilesOf(pod: Pod, address: string, dns = defaultDns): Readonly<Record<string, string>> {
  const hostname = hostNameOf(pod)
  return {
    "/etc/resolv.conf": resolvConf(pod, dns),
    "/etc/hosts": hostsFile(pod, address, hostname, dns.domain),
    "/etc/hostname": `${hostname}\n`,
  }
}

/**
 * The hostname inside a Pod's containers: the node's name with `hostNetwork`, otherwise `spec.hostname`. Defaults to
 * the Pod's name.
 */
export const hostNameOf = ({ spec, metadata }: Pod): string =>
  (spec.hostNetwork ? spec.nodeName : spec.hostname) ?? metadata.name

function resolvConf({ spec, metadata }: Pod, { servers: clusterServers, domain }: ClusterDns): string {
  const { dnsPolicy = "ClusterFirst", hostNetwork = false } = spec
  const config = spec.dnsConfig as DnsConfig | undefined
  const wantsCluster = dnsPolicy === "ClusterFirstWithHostNet" || (dnsPolicy === "ClusterFirst" && !hostNetwork)
  // If no `clusterDNS` servers are configured, the kubelet falls back to `dnsPolicy: Default`, which uses the node's
  // resolver.
  const isCluster = wantsCluster && clusterServers.length > 0
  if (!isCluster && dnsPolicy !== "None" && !config) return nodeResolvConf
  const servers = isCluster ? clusterServers : dnsPolicy === "None" ? [] : [nodeResolver]
  const searches =
    isCluster && domain !== "" ? [`${metadata.namespace ?? "default"}.svc.${domain}`, `svc.${domain}`, domain] : []
  const options = new Map([
    ...(isCluster ? [["ndots", "5"] as const] : []),
    ...(config?.options ?? []).flatMap(({ name, value }) => (name ? [[name, value ?? ""] as const] : [])),
  ])
  const lines = [
    ["search", ...new Set([...searches, ...(config?.searches ?? [])])].slice(0, searchMax + 1),
    ...[...new Set([...servers, ...(config?.nameservers ?? [])])]
      .slice(0, serversMax)
      .map((server) => ["nameserver", server]),
    ["options", ...[...options].map(([name, value]) => (value === "" ? name : `${name}:${value}`))],
  ]
  return lines.flatMap((words) => (words.length > 1 ? [`${words.join(" ")}\n`] : [])).join("")
}

function hostsFile({ spec, metadata }: Pod, address: string, hostname: string, clusterDomain: string): string {
  const aliases =
    (spec.hostAliases as readonly { readonly ip: string; readonly hostnames?: readonly string[] }[] | undefined) ?? []
  const domain = `${spec.subdomain}.${metadata.namespace}.svc.${clusterDomain}`
  const names = spec.subdomain && !spec.hostNetwork ? `${hostname}.${domain}\t${hostname}` : hostname
  const own = `${spec.hostNetwork ? "127.0.1.1" : address}\t${names}`
  const lines = [
    `# Kubernetes-managed hosts file${spec.hostNetwork ? " (host network)" : ""}.`,
    "127.0.0.1\tlocalhost",
    "::1\tlocalhost ip6-localhost ip6-loopback",
    own,
    ...aliases.map(({ ip, hostnames = [] }) => `${ip}\t${hostnames.join("\t")}`),
  ]
  return `${lines.join("\n")}\n`
}
