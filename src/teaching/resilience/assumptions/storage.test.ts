import { expect, test } from "vitest"
import { diskDriver, fileDriver } from "../../../core/api/rules/csi.ts"
import { valueAt } from "../../../core/base/json-path.ts"
import { idsOf, object, pod, prepared, withdrawn } from "../../../dev/testing/preparation.ts"
import { adaptStorage } from "./storage.ts"

const user = pod("volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]")
const claim = (spec = "") => object("PersistentVolumeClaim", "data", `spec: {${spec}}`)
const volume = (spec = "") => object("PersistentVolume", "storage", `spec: {${spec}}`)
const fastClass = (provisioner: string) =>
  object("StorageClass", "fast", `provisioner: ${provisioner}, parameters: {a: b}`)
const shared = "accessModes: [ReadWriteMany]"
const removesDefault = "kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class-"

test.each([
  ["nfs: {server: a}", ["volume/default/web/v"], { emptyDir: {} }],
  ["hostPath: {path: /a, type: File}", ["host-path//a"], { hostPath: { path: "/a", type: "FileOrCreate" } }],
  ["hostPath: {path: /a, type: Socket}", ["host-path//a"], { hostPath: { path: "/a", type: "" } }],
  [
    "hostPath: {path: /a, type: DirectoryOrCreate}",
    ["host-path//a"],
    { hostPath: { path: "/a", type: "DirectoryOrCreate" } },
  ],
  ["configMap: {name: a}", [], { configMap: { name: "a" } }],
])("a Pod's volume with %s can be mounted", (source, ids, adapted) => {
  const objects = [pod(`volumes: [{name: v, ${source}}]`)]
  const it = prepared(adaptStorage, objects)
  expect([idsOf(it), valueAt(it.objects[0], ["spec", "volumes"])]).toEqual([ids, [{ name: "v", ...adapted }]])
  expect(withdrawn(adaptStorage, objects).objects).toEqual(objects)
})

test("a PersistentVolume becomes a directory, unless the simulated cloud provides it", () => {
  const objects = [volume("nfs: {server: a}, mountOptions: [hard], volumeMode: Filesystem")]
  const it = prepared(adaptStorage, objects)
  expect(it.objects[0]?.["spec"]).toEqual({ hostPath: { path: "/mnt/assumed/storage" }, volumeMode: "Filesystem" })
  expect(it.assumptions).toMatchObject([{ control: "withdraw", fields: [{ path: "spec.nfs" }] }])
  expect(withdrawn(adaptStorage, objects).objects).toEqual(objects)
  expect(idsOf(prepared(adaptStorage, [volume(`csi: {driver: ${diskDriver}}`)]))).toEqual([])
})

test.each([
  ["", { provisioner: diskDriver, volumeBindingMode: "WaitForFirstConsumer" }],
  [shared, { provisioner: fileDriver }],
])("a foreign class provides what its claims need: %s", (modes, fields) => {
  const objects = [fastClass("example.com/fast"), user, claim(`storageClassName: fast, ${modes}`)]
  const it = prepared(adaptStorage, objects)
  expect(idsOf(it)).toEqual(["provisioner/fast"])
  expect(it.objects[0]).toEqual({ ...object("StorageClass", "fast"), ...fields })
  expect([...it.commands]).toEqual(["kubectl delete storageclass --ignore-not-found fast"])
  expect(withdrawn(adaptStorage, objects).objects).toEqual(objects)
})

const manual = fastClass("kubernetes.io/no-provisioner")
const defaultClass = object(
  "StorageClass",
  "own",
  `provisioner: ${diskDriver}, metadata: {annotations: {storageclass.kubernetes.io/is-default-class: "true"}}`,
)

test.each([
  ["no class", [claim()], ["default-class"], undefined],
  ["no class, and many writers", [claim(shared)], ["default-class/shared?"], "shared"],
  ["the text's default class", [claim(), defaultClass], [], undefined],
  ["no class, beside a volume without one", [claim(), volume()], ["no-default-class?"], undefined],
  ["no class, beside a volume with one", [claim(), volume("storageClassName: fast")], ["default-class?"], undefined],
  ["a volume that is reserved for it", [claim(), volume("claimRef: {name: data}")], [], undefined],
  ["an empty class", [claim('storageClassName: ""')], ["volume-for/data"], "shared"],
  ["a selector", [claim("selector: {}")], ["volume-for/data"], "shared"],
  ["an empty class and a volume", [claim('storageClassName: ""'), volume()], [], ""],
  ["another volume's name", [claim("volumeName: other"), volume()], ["volume-for/data"], "shared"],
  ["a misspelt volume", [claim('volumeName: stroage, storageClassName: ""'), volume()], [], ""],
  ["a manual class and no volume", [claim("storageClassName: fast"), manual], ["provisioner/fast?"], "fast"],
  ["a manual class and a volume", [claim("storageClassName: fast"), manual, volume()], [], "fast"],
])("a claim with %s", (_, objects, ids, className) => {
  const it = prepared(adaptStorage, [...objects, user])
  expect([idsOf(it), valueAt(it.objects[0], ["spec", "storageClassName"])]).toEqual([ids, className])
})

test("the default class is removed exactly if the cluster is taken to have none", () => {
  const removes = (prepare: typeof withdrawn, ...objects: ReturnType<typeof claim>[]) =>
    prepare(adaptStorage, [user, ...objects]).commands.has(removesDefault)
  expect([removes(prepared, claim()), removes(withdrawn, claim()), removes(withdrawn, claim(shared))]).toEqual([
    false,
    true,
    false,
  ])
  expect([removes(prepared, claim(), volume()), removes(withdrawn, claim(), volume())]).toEqual([true, false])
})

test("a claim that no Pod of the text uses is taken to have a consumer", () => {
  expect(idsOf(prepared(adaptStorage, [claim("storageClassName: a")]))).toEqual(["consumer/default/data"])
})
