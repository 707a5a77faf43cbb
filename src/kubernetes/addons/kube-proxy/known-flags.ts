// The flags that kube-proxy 1.36 accepts, whether or not they are simulated.
import { fieldTable } from "../../../machine/config/config-file.ts"
import { flagTable } from "../../../machine/config/flags.ts"

export const knownFlags = flagTable({
  bool: `bind-address-hard-fail cleanup conntrack-tcp-be-liberal help init-only iptables-localhost-nodeports
    ipvs-strict-arp log-json-split-stream log-text-split-stream masquerade-all profiling version`,
  int: `conntrack-max-per-core conntrack-min healthz-port iptables-masquerade-bit kube-api-burst metrics-port
    oom-score-adj v`,
  float: `kube-api-qps`,
  duration: `config-sync-period conntrack-tcp-timeout-established conntrack-udp-timeout conntrack-udp-timeout-stream
    iptables-min-sync-period iptables-sync-period ipvs-min-sync-period ipvs-sync-period ipvs-tcp-timeout
    ipvs-tcpfin-timeout ipvs-udp-timeout log-flush-frequency`,
  string: `bind-address cluster-cidr config detect-local-mode healthz-bind-address hostname-override ipvs-scheduler
    kube-api-content-type kubeconfig log-json-info-buffer-size log-text-info-buffer-size logging-format master
    metrics-bind-address pod-bridge-interface pod-interface-name-prefix proxy-mode
    show-hidden-metrics-for-version vmodule write-config-to`,
  list: `feature-gates ipvs-exclude-cidrs nodeport-addresses`,
})

/** The fields of its configuration file. */
export const knownFields = fieldTable({
  bool: `bindAddressHardFail enableProfiling windowsRunAsService`,
  int: `oomScoreAdj`,
  duration: `configSyncPeriod`,
  string: `bindAddress clusterCIDR detectLocalMode healthzBindAddress hostnameOverride metricsBindAddress mode
    portRange showHiddenMetricsForVersion`,
  list: `nodePortAddresses`,
  object: `clientConnection conntrack detectLocal featureGates iptables ipvs logging nftables winkernel`,
})
