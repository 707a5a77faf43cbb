// kube-proxy's startup configuration. https://kubernetes.io/docs/reference/config-api/kube-proxy-config.v1alpha1/
import { goQuote } from "../../../core/api/go-text.ts"
import { parseCidr } from "../../../core/base/cidr.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { decodeConfig, unreadFields } from "../../../machine/config/config-file.ts"
import { structured } from "../../../machine/config/klog.ts"
import { loadCredentials, type Credentials } from "../../../machine/config/kubeconfig.ts"
import { fail, flagsOf, reportNotSimulated, requireFile, type Startup } from "../../../machine/config/startup.ts"
import { knownFields, knownFlags } from "./known-flags.ts"

export interface ProxyConfig {
  readonly server: string
  readonly clusterCidr: string
  readonly credentials?: Credentials
}

const configType = {
  apiVersion: "kubeproxy.config.k8s.io/v1alpha1",
  kind: "KubeProxyConfiguration",
  fields: knownFields,
}
const modes = ["iptables", "ipvs", "nftables"]
const assumed = { bindAddress: "0.0.0.0", "iptables.minSyncPeriod": "1s", "iptables.syncPeriod": "30s" }

export function readProxyConfig(startup: Startup): ProxyConfig {
  const flags = flagsOf(startup, "kube-proxy", knownFlags)
  const path = flags.text("config")
  const prefix = "failed complete"
  const file = path ? decodeConfig(requireFile(startup, path, prefix), configType, prefix) : undefined
  if (file?.strictError)
    startup.log(
      "I",
      structured("options.go:457", "Using lenient decoding as strict decoding failed", { err: file.strictError }),
    )
  // A configuration file replaces these flags.
  const setting = (flag: string, ...field: readonly string[]): string => {
    const given = flags.text(flag) ?? ""
    return file ? textAt(file.values, ...field) : given
  }
  const mode = setting("proxy-mode", "mode") || "iptables"
  const clusterCidr = setting("cluster-cidr", "clusterCIDR")
  const invalid = (field: string, value: string, detail: string): never =>
    fail(`failed validate: KubeProxyConfiguration.${field}: Invalid value: ${goQuote(value)}: ${detail}`)
  if (!modes.includes(mode))
    invalid(
      "Mode",
      mode,
      `must be ${modes.join(", ")} or blank (blank means the best-available proxy [currently iptables])`,
    )
  if (clusterCidr !== "" && !parseCidr(clusterCidr))
    invalid(
      "DetectLocal.ClusterCIDRs[0]",
      clusterCidr,
      "must be a valid CIDR block (e.g. 10.100.0.0/16 or fde4:8dba:82e1::/48)",
    )
  const credentials = loadCredentials(startup, setting("kubeconfig", "clientConnection", "kubeconfig"))
  flags.assume({ "hostname-override": startup.hostName })
  const fields = unreadFields(file?.values ?? {}, ["mode", "clusterCIDR", "clientConnection.kubeconfig"], assumed)
  const known = fields.filter((field) => knownFields.has(field.replace(/\..*/, "")))
  reportNotSimulated(startup, [...flags.unread(), ...known, ...(mode === "iptables" ? [] : [`mode ${mode}`])])
  startup.log("I", structured("server_linux.go:137", "Using iptables Proxier"))
  return { server: credentials.server, clusterCidr, credentials }
}
