// @long
// Runs every fault against every kind of target. It must show its symptom and recover, or report why it cannot act.
import { describe, expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { faultLab, outcomeOf, runScript } from "../../../dev/testing/fault-lab.ts"
import { faultKinds, type FaultKind } from "./index.ts"

const lab = faultLab()

const podFaults = [
  "CrashLoop",
  "ContainerKill",
  "LivenessFail",
  "ReadinessFail",
  "PodKill",
  "PodPartition",
  "PodLatency",
  "PodPacketLoss",
] as const
const network = podFaults.slice(-3)
const probes = ["LivenessFail", "ReadinessFail"] as const

describe.each<[selector: string, namespace: string, unable: readonly FaultKind[]]>([
  ["app=web", "default", []],
  ["app=api", "default", []],
  ["app=idle", "default", probes],
  ["app=far", "default", probes],
  ["k8s-app=kube-dns", "kube-system", []],
  ["k8s-app=kube-proxy", "kube-system", [...probes, ...network]],
  ["k8s-app=kindnet", "kube-system", [...probes, ...network]],
  ["component=kube-scheduler", "kube-system", ["PodKill", ...network]],
  ["component=kube-controller-manager", "kube-system", ["PodKill", "ReadinessFail", ...network]],
  ["component=kube-apiserver", "kube-system", ["PodKill", ...network]],
  ["component=etcd", "kube-system", ["PodKill", ...network]],
])("on Pods with %s", (selector, namespace, unable) => {
  const pods = `pods('${selector}', '${namespace}')`
  const uids = lab.evaluate(`${pods}.map(p, p.object.metadata.uid)`)
  const restarted = `${pods}.all(p, p.restarts > 0)`
  const ready = `${pods}.all(p, p.ready)`
  const isolated = `!reaches('${selector}', pods('app=near')[0].ip, '${namespace}')`
  const cases: Readonly<Record<(typeof podFaults)[number], [JsonObject, string, string?]>> = {
    CrashLoop: [{ duration: "60s" }, restarted, ready],
    ContainerKill: [{}, restarted, ready],
    // kubeadm allows eight timeouts of 15 s, and the grace period follows.
    LivenessFail: [{ duration: "5m" }, restarted, ready],
    ReadinessFail: [{ duration: "60s" }, `${pods}.all(p, !p.ready)`, ready],
    PodKill: [
      {},
      `!${pods}.exists(p, p.object.metadata.uid in ${JSON.stringify("value" in uids && uids.value)})`,
      ready,
    ],
    PodPartition: [{ duration: "10s" }, isolated],
    PodLatency: [{ duration: "10s", with: { delay: "1s" } }, isolated],
    PodPacketLoss: [{ duration: "20s", with: { loss: 90 } }, isolated],
  }

  test.each(podFaults)("%s", (kind) => {
    const [fault, symptom, healed] = cases[kind]
    const outcome = outcomeOf(lab, { kind, target: { selector, namespace }, ...fault }, symptom, healed)
    expect(outcome).toMatch(unable.includes(kind) ? /^Pod \S+ (has no|is a static|uses the host)/ : /^acts$/)
  })
})

const silent = "etcd().healthy == 0 || lease('NODE').age > duration('25s')"
const cutOff = "!reaches('laptop', 'NODE:10256')"

/** The symptom on the machine NODE, whether workers can be hit, and settings. */
const machineFaults: Partial<Record<FaultKind, [symptom: string, onWorkers: boolean, settings?: JsonObject]>> = {
  NodeCrash: [cutOff, true],
  ZoneOutage: [cutOff, true],
  KernelHang: [cutOff, true],
  KubeletDown: [silent, true],
  RuntimeDown: ["get('Node', 'NODE').status.nodeInfo.containerRuntimeVersion.endsWith('Unknown')", true],
  Partition: [cutOff, true],
  AsymmetricPartition: [cutOff, true],
  Latency: [cutOff, true, { delay: "1s" }],
  PacketLoss: [cutOff, true, { loss: 90 }],
  StaleProxyRules: ["!reaches('laptop', 'http://NODE:10256/healthz')", true],
  RouteLoss: ["!reaches('node/NODE', pods('app=near')[0].ip)", true],
  APIUnavailable: [silent, false],
  SchedulerDown: ["!reaches('laptop', 'NODE:10259')", false],
  ControllerManagerDown: ["!reaches('laptop', 'NODE:10257')", false],
  CertificatesExpired: [silent, false],
  EtcdMemberLoss: [silent, false],
  EtcdQuorumLoss: [silent, false],
  SlowDisk: [silent, false, { delay: "30s" }],
}

describe.each<[string, JsonObject]>([
  ["node-2", { names: ["node-2"] }],
  ["node-2", { zones: ["zone-b"] }],
  ["node-2", { selector: "kubernetes.io/hostname=node-2", count: 1 }],
  ["control-plane", { names: ["control-plane"] }],
])("on %s as %j", (node, target) => {
  test.each(Object.entries(machineFaults))("%s", (kind, [symptom, onWorkers, settings = {}]) => {
    const outcome = outcomeOf(lab, { kind, target, with: settings, duration: "40s" }, symptom.replaceAll("NODE", node))
    expect(outcome).toMatch(onWorkers || node === "control-plane" ? /^acts$/ : /^the target matches nothing/)
  })
})

// GitPush has required settings, and no use for a target.
test.each(faultKinds.filter((kind) => kind !== "GitPush"))("%s reports a selector that matches nothing", (kind) => {
  const scope = runScript(lab, [{ at: "0s", fault: { kind, target: { selector: "no=such" } } }], { expect: "true" })
  expect(scope.warnings[0]?.message).toMatch(/matches nothing|ignores target.selector/)
})

test("only faults that have tests of their own are left out", () => {
  const covered = [...podFaults, ...Object.keys(machineFaults)]
  expect(faultKinds.filter((kind) => !covered.includes(kind))).toEqual([
    "RegistryOutage",
    "ImagePullError",
    "DNSFailure",
    "ServerHang",
    "PodPacketDuplication",
    "PodBandwidth",
    "DNSError",
    "VolumeError",
    "VolumeLatency",
    "ClockSkew",
    "EtcdFull",
    "EtcdDiskLoss",
    "MemoryLeak",
    "CPUStress",
    "DiskFill",
    "CSIControllerDown",
    "CSINodePluginDown",
    "CloudAPIOutage",
    "CloudControllerManagerDown",
    "SpotReclaim",
    "GitPush",
  ])
})
