// Why a Pod cannot resolve the names of Services.
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { textAt } from "../../../../core/base/json-path.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { alone, cardOf, fact, kubectl, type Evidence } from "../../evidence.ts"
import { specField } from "../../facts/pod-case.ts"
import { dnsService, isServing, podKey, selectedBy, serviceAt } from "../../facts/pods.ts"
import type { DiagnosisContext } from "../../rule.ts"
import { pathProblems } from "./connections.ts"

const otherDnsPolicy = defineCause("not/dns-policy", {
  text: {
    default:
      "{{pod}} has the dnsPolicy {{policy}} and does not ask cluster DNS, so it cannot resolve the names of Services.",
    hostNetwork:
      "{{pod}} uses the host's network, so it needs the dnsPolicy ClusterFirstWithHostNet to resolve the names of Services.",
  },
})
const otherNameServer = defineCause("not/name-server", {
  text: "{{pod}} sends its DNS queries to {{server}}, but cluster DNS is at {{expected}}. The kubelet on {{node}} gave it that address when it started, from the clusterDNS setting. A corrected setting reaches only new Pods.",
})
export const dnsDown = defineCause("not/dns-down", {
  text: "Cluster DNS has no ready CoreDNS Pod, so the names of Services do not resolve.",
  role: "final",
})
const noKubernetesPlugin = defineCause("not/corefile", {
  text: "The Corefile of CoreDNS has no kubernetes plugin for cluster.local. Once it is loaded, the names of Services do not resolve.",
})
export function resolverProblems(pod: Pod, ctx: DiagnosisContext): readonly Reason[] {
  const { dnsPolicy = "ClusterFirst", hostNetwork, dnsConfig } = pod.spec
  const dns = serviceAt(ctx, dnsService)
  const usesClusterDns =
    dnsPolicy === "None"
      ? dnsConfig?.nameservers?.includes(dns?.spec?.clusterIP ?? "")
      : dnsPolicy === "ClusterFirstWithHostNet" || (dnsPolicy === "ClusterFirst" && !hostNetwork)
  if (!usesClusterDns) {
    const context = dnsPolicy === "ClusterFirst" ? "hostNetwork" : ""
    return [
      otherDnsPolicy({ pod: pod.metadata.name, policy: dnsPolicy, context }, podKey(pod), {
        evidence: () => resolverEvidence(pod, true, ctx),
      }),
    ]
  }
  const [server, expected] = [ctx.runtime?.nameServer(pod), dns?.spec?.clusterIP]
  if (dnsPolicy !== "None" && server && expected && server !== expected) {
    const about = { pod: pod.metadata.name, node: pod.spec.nodeName ?? "", server, expected }
    return [otherNameServer(about, podKey(pod), { evidence: () => resolverEvidence(pod, false, ctx) })]
  }
  return [...clusterDnsProblems(ctx), ...(dns ? pathProblems(pod, dns, 53, ctx) : [])]
}

const resolverEvidence = (pod: Pod, blamesPolicy: boolean, ctx: DiagnosisContext): Evidence => ({
  cards: [cardOf(pod)],
  rows: [
    ...(pod.spec.hostNetwork ? [alone(fact("hostNetwork", true))] : []),
    alone(fact("dnsPolicy", pod.spec.dnsPolicy), blamesPolicy),
  ],
  field: blamesPolicy ? specField(pod, "dnsPolicy", ctx) : undefined,
  command: `${kubectl(`exec ${pod.metadata.name}`, pod.metadata.namespace)} -- cat /etc/resolv.conf`,
})

const corefileEvidence: Evidence = {
  cards: [{ kind: "ConfigMap", name: "coredns" }],
  rows: [alone(fact("Corefile: kubernetes", undefined), true)],
  field: { kind: "ConfigMap", name: "coredns", namespace: "kube-system", path: "data.Corefile" },
  command: "kubectl get configmap coredns -n kube-system -o yaml",
}

/** Why no Service's name resolves. */
export function clusterDnsProblems(ctx: DiagnosisContext): readonly Reason[] {
  const dns = serviceAt(ctx, dnsService)
  if (!dns) return []
  const key = "configmaps/kube-system/coredns"
  const corefile = textAt(ctx.object(key), "data", "Corefile")
  // Without zones of its own, the plugin serves those of its server block.
  const servesCluster = /^[^#\n]*\bkubernetes(\s*(\{|$)|[^#\n]*\scluster\.local\.?(\s|$))/m.test(corefile)
  return [
    ...(selectedBy(ctx, dns).some(isServing) ? [] : [dnsDown({}, dnsService, { reasons: ctx.blockersOf(dnsService) })]),
    ...(corefile === "" || servesCluster ? [] : [noKubernetesPlugin({}, key, { evidence: () => corefileEvidence })]),
  ]
}
