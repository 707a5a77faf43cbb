// The storage that a manifest was written for.
import { volumeSources } from "../../../core/api/kinds/core/pod/not-simulated.ts"
import { isCloudDriver } from "../../../core/api/rules/csi.ts"
import { listAt, nameOf, textAt, valueAt } from "../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { isTypoOf } from "../../../core/base/spelling.ts"
import { quoted } from "../../../machine/shell/index.ts"
import { kubectl } from "../../diagnosis/evidence.ts"
import { namespaceOf } from "../manifest.ts"
import type { Draft } from "../pod-specs.ts"
import { classFields } from "./missing-objects.ts"
import { fieldIn, type Preparation, type Workload } from "./preparation.ts"
import { claimsIn, classNameOf, isSharedClaim, referencesOf, type ClaimIn } from "./references.ts"

export function adaptStorage(it: Preparation): void {
  const claims = it.objects.flatMap(claimsIn)
  for (const workload of it.workloads)
    for (const volume of listAt(workload.spec, "volumes")) adaptVolume(it, workload, volume)
  for (const volume of it.all("PersistentVolume")) adaptPersistentVolume(it, volume)
  for (const storageClass of it.all("StorageClass")) {
    // The text's own class takes the place of ours of that name.
    it.commands.add(`kubectl delete storageclass --ignore-not-found ${quoted([nameOf(storageClass)])}`)
    adaptClass(it, storageClass, claims)
  }
  for (const claim of claims) adaptClaim(it, claim)
  const used = it.objects.flatMap(referencesOf).filter(({ kind }) => kind === "PersistentVolumeClaim")
  for (const claim of it.all("PersistentVolumeClaim").filter((each) => !used.some(({ name }) => name === nameOf(each))))
    it.assume({
      id: `consumer/${namespaceOf(claim)}/${nameOf(claim)}`,
      text: `A Pod uses the claim ${nameOf(claim)}. With a class that has \`WaitForFirstConsumer\`, it stays Pending until one does.`,
      command: kubectl(`describe pvc ${nameOf(claim)}`, namespaceOf(claim)),
      symptoms: ["pending"],
      fields: [fieldIn(claim)],
    })
}

function adaptVolume(it: Preparation, { object, field }: Workload, volume: Draft): void {
  const name = textAt(volume, "name")
  const { hostPath } = volume
  const path = textAt(hostPath, "path")
  const type = Object.keys(volume).find((key) => key === "nfs" || (key !== "name" && !volumeSources.includes(key)))
  const mustExist = isObject(hostPath) && /^(Directory|File|Socket|\w+Device)$/.test(textAt(hostPath, "type"))
  if (type === undefined && path === "") return
  const holds = it.assume({
    id: type ? `volume/${namespaceOf(object)}/${nameOf(object)}/${name}` : `host-path/${path}`,
    text: type
      ? `The ${type} volume ${name} can be mounted. It is not simulated, so here it is an empty directory.`
      : `${path} exists on the node that runs the Pod. On minikube, kind or Docker Desktop, that is not your computer.`,
    command: kubectl("get events --field-selector type=Warning", namespaceOf(object)),
    symptoms: ["creating", "crash"],
    changesInput: true,
    fields: [field(`volumes[${name}].${type ?? "hostPath"}`)],
    gate: { name: "volumes", word: name },
    control: type === "nfs" || mustExist ? "withdraw" : undefined,
  })
  if (!holds) return
  if (type !== undefined) {
    delete volume[type]
    volume["emptyDir"] = {}
  } else if (mustExist) volume["hostPath"] = { path, type: hostPath["type"] === "File" ? "FileOrCreate" : "" }
}

const volumeSettings: readonly string[] = [
  "accessModes",
  "capacity",
  "claimRef",
  "hostPath",
  "mountOptions",
  "nodeAffinity",
  "persistentVolumeReclaimPolicy",
  "storageClassName",
  "volumeAttributesClassName",
  "volumeMode",
]

function adaptPersistentVolume(it: Preparation, volume: Draft): void {
  const spec = (isObject(volume["spec"]) ? volume["spec"] : {}) as Draft
  const name = nameOf(volume)
  const type = Object.keys(spec).find((key) => !volumeSettings.includes(key)) ?? "hostPath"
  if (isCloudDriver(textAt(spec, "csi", "driver")) || !isObject(spec[type])) return
  const holds = it.assume({
    id: `PersistentVolume/${name}`,
    text: `The ${type} storage of PersistentVolume ${name} exists and can be mounted. Here, it is an empty directory.`,
    command: "kubectl get events -A --field-selector type=Warning",
    symptoms: ["creating", "crash"],
    changesInput: true,
    fields: [fieldIn(volume, `spec.${type}`)],
    gate: { name: "volumes", word: name },
    control: ["nfs", "local", "csi"].includes(type) ? "withdraw" : undefined,
  })
  if (!holds) return
  delete spec[type]
  delete spec["mountOptions"]
  spec["hostPath"] = { path: `/mnt/assumed/${name}` }
}

function adaptClass(it: Preparation, storageClass: Draft, claims: readonly ClaimIn[]): void {
  const [name, provisioner] = [nameOf(storageClass), textAt(storageClass, "provisioner")]
  const users = claims.filter(({ claim }) => classNameOf(claim) === name)
  const isManual = provisioner === "kubernetes.io/no-provisioner"
  const hasVolumes = it.all("PersistentVolume").some((volume) => classNameOf(volume) === name)
  if (isCloudDriver(provisioner) || hasVolumes || (isManual && it.all("PersistentVolume").length > 0)) return
  const holds = it.assume({
    id: `provisioner/${name}`,
    text: isManual
      ? `Free PersistentVolumes of class ${name} exist. The class creates none, and the text has none.`
      : `The provisioner ${provisioner} of class ${name} runs, and can create the volumes.`,
    command: isManual ? "kubectl get pv" : "kubectl describe pvc",
    symptoms: ["pending", "creating"],
    fields: [fieldIn(storageClass, "provisioner"), ...users.map(({ field }) => field("spec.storageClassName"))],
    gate: { name: "volumes", word: name },
    isSuspect: isManual && users.length > 0,
    control: "withdraw",
  })
  if (!holds) return
  for (const key of ["parameters", "allowedTopologies", "mountOptions"]) delete storageClass[key]
  Object.assign(storageClass, classFields(users.some(({ claim }) => isSharedClaim(claim))))
}

const nameOfClaim = (claim: JsonObject): string => nameOf(claim) || "of an ephemeral volume"

function adaptClaim(it: Preparation, { claim, field }: ClaimIn): void {
  const spec = (isObject(claim["spec"]) ? claim["spec"] : {}) as Draft
  const volumes = it.all("PersistentVolume")
  const expectsVolume =
    spec["storageClassName"] === "" || spec["volumeName"] !== undefined || spec["selector"] !== undefined
  const gate = { name: "volumes", word: nameOf(claim) } as const
  const named = textAt(spec, "volumeName")
  const isElsewhere =
    named === ""
      ? volumes.length === 0
      : !volumes.some((each) => nameOf(each) === named || isTypoOf(named, nameOf(each)))
  if (expectsVolume && isElsewhere) {
    const holds = it.assume({
      id: `volume-for/${nameOf(claim)}`,
      text: `A free PersistentVolume matches the claim ${nameOfClaim(claim)}. The text has none, and such a claim gets no new one.`,
      command: "kubectl get pv",
      symptoms: ["pending"],
      fields: [field("spec")],
      gate,
      control: "withdraw",
    })
    if (!holds) return
    for (const key of ["volumeName", "selector"]) delete spec[key]
    spec["storageClassName"] = "shared"
    return
  }
  if (spec["storageClassName"] !== undefined || classNameOf(claim) !== "") return
  if (volumes.some((volume) => textAt(volume, "spec", "claimRef", "name") === nameOf(claim))) return
  if (it.all("StorageClass").some(isDefaultClass)) return
  // A volume without a class is only for the claims of a cluster without a default class.
  if (volumes.some((volume) => classNameOf(volume) === "")) return assumeNoDefaultClass(it, { claim, field })
  const isShared = isSharedClaim(claim)
  const unused = volumes.find(
    (volume) => !it.objects.flatMap(claimsIn).some((each) => classNameOf(each.claim) === classNameOf(volume)),
  )
  const other = unused
    ? ` The claim ${nameOfClaim(claim)} names no class, so it cannot use PersistentVolume ${nameOf(unused)} of class ${classNameOf(unused)}.`
    : ""
  const holds = it.assume({
    id: isShared ? "default-class/shared" : "default-class",
    text: `The cluster has a default StorageClass${isShared ? " that supports ReadWriteMany, which disks do not" : ""}.${other}`,
    command: "kubectl get storageclass",
    symptoms: ["pending"],
    fields: [field("spec")],
    gate: { ...gate, word: "default class" },
    isSuspect: isShared || unused !== undefined,
    control: "withdraw",
  })
  if (!holds && !isShared) it.commands.add(removeDefaultClass)
  if (holds && isShared) spec["storageClassName"] = "shared"
}

const defaultClassAnnotation = "storageclass.kubernetes.io/is-default-class"
const removeDefaultClass = `kubectl annotate storageclass standard ${defaultClassAnnotation}-`

const isDefaultClass = (storageClass: JsonObject): boolean =>
  valueAt(storageClass, ["metadata", "annotations", defaultClassAnnotation]) === "true"

function assumeNoDefaultClass(it: Preparation, { claim, field }: ClaimIn): void {
  const holds = it.assume({
    id: "no-default-class",
    text: `The cluster has no default StorageClass. With one, the claim ${nameOfClaim(claim)} gets a new volume and not the text's own, unless it has \`storageClassName: ""\`.`,
    command: "kubectl get storageclass",
    symptoms: ["pending", "crash"],
    fields: [field("spec")],
    isSuspect: true,
    control: "withdraw",
  })
  if (holds) it.commands.add(removeDefaultClass)
}
