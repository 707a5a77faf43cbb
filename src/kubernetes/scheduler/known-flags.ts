// The flags that kube-scheduler 1.36 accepts, whether or not they are simulated.
import { flagTable } from "../../machine/config/flags.ts"

export const knownFlags = flagTable({
  bool: `authentication-skip-lookup authentication-tolerate-lookup-failure contention-profiling
    disable-http2-serving help leader-elect log-json-split-stream log-text-split-stream permit-address-sharing
    permit-port-sharing profiling version`,
  int: `http2-max-streams-per-connection kube-api-burst secure-port v`,
  float: `kube-api-qps`,
  duration: `authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
    authorization-webhook-cache-unauthorized-ttl leader-elect-lease-duration leader-elect-renew-deadline
    leader-elect-retry-period log-flush-frequency pod-max-in-unschedulable-pods-duration`,
  string: `allow-metric-labels-manifest authentication-kubeconfig authorization-kubeconfig bind-address cert-dir
    client-ca-file config kube-api-content-type kubeconfig leader-elect-resource-lock
    leader-elect-resource-name leader-elect-resource-namespace log-json-info-buffer-size
    log-text-info-buffer-size logging-format master requestheader-client-ca-file
    show-hidden-metrics-for-version tls-cert-file tls-min-version tls-private-key-file tls-sni-cert-key
    vmodule write-config-to`,
  list: `allow-metric-labels authorization-always-allow-paths disabled-metrics emulated-version feature-gates
    min-compatibility-version requestheader-allowed-names requestheader-extra-headers-prefix
    requestheader-group-headers requestheader-uid-headers requestheader-username-headers tls-cipher-suites
    tls-curve-preferences`,
})
