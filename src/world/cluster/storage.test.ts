import { expect, it } from "vitest"
import { Laptop } from "../../dev/testing/laptop.ts"

const volume = (name: string, size: string): object => ({
  apiVersion: "v1",
  kind: "PersistentVolume",
  metadata: { name },
  spec: {
    storageClassName: "manual",
    capacity: { storage: size },
    accessModes: ["ReadWriteOnce"],
    hostPath: { path: `/mnt/${name}` },
  },
})
const claim = {
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { name: "claim" },
  spec: { storageClassName: "manual", accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "3Gi" } } },
}
const writer = (name: string, script: string): object => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name },
  spec: {
    restartPolicy: "Never",
    volumes: [{ name: "data", persistentVolumeClaim: { claimName: "claim" } }],
    containers: [
      {
        name: "main",
        image: "busybox:1.36",
        command: ["sh", "-c", script],
        volumeMounts: [{ name: "data", mountPath: "/data" }],
      },
    ],
  },
})

it("a Pod is scheduled to its volume's node, and the next Pod reads what the previous one wrote @medium", () => {
  const laptop = new Laptop({ nodes: 2 })
  laptop.exec("kubectl apply -f volume.yaml", 30)
  expect(laptop.exec("kubectl get pod writer -o wide")).toMatch(/Running.* node-1 /)
  laptop.exec("kubectl delete pod writer", 5)
  laptop.exec("kubectl apply -f volume.yaml", 20)
  expect(laptop.exec("kubectl logs writer").match(/ UTC /g)).toHaveLength(2)
})

it("a claim binds the smallest sufficient volume, its Pod waits for the binding, and the data outlives the Pod @medium", () => {
  const laptop = new Laptop({ nodes: 1 })
  const apply = (object: object, within = 5): string =>
    laptop.exec("kubectl apply -f -", within, JSON.stringify(object))
  const why = (): string => laptop.exec(`kubectl get pod first -o "jsonpath={.status.conditions[0].message}"`)
  apply(writer("first", "echo kept > /data/note"))
  expect(why()).toMatch(/^0\/2 nodes are available: persistentvolumeclaim "claim" not found\. not found/)
  apply(claim)
  expect(why()).toMatch(/^0\/2 nodes are available: pod has unbound immediate PersistentVolumeClaims\. not found/)
  expect(laptop.exec("kubectl get events")).toContain('storageclass.storage.k8s.io "manual" not found')
  apply(
    { apiVersion: "v1", kind: "List", items: [volume("large", "10Gi"), volume("small", "4Gi"), volume("tiny", "1Gi")] },
    30,
  )
  expect(laptop.exec("kubectl get pvc")).toMatch(/claim +Bound +small +4Gi +RWO +manual/)
  expect(laptop.exec("kubectl get pv")).toMatch(
    /large +10Gi +RWO +Retain +Available[^]*small +4Gi +RWO +Retain +Bound +default\/claim[^]*tiny +1Gi +RWO +Retain +Available/,
  )
  expect(laptop.exec("kubectl get pod first")).toContain("Completed")
  apply(writer("second", "cat /data/note"), 10)
  expect(laptop.exec("kubectl logs second")).toBe("kept\n[0]")

  laptop.exec("kubectl delete pvc claim --wait=false")
  expect(laptop.exec("kubectl get pvc")).toMatch(/claim +Terminating/)
  laptop.exec("kubectl delete pod first second", 40)
  expect(laptop.exec("kubectl get pvc")).toContain("No resources found")
  expect(laptop.exec("kubectl get pv small")).toMatch(/Released +default\/claim/)
  expect(laptop.exec("kubectl delete pv small")).toContain('persistentvolume "small" deleted')
})

it("a claim without a class gets the newest default class, even one that is created later @medium", () => {
  const laptop = new Laptop({ nodes: 1, provider: "bare-metal" })
  const apply = (...items: readonly object[]): string =>
    laptop.exec("kubectl apply -f -", 20, JSON.stringify({ apiVersion: "v1", kind: "List", items }))
  const classOf = (name: string): object => ({
    apiVersion: "storage.k8s.io/v1",
    kind: "StorageClass",
    metadata: { name, annotations: { "storageclass.kubernetes.io/is-default-class": "true" } },
    provisioner: "example.com/disk",
  })
  const { storageClassName: _, ...spec } = claim.spec
  const unclassed = (name: string): object => ({ ...claim, metadata: { name }, spec })
  apply(unclassed("early"), { ...claim, metadata: { name: "none" }, spec: { ...spec, storageClassName: "" } })
  apply(classOf("usual"))
  apply(classOf("better"), unclassed("late"))
  expect(
    laptop.exec(`kubectl get pvc -o "jsonpath={range .items[*]}{.metadata.name}={.spec.storageClassName} {end}"`),
  ).toBe("early=usual late=better none= [0]")
})

it("claims bind as in a real cluster, including named, pre-bound and restored volumes @medium", () => {
  const laptop = new Laptop({ nodes: 1 })
  const volumeOf = (
    name: string,
    storageClassName: string,
    accessModes: readonly string[],
    storage = "1Gi",
    more: object = {},
  ): object => ({
    ...volume(name, storage),
    spec: { storageClassName, accessModes, capacity: { storage }, hostPath: { path: "/mnt" }, ...more },
  })
  const claimOf = (
    name: string,
    storageClassName: string,
    storage: string,
    volumeName?: string,
    annotations?: object,
  ): object => ({
    ...claim,
    metadata: { name, annotations },
    spec: { ...claim.spec, storageClassName, volumeName, resources: { requests: { storage } } },
  })
  const once = ["ReadWriteOnce"]
  const items = [
    volumeOf("many-modes", "modes", [...once, "ReadOnlyMany"]),
    volumeOf("one-mode", "modes", once, "10Gi"),
    claimOf("modes", "modes", "1Gi"),
    volumeOf("small", "named", once),
    claimOf("named", "named", "3Gi", "small"),
    volumeOf("promised", "one", once, "1Gi", { claimRef: { namespace: "default", name: "promised" } }),
    claimOf("promised", "other", "1Gi"),
    volumeOf("restored", "backup", once),
    claimOf("restored", "backup", "1Gi", "restored", { "pv.kubernetes.io/bind-completed": "yes" }),
  ]
  laptop.exec("kubectl apply -f -", 20, JSON.stringify({ apiVersion: "v1", kind: "List", items }))
  laptop.exec("kubectl apply -f -", 20, JSON.stringify(claimOf("late", "backup", "1Gi", "restored")))
  const claims = laptop.exec(
    `kubectl get pvc -o "jsonpath={range .items[*]}{.metadata.name} {.status.phase} {.spec.volumeName}, {end}"`,
  )
  expect(claims).toContain(
    "late Pending restored, modes Bound one-mode, named Pending small, promised Bound promised, restored Bound restored, ",
  )
  const events = laptop.exec("kubectl get events")
  expect(events).toContain('volume "restored" already bound to a different claim.')
  expect(events).toContain('Cannot bind to requested volume "small": requested PV is too small')
})

it("a Pod waits for a missing hostPath of type Directory", () => {
  const laptop = new Laptop({ nodes: 1 })
  const folder = {
    ...volume("folder", "4Gi"),
    spec: {
      storageClassName: "manual",
      capacity: { storage: "4Gi" },
      accessModes: ["ReadWriteOnce"],
      hostPath: { path: "/mnt/folder", type: "Directory" },
    },
  }
  laptop.exec(
    "kubectl apply -f -",
    20,
    JSON.stringify({ apiVersion: "v1", kind: "List", items: [folder, claim, writer("first", "true")] }),
  )
  expect(laptop.exec("kubectl get pod first")).toContain("ContainerCreating")
  expect(laptop.exec("kubectl get events")).toContain("hostPath type check failed: /mnt/folder is not a directory")
})

it("WaitForFirstConsumer claims each get a volume, also when a Pod has two and other Pods are created concurrently @medium", () => {
  const laptop = new Laptop({ nodes: 1 })
  const localClaim = (name: string): object => ({
    ...claim,
    metadata: { name },
    spec: { ...claim.spec, storageClassName: "local" },
  })
  const user = (name: string, ...claims: readonly string[]): object => ({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name },
    spec: {
      containers: [{ name: "main", image: "nginx" }],
      volumes: claims.map((claimName) => ({ name: claimName, persistentVolumeClaim: { claimName } })),
    },
  })
  const volumes = ["1", "2", "3", "4"].map((name) => ({
    ...volume(name, "4Gi"),
    spec: {
      storageClassName: "local",
      capacity: { storage: "4Gi" },
      accessModes: ["ReadWriteOnce"],
      hostPath: { path: `/mnt/${name}` },
    },
  }))
  const local = {
    apiVersion: "storage.k8s.io/v1",
    kind: "StorageClass",
    metadata: { name: "local" },
    provisioner: "kubernetes.io/no-provisioner",
    volumeBindingMode: "WaitForFirstConsumer",
  }
  laptop.exec(
    "kubectl apply -f -",
    20,
    JSON.stringify({
      apiVersion: "v1",
      kind: "List",
      items: [local, ...volumes, ...["a", "b", "c", "d"].map(localClaim)],
    }),
  )
  laptop.exec(
    "kubectl apply -f -",
    30,
    JSON.stringify({
      apiVersion: "v1",
      kind: "List",
      items: [user("one", "a", "b"), user("two", "c"), user("three", "d")],
    }),
  )
  expect(laptop.exec("kubectl get pods").match(/Running/g)).toHaveLength(3)
})

function withClaim(changes: object): Laptop {
  const laptop = new Laptop({ profile: 3, nodes: 1 })
  const items = [{ ...claim, ...changes }, writer("first", "true")]
  laptop.exec("kubectl apply -f -", 30, JSON.stringify({ apiVersion: "v1", kind: "List", items }))
  return laptop
}

it("a claim that names its class in the legacy annotation gets a volume of that class @medium", () => {
  const laptop = withClaim({
    metadata: { name: "claim", annotations: { "volume.beta.kubernetes.io/storage-class": "standard" } },
    spec: { ...claim.spec, storageClassName: undefined },
  })
  expect(laptop.exec("kubectl get pv")).toMatch(/Bound +default\/claim +standard/)
})

it("the kubelet does not mount a block volume as a directory", () => {
  const laptop = withClaim({ spec: { ...claim.spec, storageClassName: "standard", volumeMode: "Block" } })
  expect(laptop.exec("kubectl get pod first")).toContain("ContainerCreating")
  expect(laptop.exec("kubectl get events")).toContain(
    "volume data has volumeMode Block, but is specified in volumeMounts",
  )
})
