import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { boot } from "../../../world/cluster/headless-cluster.ts"
import { readTopology, type Topology } from "../../../world/cluster/topology.ts"
import type { Line } from "../../protocol/machine.ts"
import { viewMachines } from "./machine-view.ts"

function open(topology = {}) {
  const cluster = boot(readTopology({ profile: 6, nodes: 1, ...topology }) as Topology).fork()
  const on = (host: string | undefined, line: string, wait = 20) => {
    expect(cluster.command(line, { host }).problem).toBe("")
    cluster.run(seconds(wait))
  }
  const partsOf = (words: string, options = {}) =>
    viewMachines(cluster.kernel, { machines: words.split(" "), ...options }).flatMap(({ parts }) => parts)
  const look = (words: string) => {
    const { processes, files } = partsOf(words)[0]!
    return { ...processes[0]!, files }
  }
  return { cluster, on, partsOf, look }
}

const textOf = (lines: readonly Line[]) =>
  lines.map(({ label, value, tag }) =>
    [label, value, tag]
      .flatMap((words) => (typeof words === "object" ? [words.say, ...Object.values(words.about ?? {})] : words || []))
      .filter(Boolean)
      .join(" "),
  )

const manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml"
const policy = "/etc/audit/policy.yaml"
const writePolicy = (rules: string) =>
  `mkdir -p /etc/audit; echo '{apiVersion: audit.k8s.io/v1, kind: Policy, omitStages: [RequestReceived], rules: ${rules}}' | yq -P > ${policy}`
const addFlags = `yq -i '.spec.containers[0].command += ["--audit-policy-file=${policy}", "--audit-log-path=/etc/audit/log"] | .spec.volumes += [{"name": "audit", "hostPath": {"path": "/etc/audit"} }]' ${manifest}`
const addMount = `yq -i '.spec.containers[0].volumeMounts += [{"name": "audit", "mountPath": "/etc/audit"}]' ${manifest}`

test("an API server fails for a volume without a mount, and then shows which rule each request meets @slow", () => {
  const { on, look, partsOf } = open()
  const server = `control-plane/kube-apiserver ${policy} /etc/audit/log`
  on(
    "control-plane",
    `${writePolicy("[{level: None, verbs: [get, list]}, {level: Request, namespaces: [default]}]")}; ${addFlags}`,
  )
  expect(look(server)).toMatchObject({
    condition: "ended",
    error: expect.stringContaining("no such file or directory"),
    files: [{ type: "file", use: "unmounted", volume: "audit" }, { type: "absent" }],
  })
  expect(JSON.stringify(partsOf("control-plane", { withoutCauses: true }))).not.toMatch(/audit|no such file/)

  on("control-plane", addMount, 40)
  on(undefined, "kubectl create secret generic mail --from-literal=password=fudge; kubectl get secret mail", 1)
  const { condition, lines, files } = look(server)
  expect(condition).toBe("running")
  expect(textOf(lines).slice(0, 2)).toEqual([
    "1. None get, list latestMatch get secrets/mail",
    "2. Request allInNamespaces default latestMatch create secrets/mail",
  ])
  expect(files.map(({ use }) => use)).toEqual(["read", "written"])
  expect(files[1]!.lines).toEqual([
    { label: "kubernetes-admin create secrets/mail", value: "{password:ZnVkZ2U=}", isWarning: true },
  ])

  on("control-plane", writePolicy("[{level: Metadata}]"), 1)
  expect(look(server).files[0]!.use).toBe("changed")
})

test("a setting of the kernel differs from its file until a reboot undoes it", () => {
  const { on, look } = open({ setup: "manual", prepared: false })
  const swap = () => {
    const { lines, files } = look("node-1/kernel /etc/fstab")
    return [...textOf(lines), ...textOf(files[0]!.lines), files[0]!.use]
  }
  expect(look("node-1/containerd").condition).toBe("absent")
  on("node-1", "swapoff -a", 1)
  expect(swap()).toEqual(["swap off", "swap on", "changed"])
  on(undefined, "ssh node-1 reboot || true", 40)
  expect(swap()).toEqual(["swap on", "swap on", "read"])
})

test("the kubelet keeps its settings until it restarts, and then fails on a runtime that is not there", () => {
  const { on, look } = open()
  on("node-1", "sed -i 's#containerd/containerd.sock#crio/crio.sock#' /var/lib/kubelet/config.yaml", 1)
  expect(look("node-1/kubelet")).toMatchObject({
    calls: [
      { to: "node-1/containerd", isWorking: true },
      { to: "control-plane/kube-apiserver", isWorking: true },
    ],
  })
  expect(look("node-1/kubelet").files.map(({ use }) => use)).toEqual(["changed", "read", "read"])
  on("node-1", "systemctl restart kubelet", 5)
  expect(look("node-1/kubelet")).toMatchObject({ condition: "ended", calls: [{ to: "node-1/crio", isWorking: false }] })
})

test("a snapshot keeps the keys that etcd's data directory has since lost @medium", () => {
  const { on, look } = open()
  const tls = "cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key"
  on(undefined, "kubectl create secret generic old --from-literal=a=b", 1)
  on("control-plane", `${tls} snapshot save /root/backup.db`, 1)
  on(undefined, "kubectl delete secret old; kubectl create configmap new", 1)
  const { files } = look("control-plane/etcd /var/lib/etcd /root/backup*")
  expect(files.map(({ lines }) => textOf(lines).filter((line) => line.includes("/default/")))).toEqual([
    ["configmaps/default/new"],
    ["secrets/default/old plaintext"],
  ])
})

test("a static Pod has no process once its manifest has gone, and looking changes nothing", () => {
  const { cluster, on, partsOf } = open()
  on("control-plane", "mv /etc/kubernetes/manifests/kube-scheduler.yaml /root")
  const before = cluster.kernel.hosts.map(({ disk }) => [...disk.view.keys()].length)
  const conditions = partsOf("control-plane").flatMap(({ processes }) =>
    processes.map(({ name, condition }) => `${name} ${condition}`),
  )
  expect(conditions.filter((each) => !each.endsWith("running"))).toEqual(["kube-scheduler absent"])
  expect(conditions).toEqual(expect.arrayContaining(["containerd running", "kubelet running", "etcd running"]))
  expect(partsOf("nowhere node-1/nothing")).toEqual([])
  expect(cluster.kernel.hosts.map(({ disk }) => [...disk.view.keys()].length)).toEqual(before)
  expect(viewMachines(cluster.kernel, { selection: "node-1/kubelet" })[0]?.name).toBe("node-1")
})

test("a kubelet's flag overrides its file, which then needs no restart", () => {
  const { on, look } = open()
  on("node-1", "echo KUBELET_EXTRA_ARGS=--authorization-mode=AlwaysAllow > /etc/default/kubelet", 1)
  expect(look("node-1/kubelet").files[0]!.use).toBe("changed")
  on("node-1", "systemctl restart kubelet", 5)
  expect(textOf(look("node-1/kubelet").lines)).toContain("authorization AlwaysAllow")
  expect(look("node-1/kubelet").files[0]!.use).toBe("read")
})

test("a kubelet behind a load balancer calls HAProxy @slow", () => {
  const { look } = open({ provider: "bare-metal", controlPlanes: 3 })
  expect(look("node-1/kubelet").calls).toContainEqual({ to: "load-balancer/haproxy", isWorking: true })
})

test("a node's Pods keep running without its kubelet, with their Secrets and host paths @medium", () => {
  const { on, partsOf } = open()
  const pod = (name: string, volume: string) =>
    `echo '{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {hostPID: true, volumes: [{name: v, ${volume}}], containers: [{name: c, image: "nginx:1.27", volumeMounts: [{name: v, mountPath: /v}]}]}}' | yq -P | kubectl apply -f -`
  on(undefined, `kubectl create secret generic key; ${pod("owner", "secret: {secretName: key}")}`)
  on(
    undefined,
    `${pod("waiting", "secret: {secretName: absent}")}; ${pod("reader", "hostPath: {path: /var/lib/kubelet/pods}")}`,
  )
  on("node-1", "systemctl stop kubelet", 1)
  const parts = partsOf("node-1/pods")
  expect(parts.flatMap(({ processes }) => processes.map(({ name, lines }) => [name, ...textOf(lines)]))).toEqual([
    ["owner", "namespace default", "hostPID"],
    ["reader", "namespace default", "hostPID"],
  ])
  expect(parts.flatMap(({ files }) => files.map(({ path, lines }) => [path, ...textOf(lines)]))).toEqual([
    ["/var/lib/kubelet/pods", "secretOf owner inMemory"],
  ])
})

test("a Secret is flagged once the API server lacks its key @medium", () => {
  const { on, look } = open()
  const file = "/etc/kubernetes/pki/enc.yaml"
  const useKey = (name: string) =>
    `echo '{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: [{resources: [secrets], providers: [{secretbox: {keys: [{name: ${name}, secret: ${btoa(name.repeat(8))}}]}}, {identity: {}}]}]}' > ${file}`
  const stored = () => textOf(look("control-plane/etcd /var/lib/etcd").files[0]!.lines)
  const addFlag = `yq -i '.spec.containers[0].command += ["--encryption-provider-config=${file}"]' ${manifest}`
  on("control-plane", `${useKey("key1")}; ${addFlag}`)
  on(undefined, "kubectl create secret generic mail", 1)
  expect(stored()).toContain("secrets/default/mail secretbox key1")
  on("control-plane", `${useKey("key2")}; crictl stop $(crictl ps --name kube-apiserver -q)`)
  expect(stored()).toContain("secrets/default/mail secretbox key1 unknownKey")
})
