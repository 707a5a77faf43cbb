// Supplies what a manifest expects of the cluster that it was written for, and says what was assumed.
import type { Container } from "../../core/api/kinds/core/pod/types.ts"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import { diskDriver, fileDriver } from "../../core/api/rules/csi.ts"
import { groupBy } from "../../core/base/group.ts"
import { nameOf, textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { adapt, type Adapted } from "./adaptations.ts"
import { ownObjects } from "./application.ts"
import { groupOf, isCustomVersion, kindOf, namespaceOf, qualifiedName } from "./manifest.ts"
import { referencesOf, type Reference } from "./references.ts"

/** Kinds that other objects need, in the order in which they are applied. */
const appliedFirst: readonly string[] = [
  "Namespace",
  "CustomResourceDefinition",
  "PriorityClass",
  "RuntimeClass",
  "StorageClass",
  "ServiceAccount",
  "Secret",
  "ConfigMap",
]

/** The objects to apply, in order. For `waiting`, see {@link adapt}. */
export function withSurroundings(
  manifest: readonly JsonObject[],
  cluster: HeadlessCluster,
  waiting: readonly Container[],
): Adapted {
  const foreign = manifest.filter((object) => isForeign(object, manifest))
  const own = manifest.filter((object) => !foreign.includes(object))
  const adapted = adapt(own, ownObjects(cluster, "nodes"), waiting)
  const missing = missingReferences(adapted.objects, cluster).map(placeholderFor)
  const objects = [...missing.map(({ object }) => object), ...adapted.objects]
  return {
    objects: [
      ...appliedFirst.flatMap((kind) => objects.filter((object) => kindOf(object) === kind)),
      ...objects.filter((object) => !appliedFirst.includes(kindOf(object))),
    ],
    nodeLabels: adapted.nodeLabels,
    assumptions: [
      ...missing.map(({ assumption }) => assumption),
      ...adapted.assumptions,
      ...[...groupBy(foreign, kindOf)].map(
        ([kind, same]) =>
          `${kind} ${same.map(nameOf).join(", ")} was left out: its CustomResourceDefinition is not in the manifest.`,
      ),
    ],
  }
}

interface Assumed {
  readonly object: JsonObject
  readonly assumption: string
}

/** Whether an object is a custom resource whose definition is installed elsewhere. */
function isForeign(object: JsonObject, manifest: readonly JsonObject[]): boolean {
  const apiVersion = textAt(object, "apiVersion")
  const defines = (each: JsonObject): boolean =>
    kindOf(each) === "CustomResourceDefinition" &&
    textAt(each, "spec", "group") === groupOf(apiVersion) &&
    textAt(each, "spec", "names", "kind") === kindOf(object)
  return isCustomVersion(apiVersion) && !manifest.some(defines)
}

const storedOf = ({ reader: { store } }: HeadlessCluster, name: string): readonly JsonObject[] =>
  builtinRegistry.kinds.filter(({ kind }) => kind === name).flatMap((kind) => store?.objects(kind) ?? [])

function missingReferences(manifest: readonly JsonObject[], cluster: HeadlessCluster): readonly Reference[] {
  const exists = ({ kind, namespace, name }: Reference): boolean =>
    // The controller manager publishes this ConfigMap in every namespace.
    (kind === "ConfigMap" && name === "kube-root-ca.crt") ||
    // A class can also be just a name that claims and hand-made volumes share.
    (kind === "StorageClass" && manifest.some((object) => isVolumeOfClass(object, name))) ||
    [...manifest.filter((object) => kindOf(object) === kind), ...storedOf(cluster, kind)].some(
      (object) => nameOf(object) === name && (namespace === "" || namespaceOf(object) === namespace),
    )
  const byObject = groupBy(
    manifest.flatMap(referencesOf),
    ({ kind, namespace, name }) => `${kind}/${namespace}/${name}`,
  )
  return [...byObject.values()]
    .map((same) => ({
      ...(same[0] as Reference),
      keys: same.flatMap(({ keys = [] }) => keys),
      isShared: same.some(({ isShared }) => isShared),
    }))
    .filter((reference) => !exists(reference))
}

const isVolumeOfClass = (object: JsonObject, name: string): boolean =>
  kindOf(object) === "PersistentVolume" && textAt(object, "spec", "storageClassName") === name

function placeholderFor({ kind, namespace, name, keys = [], isShared }: Reference): Assumed {
  const created = (apiVersion: string, fields: JsonObject, how = ""): Assumed => ({
    object: { apiVersion, kind, metadata: { name, ...(namespace && { namespace }) }, ...fields },
    assumption: `${kind} ${qualifiedName(name, namespace || undefined)} is not in the manifest, and was created${how}.`,
  })
  const data = Object.fromEntries(keys.map((key) => [key, "placeholder"]))
  const content = keys.length > 0 ? " with placeholder values" : " empty"
  const storage = isShared ? "shared storage that every node can mount" : "a disk that one node can attach"
  switch (kind) {
    case "Namespace":
    case "ServiceAccount":
      return created("v1", {})
    case "Secret":
      return created("v1", { stringData: data }, content)
    case "ConfigMap":
      return created("v1", { data }, content)
    case "PersistentVolumeClaim": {
      const access = isShared
        ? { accessModes: ["ReadWriteMany"], storageClassName: "shared" }
        : { accessModes: ["ReadWriteOnce"] }
      return created("v1", { spec: { ...access, resources: { requests: { storage: "1Gi" } } } }, ` as ${storage}`)
    }
    case "StorageClass":
      return created(
        "storage.k8s.io/v1",
        isShared ? { provisioner: fileDriver } : { provisioner: diskDriver, volumeBindingMode: "WaitForFirstConsumer" },
        ` to provide ${storage}`,
      )
    case "PriorityClass":
      return created("scheduling.k8s.io/v1", { value: 0 }, " with the default priority")
    case "RuntimeClass":
      return created("node.k8s.io/v1", { handler: "runc" }, " with the default runtime")
  }
}
