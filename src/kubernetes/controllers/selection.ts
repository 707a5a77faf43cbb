// `--controllers` of kube-controller-manager.

/** Upstream's controllers, each without the suffix "-controller". */
const upstreamNames = `bootstrap-signer certificatesigningrequest-approving certificatesigningrequest-cleaner
  certificatesigningrequest-signing cloud-node-lifecycle clusterrole-aggregation cronjob daemonset deployment
  device-taint-eviction disruption endpoints endpointslice endpointslice-mirroring ephemeral-volume
  garbage-collector horizontal-pod-autoscaler job kube-apiserver-serving-clustertrustbundle-publisher
  legacy-serviceaccount-token-cleaner namespace node-ipam node-lifecycle node-route persistentvolume-attach-detach
  persistentvolume-binder persistentvolume-expander persistentvolume-protection persistentvolumeclaim-protection
  pod-garbage-collector podcertificaterequest-cleaner podgroup-protection replicaset replicationcontroller
  resourceclaim resourcepoolstatusrequest resourcequota root-ca-certificate-publisher selinux-warning service-cidr
  service-lb serviceaccount serviceaccount-token statefulset storage-version-migrator
  storageversion-garbage-collector taint-eviction token-cleaner ttl-after-finished ttl
  validatingadmissionpolicy-status volumeattributesclass-protection`.split(/\s+/)

/** Older names that the flag still accepts, and our own names where they differ. */
const aliases: ReadonlyMap<string, string> = new Map(
  Object.entries({
    attachdetach: "persistentvolume-attach-detach",
    csrapproving: "certificatesigningrequest-approving",
    csrcleaner: "certificatesigningrequest-cleaner",
    csrsigning: "certificatesigningrequest-signing",
    disruptedpods: "disruption",
    endpoint: "endpoints",
    horizontalpodautoscaling: "horizontal-pod-autoscaler",
    legacyserviceaccounttokencleaner: "legacy-serviceaccount-token-cleaner",
    podgc: "pod-garbage-collector",
    pvcprotection: "persistentvolumeclaim-protection",
    pvprotection: "persistentvolume-protection",
    rootcacertpublisher: "root-ca-certificate-publisher",
    route: "node-route",
    service: "service-lb",
    storageversiongc: "storageversion-garbage-collector",
    svm: "storage-version-migrator",
  }),
)

const disabledByDefault = ["bootstrap-signer-controller", "selinux-warning-controller", "token-cleaner-controller"]

const withoutDashes = (name: string): string => name.replaceAll("-", "")

const byPlainName = new Map([...upstreamNames.map((name) => [withoutDashes(name), name] as const), ...aliases])

/** The full name of a controller, such as "deployment-controller"; undefined if there is no such controller. */
export function upstreamName(name: string): string | undefined {
  const found = byPlainName.get(withoutDashes(name.replace(/-controller$/, "")))
  return found && `${found}-controller`
}

/** The first entry that names the controller decides. If none does, "*" enables it unless it is off by default. */
export function isEnabled(controller: string, selection: readonly string[]): boolean {
  const name = upstreamName(controller) ?? controller
  const word = selection.find((each) => upstreamName(each.replace(/^-/, "")) === name)
  return word ? !word.startsWith("-") : selection.includes("*") && !disabledByDefault.includes(name)
}
