// The flags that kubelet 1.36 accepts, whether or not they are simulated.
import { fieldTable } from "../../machine/config/config-file.ts"
import { flagTable } from "../../machine/config/flags.ts"

export const knownFlags = flagTable({
  bool: `anonymous-auth authentication-token-webhook cgroups-per-qos contention-profiling cpu-cfs-quota
    enable-controller-attach-detach enable-debugging-handlers enable-server exit-on-lock-contention
    experimental-allocatable-ignore-eviction fail-cgroupv1 fail-swap-on help kernel-memcg-notification
    local-storage-capacity-isolation log-json-split-stream log-text-split-stream make-iptables-util-chains
    protect-kernel-defaults register-node rotate-certificates rotate-server-certificates runonce
    seccomp-default serialize-image-pulls version`,
  int: `container-log-max-files event-burst event-qps eviction-max-pod-grace-period healthz-port
    image-gc-high-threshold image-gc-low-threshold kube-api-burst kube-api-qps max-open-files max-pods
    maximum-dead-containers maximum-dead-containers-per-container node-status-max-images oom-score-adj
    pod-max-pids pods-per-core port read-only-port registry-burst registry-qps v`,
  duration: `authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
    authorization-webhook-cache-unauthorized-ttl cpu-cfs-quota-period cpu-manager-reconcile-period
    eviction-pressure-transition-period file-check-frequency http-check-frequency log-flush-frequency
    minimum-container-ttl-duration minimum-image-ttl-duration node-status-update-frequency
    runtime-request-timeout streaming-connection-idle-timeout sync-frequency volume-stats-agg-period`,
  string: `address authorization-mode bootstrap-kubeconfig cert-dir cgroup-driver cgroup-root client-ca-file
    cloud-provider cluster-domain config config-dir container-log-max-size container-runtime-endpoint
    cpu-manager-policy cpu-manager-policy-options experimental-mounter-path hairpin-mode healthz-bind-address
    hostname-override image-credential-provider-bin-dir image-credential-provider-config
    image-service-endpoint kube-api-content-type kube-reserved kube-reserved-cgroup kubeconfig kubelet-cgroups
    lock-file log-json-info-buffer-size log-text-info-buffer-size logging-format manifest-url
    manifest-url-header memory-manager-policy node-ip pod-cidr pod-manifest-path provider-id qos-reserved
    reserved-cpus reserved-memory resolv-conf root-dir runtime-cgroups system-cgroups system-reserved
    system-reserved-cgroup tls-cert-file tls-min-version tls-private-key-file topology-manager-policy
    topology-manager-policy-options topology-manager-scope vmodule volume-plugin-dir`,
  list: `allowed-unsafe-sysctls cluster-dns enforce-node-allocatable eviction-hard eviction-minimum-reclaim
    eviction-soft eviction-soft-grace-period feature-gates node-labels register-with-taints tls-cipher-suites`,
})

/** The fields of its configuration file. */
export const knownFields = fieldTable({
  bool: `cgroupsPerQOS cpuCFSQuota enableContentionProfiling enableControllerAttachDetach enableDebugFlagsHandler
    enableDebuggingHandlers enableProfilingHandler enableServer enableSystemLogHandler enableSystemLogQuery
    failCgroupV1 failSwapOn kernelMemcgNotification localStorageCapacityIsolation makeIPTablesUtilChains
    mergeDefaultEvictionSettings protectKernelDefaults registerNode rotateCertificates runOnce seccompDefault
    serializeImagePulls serverTLSBootstrap singleProcessOOMKill`,
  int: `containerLogMaxFiles containerLogMaxWorkers eventBurst eventRecordQPS evictionMaxPodGracePeriod
    healthzPort imageGCHighThresholdPercent imageGCLowThresholdPercent iptablesDropBit iptablesMasqueradeBit
    kubeAPIBurst kubeAPIQPS maxOpenFiles maxParallelImagePulls maxPods nodeLeaseDurationSeconds
    nodeStatusMaxImages oomScoreAdj podPidsLimit podsPerCore port readOnlyPort registryBurst registryPullQPS`,
  float: `memoryThrottlingFactor`,
  duration: `containerLogMonitorInterval cpuCFSQuotaPeriod cpuManagerReconcilePeriod evictionPressureTransitionPeriod
    fileCheckFrequency httpCheckFrequency imageMaximumGCAge imageMinimumGCAge nodeStatusReportFrequency
    nodeStatusUpdateFrequency runtimeRequestTimeout shutdownGracePeriod shutdownGracePeriodCriticalPods
    streamingConnectionIdleTimeout syncFrequency volumeStatsAggPeriod`,
  string: `memoryReservationPolicy address cgroupDriver cgroupRoot clusterDomain configMapAndSecretChangeDetectionStrategy
    containerLogMaxSize containerRuntimeEndpoint contentType cpuManagerPolicy hairpinMode healthzBindAddress
    imagePullCredentialsVerificationPolicy imageServiceEndpoint kubeReservedCgroup kubeletCgroups
    memoryManagerPolicy podCIDR podLogsDir providerID reservedSystemCPUs resolvConf
    showHiddenMetricsForVersion staticPodPath staticPodURL systemCgroups systemReservedCgroup tlsCertFile
    tlsMinVersion tlsPrivateKeyFile topologyManagerPolicy topologyManagerScope volumePluginDir`,
  list: `allowedUnsafeSysctls clusterDNS enforceNodeAllocatable preloadedImagesVerificationAllowlist
    registerWithTaints reservedMemory shutdownGracePeriodByPodPriority tlsCipherSuites tlsCurvePreferences`,
  object: `authentication authorization cpuManagerPolicyOptions crashLoopBackOff evictionHard evictionMinimumReclaim
    evictionSoft evictionSoftGracePeriod featureGates kubeReserved logging memorySwap
    qosReserved staticPodURLHeader systemReserved topologyManagerPolicyOptions tracing userNamespaces`,
})
