/** What each component does. */
export const what = {
  "control-plane":
    "This machine runs the control plane: the components that store the cluster's desired state and reconcile the actual state with it.",
  "etcd-machine":
    "This machine runs a member of an external etcd cluster, as a systemd service. It has no kubelet and is not a Node.",
  kubelet: "The kubelet is the agent on each node. It runs the Pods assigned to the node and reports their status.",
  etcd: "etcd is the key-value store that holds all API objects. Its members replicate writes with Raft and need a quorum to commit them. Other components reach it only through the API server.",
  "kube-apiserver":
    "The API server exposes the Kubernetes API. Every component reads, writes and watches objects through it, and it stores them in etcd.",
  "kube-controller-manager":
    "The controller manager runs the built-in controllers. Each is a control loop that reconciles actual state with desired state.",
  "kube-scheduler": "The scheduler assigns each unscheduled Pod to a node by filtering and scoring the nodes.",
  "cloud-controller-manager":
    "The cloud controller manager connects the cluster to the cloud API. It initializes new Nodes, deletes Nodes whose instance is gone, and maintains routes and load balancers.",
  cloud:
    "This host stands for the cloud provider. It is not part of Kubernetes: it runs the machines as instances, and provides load balancers through its own API.",
  internet:
    "This host stands for everything outside the cluster: the DNS servers that CoreDNS forwards to, and a few sites such as example.com and the Git server.",
  "cert-manager": "A stand-in for cert-manager. It issues each Certificate and stores it in a Secret.",
  "metallb-controller": "A stand-in for MetalLB. It gives each LoadBalancer Service an address from a pool.",
  "local-path-provisioner": "The local-path provisioner gives each claim of its class a directory on one node.",
  "cluster-autoscaler":
    "The cluster autoscaler adds nodes for Pods that fit nowhere, and removes the nodes it added when their Pods fit elsewhere. It compares requests, not usage.",
  "cloud-api":
    "The cloud provider's API. While it is down, instances and load balancers keep working but cannot be created or changed.",
  "health-checker":
    "Checks each load balancer's nodes every 5 seconds. While it is down, traffic keeps going to the nodes that were last found healthy.",
  containerd:
    "containerd is the container runtime. It pulls images and runs containers for the kubelet. While it is down, existing containers keep running, but the kubelet cannot start or stop any.",
  crio: "CRI-O is a container runtime built for Kubernetes. It pulls images and runs containers for the kubelet. While it is down, existing containers keep running, but the kubelet cannot start or stop any.",
  docker:
    "Docker Engine pulls images and has containerd run its containers. It does not implement the CRI, so the kubelet reaches it through cri-dockerd. Stopping it stops its containers.",
  "cri-docker":
    "cri-dockerd translates the kubelet's CRI calls into requests to Docker Engine. While it is down, existing containers keep running, but the kubelet cannot start or stop any.",
  "kube-proxy":
    "kube-proxy maintains the iptables rules that route Service traffic on this node. While it is down, the existing rules keep working but are not updated.",
  coredns: "CoreDNS resolves Service names to IP addresses. Connections by IP address work without it.",
  prometheus:
    "Prometheus scrapes metrics from its targets, stores them and evaluates alerting rules. While it is down, no samples are collected and no alert can fire.",
  alertmanager:
    "Alertmanager groups, silences and routes the alerts that Prometheus sends. While it is down, alerts still fire, but nobody is notified.",
  "kube-state-metrics":
    "kube-state-metrics watches API objects, and serves their state as metrics, such as a Deployment's available replicas.",
  "csi-controller":
    "The CSI controller calls the cloud API to create, attach, detach, expand and delete volumes. While it is down, mounted volumes keep working.",
  "csi-node":
    "The CSI node plugin mounts and unmounts volumes for the kubelet. While it is down, mounted volumes keep working.",
  flanneld:
    "flanneld is Flannel's agent. It sets up the VXLAN device and the routes to the Pods on other nodes. It does not enforce NetworkPolicies.",
  kindnetd:
    "kindnetd is the network plugin's agent. It adds routes to the Pods on other nodes and enforces NetworkPolicies.",
  process: "A process on this machine.",
  worker: "A worker machine runs Pods. Its kubelet registers it as a Node and reports its status.",
  "load-balancer":
    "HAProxy gives the API servers one address. It checks each of them, and distributes new connections across those that pass.",
} as const
