/** A one-sentence description of each kind, by kind name. */
export const kinds = {
  Pod: "A Pod is a group of one or more containers that run on the same node and share an IP address.",
  Deployment:
    "A Deployment declares the desired number of identical Pods, and rolls out new ones when its Pod template changes.",
  ReplicaSet:
    "A ReplicaSet keeps a desired number of Pod replicas running. A Deployment creates one for each version of its Pod template.",
  StatefulSet: "A StatefulSet runs Pods that each have a stable name and can have their own persistent storage.",
  DaemonSet: "A DaemonSet runs one Pod on every eligible node.",
  Job: "A Job runs Pods until a specified number of them complete successfully.",
  CronJob: "A CronJob creates Jobs on a repeating schedule.",
  ReplicationController: "A ReplicationController is the legacy predecessor of the ReplicaSet.",
  ControllerRevision:
    "A ControllerRevision stores one version of a DaemonSet's or StatefulSet's Pod template, for updates and rollbacks.",
  PodTemplate: "A PodTemplate stores a Pod template as a standalone object.",
  Service:
    "A Service gives a changing set of Pods a stable DNS name and, usually, a virtual IP address. Its selector chooses the Pods.",
  Endpoints:
    "An Endpoints object lists the IP addresses behind a Service. It is deprecated in favor of EndpointSlices.",
  EndpointSlice:
    "An EndpointSlice lists a Service's endpoints and whether each is ready. kube-proxy uses it to route traffic.",
  Ingress: "An Ingress defines rules that route external HTTP requests to Services by host name and path.",
  IngressClass: "An IngressClass identifies the controller that implements an Ingress.",
  NetworkPolicy: "A NetworkPolicy specifies which connections are allowed to and from the Pods it selects.",
  IPAddress: "An IPAddress records that an IP address is allocated to a Service.",
  ServiceCIDR: "A ServiceCIDR defines a range from which Services are allocated cluster IPs.",
  ComponentStatus: "A ComponentStatus is a deprecated report of whether a control plane component is healthy.",
  ConfigMap: "A ConfigMap stores configuration that Pods read as environment variables or files.",
  Secret:
    "A Secret stores sensitive data that Pods read as environment variables or files. Its values are base64-encoded and, by default, not encrypted.",
  PersistentVolume: "A PersistentVolume is storage whose lifecycle is independent of any Pod.",
  PersistentVolumeClaim: "A PersistentVolumeClaim is a request for storage. It binds to a matching PersistentVolume.",
  StorageClass: "A StorageClass describes a type of storage and how its volumes are provisioned.",
  VolumeAttachment: "A VolumeAttachment requests that a volume be attached to a node, and records the result.",
  VolumeAttributesClass: "A VolumeAttributesClass defines volume settings that can be changed after provisioning.",
  CSIDriver: "A CSIDriver describes a Container Storage Interface (CSI) driver installed in the cluster.",
  CSINode: "A CSINode lists the CSI storage drivers installed on a node.",
  CSIStorageCapacity:
    "A CSIStorageCapacity reports the storage available to a StorageClass in a zone or other group of nodes.",
  Namespace:
    "A Namespace groups objects and scopes their names. It does not isolate network traffic. Deleting it deletes everything in it.",
  Node: "A Node is the API object for a machine that can run Pods. The kubelet registers it and renews a Lease as a heartbeat.",
  Event:
    "An Event is a component's report of something that happened to an object. Events expire after an hour by default.",
  Lease:
    "A Lease is a time-limited lock that its holder must renew. Leases are used for node heartbeats and leader election.",
  ServiceAccount: "A ServiceAccount is the identity that a Pod uses to authenticate to the API server.",
  PriorityClass:
    "A PriorityClass assigns a priority to Pods. The scheduler can preempt lower-priority Pods to make room.",
  RuntimeClass: "A RuntimeClass selects the container runtime configuration for a Pod.",
  LimitRange: "A LimitRange sets default, minimum and maximum resource requests and limits in a namespace.",
  ResourceQuota: "A ResourceQuota limits the total resources and number of objects in a namespace.",
  PodDisruptionBudget:
    "A PodDisruptionBudget limits how many Pods can be evicted during voluntary disruptions, such as a node drain.",
  HorizontalPodAutoscaler:
    "A HorizontalPodAutoscaler adjusts a workload's replica count based on metrics such as CPU utilization.",
  Role: "A Role defines a set of permissions within a namespace.",
  ClusterRole: "A ClusterRole defines a set of permissions that can be granted cluster-wide or in a namespace.",
  RoleBinding: "A RoleBinding grants a Role or ClusterRole to users, groups or ServiceAccounts within a namespace.",
  ClusterRoleBinding:
    "A ClusterRoleBinding grants a ClusterRole to users, groups or ServiceAccounts across the cluster.",
  CustomResourceDefinition: "A CustomResourceDefinition adds a new resource type to the Kubernetes API.",
  APIService: "An APIService registers the server that handles an API group and version.",
  MutatingWebhookConfiguration:
    "A MutatingWebhookConfiguration registers admission webhooks that can modify objects before they are stored.",
  ValidatingWebhookConfiguration:
    "A ValidatingWebhookConfiguration registers admission webhooks that can reject API requests.",
  MutatingAdmissionPolicy:
    "A MutatingAdmissionPolicy modifies objects during admission, using CEL expressions that the API server evaluates.",
  MutatingAdmissionPolicyBinding:
    "A MutatingAdmissionPolicyBinding applies a MutatingAdmissionPolicy to a set of resources.",
  ValidatingAdmissionPolicy:
    "A ValidatingAdmissionPolicy validates API requests, using CEL expressions that the API server evaluates.",
  ValidatingAdmissionPolicyBinding:
    "A ValidatingAdmissionPolicyBinding applies a ValidatingAdmissionPolicy to a set of resources.",
  CertificateSigningRequest:
    "A CertificateSigningRequest requests a certificate, which a signer issues after approval.",
  FlowSchema: "A FlowSchema assigns API requests to a priority level.",
  PriorityLevelConfiguration:
    "A PriorityLevelConfiguration sets the concurrency share and queuing for one priority level of API requests.",
  DeviceClass: "A DeviceClass defines a category of devices, such as GPUs, that Pods can claim.",
  ResourceClaim: "A ResourceClaim requests devices and records which ones were allocated.",
  ResourceClaimTemplate: "A ResourceClaimTemplate is used to create a separate ResourceClaim for each Pod.",
  ResourceSlice: "A ResourceSlice lists the devices that a driver makes available to one or more nodes.",
} as const
