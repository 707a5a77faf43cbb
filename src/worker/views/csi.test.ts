import { expect, it } from "vitest"
import { actorId, outside, type Body } from "../../core/sim/types.ts"
import { Laptop } from "../../dev/testing/laptop.ts"
import { openCatalogue } from "../../messages/catalogue.ts"
import { formatLine } from "../../messages/format.ts"
import { blockersOf } from "../../teaching/diagnosis/blockers.ts"
import type { Reason } from "../../teaching/diagnosis/cause.ts"
import { clusterSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import { viewHosts } from "../observers/host-view.ts"

openCatalogue()

const claim = (name: string, more = ""): string =>
  `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}, spec: {${more} accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`

/** It appends its name to /data/log. */
const pod = (name: string, node: string): string => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}}
spec:
  nodeSelector: {kubernetes.io/hostname: ${node}}
  terminationGracePeriodSeconds: 1
  containers:
  - {name: main, image: busybox, command: [sh, -c, "hostname >> /data/log; sleep 9999"], volumeMounts: [{name: v, mountPath: /data}]}
  volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]`

const apply = (laptop: Laptop, manifest: string, within = 20): string =>
  laptop.exec("kubectl apply -f -", within, manifest)
const phaseOf = (laptop: Laptop, name: string): string =>
  laptop.exec(`kubectl get ${name} -o jsonpath={.status.phase}`, 1)

function why({ world }: Laptop, key: string): string {
  const [kernel] = world.kernels
  const lines = (reasons: readonly Reason[]): string[] =>
    reasons.flatMap((reason) => [formatLine(reason).what, ...lines(reason.reasons)])
  return kernel ? lines(blockersOf(key, clusterSnapshot(kernel, viewHosts(kernel)))).join("\n") : ""
}

/** Pod first has the disk on node-1, and Pod second wants it on node-2. */
function contested(): Laptop {
  const laptop = new Laptop({ nodes: 2, zones: 1 })
  apply(laptop, `${claim("data")}\n---${pod("first", "node-1")}`)
  apply(laptop, pod("second", "node-2"))
  return laptop
}

it("forces the detach from a dead node six minutes after its Pod is gone, and the data follows @slow", () => {
  const laptop = contested()
  expect(laptop.exec("kubectl describe pod second")).toMatch(/Multi-Attach .* Volume is already used by pod\(s\) first/)
  laptop.machine("node-1", { type: "host/crash" })
  laptop.exec("kubectl delete pod first --wait=false", 450)
  expect(why(laptop, "pods/default/second")).toMatch(/node-1 still has it\.\n.*while Pod first exists on node-1/)
  laptop.exec("kubectl delete pod first --force", 350)
  expect(why(laptop, "pods/default/second")).toContain("the detach is forced 6 minutes after")
  laptop.run(30)
  expect(laptop.exec("kubectl exec second -- cat /data/log")).toBe("first\nsecond\n[0]")
})

it("detaches at once from a node that is out of service, and a container that still runs there cannot write @slow", () => {
  const laptop = contested()
  const rule = { id: "cut", from: ["node-1"], to: ["*"], effect: { type: "partition" } }
  laptop.world.input(actorId(outside, 0), { type: "net/rule", rule } as Body)
  laptop.run(60)
  laptop.exec("kubectl taint node node-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute", 50)
  expect(laptop.exec("kubectl exec second -- cat /data/log")).toBe("first\nsecond\n[0]")
  const write = "crictl exec $(crictl ps -q --name main) sh -c 'echo late >> /data/log'"
  expect(laptop.exec(write, 5, undefined, "node-1")).toContain("Input/output error")
  laptop.world.input(actorId(outside, 0), { type: "net/unrule", id: rule.id })
  laptop.run(90)
  expect(laptop.exec("kubectl get node node-1 -o jsonpath={.status.volumesInUse}")).toBe("[0]")
})

it("keeps a mounted disk through a kubelet restart and a reboot, and a retained one for a new claim @slow", () => {
  const laptop = new Laptop({ nodes: 1 })
  apply(laptop, `${claim("data")}\n---${pod("first", "node-1")}`)
  laptop.machine("node-1", { type: "process/kill", process: "kubelet" })
  laptop.run(30)
  laptop.exec("kubectl exec first -- sh -c 'echo more >> /data/log; chmod 600 /data/log'")
  laptop.machine("node-1", { type: "host/restart" })
  laptop.run(60)
  const patch = (spec: string): string => `kubectl patch $(kubectl get pv -o name) -p '{"spec": ${spec}}'`
  laptop.exec(`${patch('{"persistentVolumeReclaimPolicy": "Retain"}')}; kubectl delete pod/first pvc/data`, 30)
  expect(laptop.exec("kubectl get pv")).toMatch(/Retain +Released/)
  laptop.exec(patch('{"claimRef": null}'))
  apply(laptop, `${claim("data")}\n---${pod("second", "node-1")}`, 30)
  expect(laptop.exec("kubectl exec second -- sh -c 'cat /data/log; ls -l /data/log'")).toMatch(
    /^first\nmore\nfirst\nsecond\n-rw------- /,
  )
})

it("explains a Pending claim, and provisions it when the driver is back @medium", () => {
  const laptop = new Laptop({ nodes: 1 })
  apply(laptop, `${claim("data")}\n---\n${claim("typo", "storageClassName: fast,")}`, 2)
  expect(why(laptop, "persistentvolumeclaims/default/data")).toContain("until a Pod uses it")
  expect(why(laptop, "persistentvolumeclaims/default/typo")).toContain("the StorageClass fast does not exist")
  laptop.exec("kubectl -n kube-system scale deployment csi-controller --replicas=0")
  apply(laptop, pod("first", "node-1"))
  expect(why(laptop, "pods/default/first")).toContain("The CSI controller is not working")
  laptop.machine("cloud", { type: "process/stop", process: "cloud-api" })
  laptop.exec("kubectl -n kube-system scale deployment csi-controller --replicas=1", 10)
  expect(why(laptop, "persistentvolumeclaims/default/data")).toMatch(/cloud API is unreachable[^]*code = Unavailable/)
  laptop.machine("cloud", { type: "process/start", process: "cloud-api" })
  laptop.run(40)
  expect(phaseOf(laptop, "pod/first")).toBe("Running[0]")
})
