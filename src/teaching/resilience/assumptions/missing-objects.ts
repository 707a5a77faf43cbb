// Supplies the objects that a manifest refers to and does not have.
import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { diskDriver, fileDriver } from "../../../core/api/rules/csi.ts"
import { groupBy } from "../../../core/base/group.ts"
import { nameOf, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { isTypoOf } from "../../../core/base/spelling.ts"
import type { HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import { kubectl } from "../../diagnosis/evidence.ts"
import type { GateName } from "../../diagnosis/gates.ts"
import { groupOf, isCustomVersion, kindOf, namespaceOf, qualifiedName } from "../manifest.ts"
import type { Symptom } from "./contract.ts"
import { alternativeAmong } from "./likeness.ts"
import { fieldIn, type Preparation } from "./preparation.ts"
import { referencesOf, type Reference } from "./references.ts"

/** Leaves out custom resources whose definition is installed elsewhere, unless `isSimulated`. */
export function leaveOutCustomResources(it: Preparation, isSimulated: (object: JsonObject) => boolean): void {
  const isDefined = (object: JsonObject): boolean =>
    it
      .all("CustomResourceDefinition")
      .some(
        (each) =>
          textAt(each, "spec", "group") === groupOf(textAt(object, "apiVersion")) &&
          textAt(each, "spec", "names", "kind") === kindOf(object),
      )
  const foreign = it.objects.filter(
    (object) => isCustomVersion(textAt(object, "apiVersion")) && !isDefined(object) && !isSimulated(object),
  )
  for (const [kind, same] of groupBy(foreign, kindOf)) {
    const group = groupOf(textAt(same[0], "apiVersion"))
    const holds = it.assume({
      id: `kind/${kind}`,
      text: `An add-on provides the kind ${kind}. It is not simulated, so ${kind} ${same.map(nameOf).join(", ")} was left out.`,
      command: `kubectl api-resources --api-group=${group}`,
      symptoms: ["refused", "unreachable"],
      fields: same.map((object) => fieldIn(object, "kind")),
      control: "withdraw",
    })
    if (holds) for (const object of same) it.leaveOut(object)
  }
}

const storedOf = ({ reader: { store } }: HeadlessCluster, name: string): readonly JsonObject[] =>
  builtinRegistry.kinds.filter(({ kind }) => kind === name).flatMap((kind) => store?.objects(kind) ?? [])

const symptomsAt: Partial<Readonly<Record<GateName, readonly Symptom[]>>> = {
  created: ["refused"],
  environment: ["config", "crash"],
  volumes: ["creating", "crash"],
}

/** With `findsTypos`, a name that is a typo of one in the text gets nothing. */
export function supplyMissingObjects(it: Preparation, cluster: HeadlessCluster, findsTypos: boolean): void {
  const references = [...it.objects, ...it.supplied].flatMap(referencesOf)
  const isSame = ({ kind, namespace, name }: Reference, object: JsonObject): boolean =>
    kindOf(object) === kind && nameOf(object) === name && (namespace === "" || namespaceOf(object) === namespace)
  const exists = (reference: Reference): boolean =>
    // The controller manager publishes this ConfigMap in every namespace.
    (reference.kind === "ConfigMap" && reference.name === "kube-root-ca.crt") ||
    // A class can also be just a name that claims and hand-made volumes share.
    (reference.kind === "StorageClass" && hasVolumeOfClass(it, reference.name)) ||
    [...it.objects, ...it.supplied, ...storedOf(cluster, reference.kind)].some((object) => isSame(reference, object))
  const missing = references.filter((reference) => !exists(reference))
  for (const same of groupBy(missing, ({ kind, namespace, name }) => `${kind}/${namespace}/${name}`).values()) {
    const reference = same[0] as Reference
    const { kind, namespace, name, gate } = reference
    const unused = it
      .all(kind)
      .filter((object) => !references.some((each) => isSame(each, object)) && !isUsedUnseen(object))
    // The text has the object that was meant, so the reference is a fault on any cluster.
    if (findsTypos && unused.some((object) => isTypoOf(name, nameOf(object)))) continue
    const isStorage = kind === "StorageClass" || kind === "PersistentVolumeClaim"
    const keys = [...new Set(same.flatMap((each) => each.keys ?? []))]
    const other = alternativeAmong(unused, name)
    const [object, how] = placeholderFor(reference, same)
    const holds = it.assume({
      id: `${kind}/${namespace}/${name}`,
      text: `${kind} ${qualifiedName(name, namespace || undefined)} exists${withKeys(keys)}.${how}${other}`,
      command: kubectl(`${keys.length > 0 ? "describe" : "get"} ${kind.toLowerCase()} ${name}`, namespace),
      symptoms: isStorage ? ["pending", "creating"] : [...new Set(same.flatMap((each) => symptomsAt[each.gate] ?? []))],
      fields: same.map(({ field }) => field),
      gate: { name: gate, word: name },
      isSuspect: other !== "",
      changesInput: kind === "Secret" || kind === "ConfigMap",
      control: "withdraw",
    })
    if (holds) it.supply(object)
  }
}

/** Pull secrets and certificates are used by fields that a Pod starts without. */
const isUsedUnseen = (object: JsonObject): boolean => textAt(object, "type").startsWith("kubernetes.io/")

const keysShown = 4

const withKeys = (keys: readonly string[]): string =>
  keys.length === 0
    ? ""
    : `, with the ${keys.length === 1 ? "key" : "keys"} ${keys.slice(0, keysShown).join(", ")}${keys.length > keysShown ? " and others" : ""}`

const hasVolumeOfClass = (it: Preparation, name: string): boolean =>
  it.all("PersistentVolume").some((volume) => textAt(volume, "spec", "storageClassName") === name)

export const classFields = (isShared: boolean): JsonObject =>
  isShared ? { provisioner: fileDriver } : { provisioner: diskDriver, volumeBindingMode: "WaitForFirstConsumer" }

/** The object, and a sentence about its content if that could matter. */
function placeholderFor(
  { kind, namespace, name }: Reference,
  uses: readonly Reference[],
): readonly [JsonObject, string] {
  const created = (apiVersion: string, fields: JsonObject, how = ""): readonly [JsonObject, string] => [
    { apiVersion, kind, metadata: { name, ...(namespace && { namespace }) }, ...fields },
    how && ` Here, it ${how}.`,
  ]
  const keys = uses.flatMap(({ keys: named = [], impliedKeys = [] }) => [...named, ...impliedKeys])
  const data = Object.fromEntries(keys.map((key) => [key, "placeholder"]))
  const content = keys.length > 0 ? "has placeholder values" : "is empty"
  const isShared = uses.some((each) => each.isShared)
  const storage = isShared ? "storage that every node can mount" : "a disk that one node can attach"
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
      return created("v1", { spec: { ...access, resources: { requests: { storage: "1Gi" } } } }, `is ${storage}`)
    }
    case "StorageClass":
      return created("storage.k8s.io/v1", classFields(isShared), `provides ${storage}`)
    case "PriorityClass":
      return created("scheduling.k8s.io/v1", { value: 0 }, "has the default priority")
    case "RuntimeClass":
      return created("node.k8s.io/v1", { handler: "runc" }, "uses the default runtime")
  }
}
