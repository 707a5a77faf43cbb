import { machine, object, type CauseTable } from "./facts.ts"

export const nodes: CauseTable = {
  "The API server cannot see its audit policy": () => ({
    culprits: [...machine("control-plane"), object("pods/kube-system/kube-apiserver-control-plane")],
    change: "The security team added audit flags to the API server without a volume for the policy",
    prevention:
      "Add a flag's file with `extraVolumes` in kubeadm's configuration, together with the flag. With several " +
      "control plane nodes, change one at a time and wait for its `/readyz`.",
  }),
  "The control plane's certificates have expired": () => ({
    culprits: [...machine("control-plane"), object("pods/kube-system/kube-apiserver-control-plane")],
    change: "The control plane's certificates expired",
    prevention:
      "Upgrade the cluster at least once a year, because `kubeadm upgrade` renews the certificates. Run " +
      "`kubeadm certs check-expiration` on a schedule, and alert a month before they expire.",
  }),
  "A Pod fills its node's disk": ({ node, nameIn }) => ({
    culprits: [object("deployments/tools", nameIn(/metadata: \{name: ([\w-]+)/))],
    change: `A developer started a debugging tool that filled the disk of ${node}`,
    prevention:
      "Give every container a limit on `ephemeral-storage`, with a LimitRange as the default. The kubelet then " +
      "evicts a Pod that exceeds its own limit, usually before the node's disk is full.",
  }),
  "etcd has run out of space": () => ({
    culprits: [...machine("control-plane"), object("pods/kube-system/etcd-control-plane")],
    change: "etcd reached its space quota and began to refuse writes",
    prevention:
      "Alert when `etcd_mvcc_db_total_size_in_bytes` nears `etcd_server_quota_backend_bytes`, and defragment " +
      "regularly. Keep data that changes every few seconds out of API objects.",
  }),
  "The kubelet has an address at which no API server listens": ({ node }) => ({
    culprits: machine(node),
    change: `The platform team pointed the kubelet on ${node} at an address where no API server listens`,
    prevention:
      "Test a new address from the node, for example with a request for `/readyz`, before you put it into " +
      "`kubelet.conf`. Drain a node before you change its kubelet.",
  }),
  "The container runtime is stopped": ({ node }) => ({
    culprits: machine(node),
    change: `An interrupted package update stopped containerd on ${node}`,
    prevention:
      "Drain a node before you update its runtime, and uncordon it only when it is Ready again. Exclude " +
      "containerd and the kubelet from unattended updates.",
  }),
  "The scheduler cannot start": () => ({
    stage: "schedule",
    culprits: [...machine("control-plane"), object("pods/kube-system/kube-scheduler-control-plane")],
    change: "The security team added a flag that the scheduler no longer has",
    prevention:
      "Check each flag against the reference of your Kubernetes version, and watch a static Pod restart after " +
      "you edit its manifest. Alert when the scheduler's Lease is no longer renewed.",
  }),
  "A node has turned its swap on again at a reboot": ({ node }) => ({
    culprits: machine(node),
    change: `An update restored the swap line in /etc/fstab of ${node}, and rebooted it`,
    prevention:
      "`swapoff -a` lasts only until the next boot, so also remove swap from `/etc/fstab`. Reboot a new node " +
      "once before it gets workloads.",
  }),
}
