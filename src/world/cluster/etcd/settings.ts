// Reads etcd's flags and TLS files. https://etcd.io/docs/v3.6/op-guide/configuration/
import { keyPairError } from "../../../core/api/x509/pki.ts"
import { etcdFlags } from "../../../machine/config/etcd-flags.ts"
import { type Flags, parseFlags } from "../../../machine/config/flags.ts"
import { fail, noSuchFile, StartupError } from "../../../machine/config/startup.ts"
import type { ProcessConfig } from "../../../machine/containers/programs/contract.ts"
import type { EtcdConfig } from "../../../kubernetes/etcd/config.ts"
import { foundingMembers, type ParsedUrl, parseUrl } from "../../../kubernetes/etcd/membership.ts"
import { ownAddress } from "../../../machine/net/host-network.ts"
import type { ServerTls } from "../../../machine/net/tls.ts"
import type { Context } from "../../../core/sim/types.ts"
import { commandOf, type Launch, onHost, readFile } from "./launch.ts"

/** The ports that use one certificate, and the paths of its files. */
export interface Listener {
  readonly ports: readonly number[]
  readonly securePorts: readonly number[]
  /** The ports on which etcd does not listen at 127.0.0.1. */
  readonly outwardPorts: readonly number[]
  readonly cert: string
  readonly key: string
  readonly ca: string
}

export interface EtcdSettings {
  readonly config: Partial<EtcdConfig>
  readonly client: Listener
  readonly peer: Listener
  /** Valid flags that have no effect. */
  readonly unsimulated: readonly string[]
}

/** Throws a {@link StartupError} for settings that etcd would refuse to start with. */
export function readSettings(context: Context, launch: Launch): EtcdSettings {
  const flags = flagsOf(commandOf(context, launch))
  const name = flags.text("name") ?? "default"
  const [peerUrl = "http://localhost:2380"] = urlsOf(flags, "initial-advertise-peer-urls").map(({ text }) => text)
  const [clientUrl = "http://localhost:2379"] = urlsOf(flags, "advertise-client-urls").map(({ text }) => text)
  const initialState = flags.text("initial-cluster-state") ?? "new"
  if (initialState !== "new" && initialState !== "existing")
    throw new StartupError(`invalid value "${initialState}" for flag -initial-cluster-state: invalid value`, true)
  const client = listenerOf(context, flags, "client", "", 2379)
  const peer = listenerOf(context, flags, "peer", "peer-", 2380)
  const shownDirectory = flags.text("data-dir") || `${name}.etcd`
  const quotaBytes = flags.number("quota-backend-bytes") ?? 0
  const config: Partial<EtcdConfig> = {
    name,
    peerUrl,
    clientUrl,
    ports: [...peer.ports, ...client.ports],
    shownDirectory,
    dataDirectory: onHost(launch, shownDirectory),
    initialMembers: foundingMembers(
      flags.text("initial-cluster") ?? `${name}=${peerUrl}`,
      flags.text("initial-cluster-token") ?? "etcd-cluster",
      { name, peerUrl },
    ),
    initialState,
    forceNewCluster: flags.bool("force-new-cluster") ?? false,
    ...(quotaBytes > 0 ? { quotaBytes } : {}),
    administered: true,
  }
  // The flags that kubeadm sets, and etcd's defaults.
  flags.assume({
    "client-cert-auth": "true",
    "peer-client-cert-auth": "true",
    "feature-gates": "InitialCorruptCheck=true",
    "listen-metrics-urls": "http://127.0.0.1:2381",
    "snapshot-count": "10000",
    "watch-progress-notify-interval": "5s",
    "heartbeat-interval": "100",
    "election-timeout": "1000",
  })
  return { config, client, peer, unsimulated: flags.unread() }
}

/** Flags may also be given as variables, such as ETCD_NAME. */
function flagsOf({ argv, env }: Pick<ProcessConfig, "argv" | "env">): Flags {
  const fromVariables = Object.entries(env).flatMap(([variable, value]) => {
    const name = variable.startsWith("ETCD_") ? variable.slice("ETCD_".length).toLowerCase().replaceAll("_", "-") : ""
    return etcdFlags.has(name) ? [`--${name}=${value}`] : []
  })
  const flags = parseFlags([...fromVariables, ...argv.slice(1)], etcdFlags)
  if (!flags.ok) throw new StartupError(flags.error.replace("unknown flag: -", "flag provided but not defined: "), true)
  const [stray] = flags.value.positional
  return stray === undefined ? flags.value : fail(`'${stray}' is not a valid flag`)
}

function urlsOf(flags: Flags, name: string): readonly (ParsedUrl & { readonly text: string })[] {
  return (flags.list(name) ?? []).map((text) => {
    const url = parseUrl(text)
    if (url) return { ...url, text }
    const problem = `URL address does not have the form "host:port": ${text}`
    throw new StartupError(`invalid value "${flags.text(name)}" for flag -${name}: ${problem}`, true)
  })
}

function listenerOf(context: Context, flags: Flags, side: string, prefix: string, usualPort: number): Listener {
  const urls = urlsOf(flags, `listen-${side}-urls`)
  const foreign = urls.find(({ host }) => !["127.0.0.1", "0.0.0.0", ownAddress(context)].includes(host))
  if (foreign) fail(`listen tcp ${foreign.host}:${foreign.port}: bind: cannot assign requested address`)
  const [cert = "", key = "", ca = ""] = ["cert", "key", "trusted-ca"].map((file) =>
    flags.text(`${prefix}${file}-file`),
  )
  const secure = urls.filter((url) => url.secure)
  if (secure[0] && !(cert && key))
    fail(`cannot listen on TLS for ${secure[0].host}:${secure[0].port}: KeyFile and CertFile are not presented`)
  const portsOf = (list: readonly ParsedUrl[]): readonly number[] => [...new Set(list.map(({ port }) => port))]
  const onLoopback = portsOf(urls.filter(({ host }) => ["127.0.0.1", "localhost", "0.0.0.0"].includes(host)))
  const outwardPorts = portsOf(urls).filter((port) => !onLoopback.includes(port))
  return {
    outwardPorts,
    ports: urls.length > 0 ? portsOf(urls) : [usualPort],
    securePorts: portsOf(secure),
    cert,
    key,
    ca,
  }
}

/** A listener's certificate as it is on disk now; undefined without TLS. With a CA, clients need a certificate from it. */
export function readTls(context: Context, launch: Launch, listener: Listener): ServerTls | undefined {
  if (listener.securePorts.length === 0) return undefined
  const read = (path: string): string => readFile(context, launch, path) ?? fail(noSuchFile(path))
  const pair = { certificate: read(listener.cert), key: read(listener.key) }
  const mismatch = keyPairError(pair)
  if (mismatch) fail(mismatch)
  return { certificate: pair.certificate, ...(listener.ca ? { clientAuthority: read(listener.ca) } : {}) }
}
