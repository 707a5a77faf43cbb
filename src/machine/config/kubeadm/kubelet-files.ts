// The kubelet's files: those of its package, and those of `kubeadm init phase kubelet-start`.
import { endpointOf } from "../runtimes.ts"
import { clusterDomain, serviceAddress, type ClusterSettings, type Files } from "./settings.ts"

export const kubeletConfigPath = "/var/lib/kubelet/config.yaml"
export const kubeletFlagsPath = "/var/lib/kubelet/kubeadm-flags.env"
export const instanceConfigPath = "/var/lib/kubelet/instance-config.yaml"
export const defaultMaxPods = 110

const kubeletUnit: Files = {
  "/usr/lib/systemd/system/kubelet.service": `[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
`,
}

const kubeadmDropIn: Files = {
  "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf": `[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=${kubeletConfigPath}"
# Written by "kubeadm init" and "kubeadm join". It sets KUBELET_KUBEADM_ARGS.
EnvironmentFile=-${kubeletFlagsPath}
# For your own flags, in KUBELET_EXTRA_ARGS.
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`,
}

/** The files that an upgrade or a reinstallation of a package replaces. */
export const unitFilesOfPackage: Readonly<Record<string, Files>> = { kubelet: kubeletUnit, kubeadm: kubeadmDropIn }

/** The files that the kubelet and kubeadm packages install. */
export const kubeletPackageFiles: Files = {
  ...kubeletUnit,
  ...kubeadmDropIn,
  "/etc/default/kubelet": "KUBELET_EXTRA_ARGS=\n",
}

/** The KubeletConfiguration, as in config.yaml and in the ConfigMap kubelet-config. Fields with zero values are left out. */
export const kubeletConfiguration = (
  cluster: Pick<ClusterSettings, "serviceSubnet">,
  maxPods = defaultMaxPods,
): string =>
  `apiVersion: kubelet.config.k8s.io/v1beta1
authentication:
  anonymous:
    enabled: false
  webhook:
    enabled: true
  x509:
    clientCAFile: /etc/kubernetes/pki/ca.crt
authorization:
  mode: Webhook
cgroupDriver: systemd
clusterDNS:
- ${serviceAddress(cluster, 10)}
clusterDomain: ${clusterDomain}
containerRuntimeEndpoint: ${endpointOf("containerd")}
healthzBindAddress: 127.0.0.1
healthzPort: 10248
kind: KubeletConfiguration
${maxPods === defaultMaxPods ? "" : `maxPods: ${maxPods}\n`}rotateCertificates: true
staticPodPath: /etc/kubernetes/manifests
`

export const kubeletStartFiles = (configuration: string, flags: readonly string[] = []): Files => ({
  [kubeletConfigPath]: configuration,
  [kubeletFlagsPath]: `KUBELET_KUBEADM_ARGS="${flags.join(" ")}"\n`,
})

/**
 * The cluster's kubelet configuration with one node's runtime endpoint, and the file in which kubeadm stores that
 * endpoint.
 */
export const runtimeEndpointFiles = (configuration: string, endpoint: string): Files => ({
  [kubeletConfigPath]: configuration.replace(
    /^containerRuntimeEndpoint:.*$/m,
    () => `containerRuntimeEndpoint: ${endpoint}`,
  ),
  [instanceConfigPath]: `containerRuntimeEndpoint: "${endpoint}"\n`,
})
