import type { Definition, FieldDefinition } from "./definition.ts"

// The merge topology of the built-in types in Kubernetes 1.36: `x-kubernetes-list-type` and `x-kubernetes-map-type`.

/** Structs that have one owner and are replaced as a whole. */
export const atomicStructs: ReadonlySet<string> = new Set([
  "admissionregistration.k8s.io/v1/MatchResources",
  "admissionregistration.k8s.io/v1/NamedRuleWithOperations",
  "admissionregistration.k8s.io/v1/ParamKind",
  "admissionregistration.k8s.io/v1/ParamRef",
  "admissionregistration.k8s.io/v1/Variable",
  "autoscaling/v1/CrossVersionObjectReference",
  "discovery.k8s.io/v1/EndpointPort",
  "meta/v1/LabelSelector",
  "meta/v1/OwnerReference",
  "networking.k8s.io/v1/ServiceBackendPort",
  "rbac.authorization.k8s.io/v1/RoleRef",
  "rbac.authorization.k8s.io/v1/Subject",
  "v1/ConfigMapKeySelector",
  "v1/EndpointAddress",
  "v1/EndpointPort",
  "v1/FileKeySelector",
  "v1/LocalObjectReference",
  "v1/NodeSelector",
  "v1/NodeSelectorTerm",
  "v1/ObjectFieldSelector",
  "v1/ObjectReference",
  "v1/ResourceFieldSelector",
  "v1/ScopeSelector",
  "v1/SecretKeySelector",
  "v1/SecretReference",
  "v1/TopologySelectorTerm",
  "v1/TypedLocalObjectReference",
])

/** Fields that override the rule for their type. */
export const mapTypes: Readonly<Record<string, "atomic" | "granular">> = {
  "node.k8s.io/v1/Scheduling.nodeSelector": "atomic",
  "v1/PersistentVolumeSpec.claimRef": "granular",
  "v1/PodSpec.nodeSelector": "atomic",
  "v1/ReplicationControllerSpec.selector": "atomic",
  "v1/ServiceSpec.selector": "atomic",
}

/** The keys of a list of type map, no keys for a set, or "atomic". */
export type ListKeys = readonly string[] | "atomic"

const set: ListKeys = []

/** Lists that merge differently in an apply than in a strategic merge patch. */
const listTypes: Readonly<Record<string, ListKeys>> = {
  "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBindingSpec.validationActions": set,
  "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyStatus.conditions": ["type"],
  "apiextensions.k8s.io/v1/CustomResourceDefinitionStatus.conditions": ["type"],
  "batch/v1/JobStatus.conditions": "atomic",
  "batch/v1/PodFailurePolicyOnExitCodesRequirement.values": set,
  "batch/v1/UncountedTerminatedPods.failed": set,
  "batch/v1/UncountedTerminatedPods.succeeded": set,
  "certificates.k8s.io/v1/CertificateSigningRequestStatus.conditions": ["type"],
  "discovery.k8s.io/v1/Endpoint.addresses": set,
  "flowcontrol.apiserver.k8s.io/v1/NonResourcePolicyRule.nonResourceURLs": set,
  "flowcontrol.apiserver.k8s.io/v1/NonResourcePolicyRule.verbs": set,
  "flowcontrol.apiserver.k8s.io/v1/ResourcePolicyRule.apiGroups": set,
  "flowcontrol.apiserver.k8s.io/v1/ResourcePolicyRule.namespaces": set,
  "flowcontrol.apiserver.k8s.io/v1/ResourcePolicyRule.resources": set,
  "flowcontrol.apiserver.k8s.io/v1/ResourcePolicyRule.verbs": set,
  "resource.k8s.io/v1/AllocatedDeviceStatus.conditions": ["type"],
  "resource.k8s.io/v1/ResourceClaimStatus.devices": ["driver", "device", "pool", "shareID"],
  "storage.k8s.io/v1/CSIDriverSpec.volumeLifecycleModes": set,
  "v1/Container.ports": ["containerPort", "protocol"],
  "v1/ContainerRestartRuleOnExitCodes.values": set,
  "v1/EphemeralContainer.ports": ["containerPort", "protocol"],
  "v1/NodeAllocatableResourceClaimStatus.containers": set,
  "v1/PodSpec.topologySpreadConstraints": ["topologyKey", "whenUnsatisfiable"],
  "v1/PodStatus.hostIPs": "atomic",
  "v1/ResourceRequirements.claims": ["name"],
  "v1/ResourceStatus.resources": ["resourceID"],
  "v1/ServiceSpec.ports": ["port", "protocol"],
}

export function listKeysOf({ id }: Definition, { name, merge }: FieldDefinition): ListKeys {
  const defaults = merge?.strategy !== "merge" ? "atomic" : merge.key ? [merge.key] : set
  return listTypes[`${id}.${name}`] ?? defaults
}

/** Defaults of optional fields that identify a list item. */
export const keyDefaults: Readonly<Record<string, string>> = {
  "v1/ContainerPort.protocol": "TCP",
  "v1/LocalObjectReference.name": "",
  "v1/ServicePort.protocol": "TCP",
}
