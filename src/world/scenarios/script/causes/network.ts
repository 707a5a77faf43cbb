import { machine, object, oldCommit, type CauseTable } from "./facts.ts"

export const network: CauseTable = {
  "A client keeps the old address of a Service that was recreated": ({ name, workload, nameIn }) => ({
    culprits: [
      oldCommit(`Tune the HTTP client of ${name}`),
      workload,
      object("services", nameIn(/delete service \S+ -n (\S+)/), nameIn(/delete service (\S+)/)),
    ],
    change: "A recovery exercise recreated a Service, which got a new cluster IP",
    prevention:
      "Cache DNS answers no longer than their TTL, and look the name up again after a failed connection. Update " +
      "a Service in place, because deleting it releases its cluster IP.",
  }),
  "The DNS server no longer serves the cluster's domain": () => ({
    culprits: [object("configmaps/kube-system/coredns"), object("deployments/kube-system/coredns")],
    change: "The platform team replaced the cluster's domain in the Corefile",
    prevention:
      "Keep the Corefile in Git, and add a new domain beside `cluster.local` instead of replacing it. Monitor " +
      "DNS by resolving a Service's name from a Pod, because CoreDNS's own probes do not.",
  }),
  "IP forwarding is off on one node": ({ node }) => ({
    culprits: machine(node),
    change: `The security team turned off IP forwarding on ${node}`,
    prevention:
      "Exempt `net.ipv4.ip_forward` from hardening baselines for Kubernetes nodes. Try a change on a drained " +
      "node, and test traffic to a Pod there from another node before you uncordon it.",
  }),
  "One kubelet gives its Pods the wrong DNS address": ({ node }) => ({
    culprits: machine(node),
    change: `The platform team gave the kubelet on ${node} a wrong DNS address`,
    prevention:
      "Install a node-local DNS cache before you point `clusterDNS` at it. After a change of a kubelet, resolve " +
      "a name from a new Pod on that node, because existing Pods keep their old settings.",
  }),
  "A firewall rule on one node blocks the overlay network's port": ({ node }) => ({
    culprits: machine(node),
    change: `The security team added a firewall rule on ${node} that drops the overlay's packets`,
    prevention:
      "Keep the network plugin's ports in the firewall's managed rules: for Flannel's VXLAN, UDP 8472 between " +
      "all nodes. Monitor Pod-to-Pod traffic between nodes, which a Node's Ready condition does not cover.",
  }),
  "A NetworkPolicy blocks DNS queries": ({ commit }) => ({
    culprits: commit("Narrow the access of "),
    change: "A commit rewrote the egress rule for DNS without UDP",
    prevention:
      "Allow port 53 over both UDP and TCP in every namespace that denies egress. After each change of a " +
      "policy, test a lookup from a Pod that it selects.",
  }),
  "A NetworkPolicy admits the Service's port instead of the Pods'": ({ name, commit }) => ({
    culprits: commit("Close a finding of the penetration test"),
    change: `A commit added a NetworkPolicy that admits the wrong port of ${name}`,
    prevention:
      "Refer to the container's port by its name in a NetworkPolicy, so that it cannot be confused with the " +
      "Service's port. Test a new policy in staging, with one connection that it must allow and one that it " +
      "must refuse.",
  }),
  "A NetworkPolicy looks for the client in the wrong namespace": ({ name, commit }) => ({
    culprits: commit("Stop relying on team labels in "),
    change: `A commit removed the namespaceSelector from the NetworkPolicy of ${name}`,
    prevention:
      "Select a client's namespace by the label `kubernetes.io/metadata.name`, which Kubernetes sets itself. " +
      "Test each allowed connection in staging before a policy changes.",
  }),
  "The network between one zone and the others is slow": ({ node }) => ({
    culprits: machine(node),
    change: `The network between the zone of ${node} and the other zones became slow`,
    prevention:
      "You cannot prevent a provider's fault, so graph latency by zone and keep enough capacity to drain one. " +
      "`trafficDistribution: PreferSameZone` keeps calls inside a zone that has endpoints.",
  }),
  "kube-proxy on one node has stopped updating its rules": ({ node }) => ({
    culprits: [...machine(node), object("daemonsets/kube-system/kube-proxy")],
    change: `kube-proxy on ${node} stopped updating its rules`,
    prevention:
      "Alert when kube-proxy on a node stops answering, or when its " +
      "`kubeproxy_sync_proxy_rules_last_timestamp_seconds` falls behind that of the other nodes.",
  }),
  "The Pods use the node's resolver instead of the cluster's": ({ name, release }) => ({
    culprits: release,
    change: `A release set dnsPolicy: Default on ${name}`,
    prevention:
      "Run `kubectl diff` on a change that should only spell out defaults: it must show no difference in those " +
      "fields. Try each release on a canary that gets real requests.",
  }),
}
