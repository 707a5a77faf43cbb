import type { AdmissionPlugin } from "./plugin.ts"

const finalizers: Readonly<Record<string, string>> = {
  PersistentVolume: "kubernetes.io/pv-protection",
  PersistentVolumeClaim: "kubernetes.io/pvc-protection",
}

/**
 * Adds a finalizer to new PersistentVolumes and claims, which keeps them from being deleted while in use. A controller
 * removes the finalizer. Upstream: StorageObjectInUseProtection.
 */
export const storageProtection: AdmissionPlugin = {
  name: "StorageObjectInUseProtection",
  handles: ({ operation, resource: { kind }, subresource }) =>
    operation === "CREATE" && kind.group === "" && Object.hasOwn(finalizers, kind.kind) && subresource === "",
  mutate({ object: { metadata }, resource }) {
    const own = finalizers[resource.kind.kind] ?? ""
    if (!metadata.finalizers?.includes(own)) metadata.finalizers = [...(metadata.finalizers ?? []), own]
    return undefined
  },
}
