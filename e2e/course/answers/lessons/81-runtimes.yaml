- goal: last
  wrong: |
    ssh node-2 'systemctl stop kubelet; systemctl stop crio; apt-get install -y containerd.io; containerd config default > /etc/containerd/config.toml; systemctl restart containerd; sed -i "s#crio/crio.sock#containerd/containerd.sock#" /var/lib/kubelet/config.yaml /var/lib/kubelet/instance-config.yaml /etc/crictl.yaml; systemctl start kubelet'
  says: Disable crio
- goal: last
  valid: |
    ssh node-2 'systemctl stop kubelet; crictl rmp -af; systemctl disable --now crio; apt-get install -y containerd.io; rm /etc/containerd/config.toml; systemctl restart containerd; echo KUBELET_EXTRA_ARGS=--container-runtime-endpoint=unix:///run/containerd/containerd.sock > /etc/default/kubelet; systemctl start kubelet'
- goal: switched
  wrong: |
    kubectl patch node node-3 --subresource=status -p '{status: {nodeInfo: {containerRuntimeVersion: "containerd://2.1.0"}, conditions: [{type: Ready, status: "True"}]}}'
  says: still disables
- goal: switched
  valid: |
    ssh node-3 'rm /etc/containerd/config.toml; systemctl restart containerd'
- goal: pointed
  wrong: |
    ssh node-3 "sed -i 's#cri-dockerd.sock#containerd/containerd.sock#' /var/lib/kubelet/config.yaml /var/lib/kubelet/instance-config.yaml"
  says: still runs on node-3
