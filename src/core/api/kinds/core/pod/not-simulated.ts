import { isObject, type Json, type JsonObject } from "../../../../base/json.ts"

/**
 * Pod spec fields that have no effect, each with the reason. Paths are as in `Kind.notSimulated`. Remove an entry when
 * you implement its field.
 */
export const podNotSimulated: Readonly<Record<string, string>> = {
  schedulingGroup: "Pods are scheduled individually, not as a group",
  runtimeClassName: "every runtime handler runs as runc",
  overhead: "overhead is added to the resource requests, but the runtime does not consume it",
  resourceClaims: "dynamic resource allocation (DRA) is not available",
  ...ofSecurityModules("securityContext"),
  "securityContext.sysctls":
    "the values can be read in the Pod, but only ip_unprivileged_port_start and ping_group_range have an effect",
  "resources.limits": "each container may use the whole Pod-level limit, instead of sharing it",
  "hostUsers=false": "user namespaces are not created",
  setHostnameAsFQDN: "the hostname is not set to the fully qualified domain name",
  "dnsConfig.options.name=use-vc": "lookups use UDP, not TCP",
  "dnsConfig.options.name=rotate": "lookups always start with the first name server",
  hostnameOverride: "the hostname is not overridden",
  ...ofContainers({
    ...ofSecurityModules("securityContext"),
    "securityContext.procMount": "no paths under /proc are masked",
    "resources.claims": "dynamic resource allocation (DRA) is not available",
    "lifecycle.stopSignal": "custom stop signals are ignored",
    "volumeMounts.mountPropagation": "mounts do not propagate between containers and the host",
    volumeDevices: "raw block devices are not attached to containers",
    "volumeMounts.recursiveReadOnly!=Disabled": "mounts are not made recursively read-only",
    ...Object.fromEntries(
      ["liveness", "readiness", "startup"].map((kind) => [
        `${kind}Probe.grpc.service!=`,
        "the probe checks the whole server, whatever service it names",
      ]),
    ),
  }),
  "volumes.nfs": "no NFS server can run here, so the mount fails",
  "volumes.image": "the volume has only the few files that Orrery describes for the image",
  "volumes.emptyDir.medium!=Memory": "emptyDir volumes are not backed by huge pages",
  "volumes.projected.sources.clusterTrustBundle": "trust bundles and Pod certificates are not projected into volumes",
  "volumes.projected.sources.podCertificate": "trust bundles and Pod certificates are not projected into volumes",
}

/** The kinds of volume that kubelets mount. */
export const volumeSources: readonly string[] = [
  "configMap",
  "secret",
  "projected",
  "downwardAPI",
  "emptyDir",
  "ephemeral",
  "hostPath",
  "image",
  "nfs",
  "persistentVolumeClaim",
]

export function volumesOf(spec: Json): readonly JsonObject[] {
  const volumes = isObject(spec) ? spec["volumes"] : undefined
  return Array.isArray(volumes) ? (volumes as readonly Json[]).filter(isObject) : []
}

function ofSecurityModules(path: string): Record<string, string> {
  return {
    [`${path}.appArmorProfile.type=Localhost`]: "AppArmor profiles are not loaded",
    [`${path}.seLinuxOptions`]: "SELinux labels are not applied",
    [`${path}.windowsOptions`]: "all nodes run Linux",
  }
}

function ofContainers(fields: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(
    ["containers", "initContainers", "ephemeralContainers"].flatMap((list) =>
      Object.entries(fields).map(([field, why]) => [`${list}.${field}`, why]),
    ),
  )
}
