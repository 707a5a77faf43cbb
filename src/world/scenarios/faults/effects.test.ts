import { readFileSync } from "node:fs"
import { describe, expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { minutes, seconds } from "../../../core/base/time.ts"
import { readScenarioFile, warningText } from "../../cluster/scenario-file.ts"
import { boot, type HeadlessCluster } from "../../cluster/headless-cluster.ts"
import { faultLab, outcomeOf, runScript } from "../../../dev/testing/fault-lab.ts"

const lab = faultLab({ controlPlanes: 3, etcd: 3 })
const web = { selector: "app=web" }
const dns = { selector: "k8s-app=kube-dns", namespace: "kube-system" }
const etcd = { selector: "component=etcd", namespace: "kube-system" }
const node2 = { names: ["node-2"] }
const onlyFar = "!reaches('near', 'web') && reaches('far', 'web')"
const webIp = "pods('app=web')[0].ip"

test.each<[string, JsonObject, string, string?]>([
  ["PodKill", { target: web }, "endpoints('web').ready == 0"],
  [
    "ContainerKill",
    { target: { names: ["far"] }, with: { container: "b" } },
    "pods('app=far')[0].restarts > 0",
    "pods('app=far').exists(p, p.ready && p.restarts == 1)",
  ],
  [
    "LivenessFail",
    { target: web, duration: "80s" },
    "pods('app=web')[0].restarts > 0 && events('Killing').exists(e, e.message.contains('liveness'))",
    "reaches('far', 'http://web')",
  ],
  [
    "ReadinessFail",
    { target: { ...dns, count: 1 }, duration: "40s" },
    "endpoints('kube-dns', 'kube-system').ready == 1",
  ],
  ["ServerHang", { target: web }, "!http('far', 'http://web').ok", "pods('app=web')[0].restarts == 1"],
  ["SpotReclaim", { target: node2 }, "!reaches('laptop', 'node-2:10256')", "!exists('Node', 'node-2')"],
  ["PodPartition", { target: web, with: { peers: "app=near" }, duration: "6s" }, onlyFar],
  ["PodLatency", { target: web, with: { peers: "app=near", delay: "1s" }, duration: "6s" }, onlyFar],
  ["PodPacketLoss", { target: web, with: { peers: "app=near", loss: 90 }, duration: "15s" }, onlyFar],
  ["PacketLoss", { target: node2, with: { loss: 90 }, duration: "15s" }, "!reaches('far', 'web')"],
  ["RouteLoss", { target: node2, duration: "25s" }, `!reaches('far', ${webIp}) && elapsed > duration('20s')`],
  ["EtcdMemberLoss", { duration: "20s" }, "etcd().healthy == 2 && etcd().leader != ''", "etcd().healthy == 3"],
  [
    "EtcdQuorumLoss",
    { duration: "30s" },
    "etcd().healthy == 0 && lease('node-1').age > duration('20s')",
    "etcd().healthy == 3",
  ],
])("%s takes effect and recovers @medium", (kind, fault, symptom, healed) => {
  expect(outcomeOf(lab, { kind, ...fault }, symptom, healed)).toBe("acts")
})

test.each<[JsonObject, string]>([
  [{ kind: "PodKill", target: etcd }, "is a static Pod"],
  [{ kind: "PodPartition", target: etcd }, "uses the host network"],
  [{ kind: "PodPartition", target: web, with: { peers: "app=no" } }, "peers matches no Pod"],
  [{ kind: "LivenessFail", target: { names: ["far"] } }, "has no HTTP, gRPC or exec liveness probe"],
  [{ kind: "ReadinessFail", target: { names: ["far"] } }, "has no HTTP readiness probe"],
  [{ kind: "ContainerKill", target: web, with: { container: "no" } }, "has no container no"],
  [{ kind: "CrashLoop", target: { selector: "app=no" } }, "Pod in namespace default with labels app=no"],
  [{ kind: "SlowDisk", target: node2 }, "named node-2 that runs etcd"],
  [{ kind: "EtcdQuorumLoss", target: { count: 1 } }, "must hit 2 machines"],
])("%j reports that it cannot act @medium", (fault, reason) => {
  expect(runScript(lab, [{ at: "0s", fault }], { expect: "true" }).warnings).toEqual([
    { path: "timeline[0]", message: expect.stringContaining(reason) },
  ])
})

test("a partition follows a replaced Pod, and drops pings too @medium", () => {
  const steps = [
    { at: "0s", fault: { kind: "PodPartition", target: web, with: { peers: "app=near" } } },
    { at: "1s", every: "5s", times: 2, fault: { kind: "PodKill", target: web } },
  ]
  const scope = runScript(lab, steps, { expect: `elapsed > duration('15s') && ${onlyFar}`, within: "40s" })
  expect(scope.scenarioRun?.status).toBe("passed")
  const ping = (pod: string): string =>
    scope.enter(
      `kubectl exec ${pod} -c b -- ping -c 1 $(kubectl get pod -l app=web -o jsonpath='{.items[0].status.podIP}')`,
    )
  expect([ping("far"), ping("near")]).toEqual(["", expect.stringContaining("exit 1")])
})

describe("overlapping faults @medium", () => {
  const crash = { kind: "NodeCrash", target: node2 }
  const cut = { kind: "PodPartition", target: web }

  test.each<[JsonObject, JsonObject, string]>([
    [cut, cut, "!reaches('far', 'web')"],
    [{ kind: "KernelHang", target: node2 }, crash, "lease('node-2').age > duration('40s')"],
    [{ kind: "RouteLoss", target: node2 }, crash, `!reaches('far', ${webIp})`],
    [{ kind: "LivenessFail", target: dns }, { kind: "DNSFailure" }, "!reaches('far', 'web')"],
    [{ kind: "EtcdMemberLoss" }, { kind: "EtcdQuorumLoss", target: { percent: 100 } }, "etcd().healthy == 2"],
  ])("%j outlasts %j", (long, short, symptom) => {
    const steps = [
      { at: "0s", fault: long },
      { at: "2s", fault: { ...short, duration: "3s" } },
    ]
    expect(
      runScript(lab, steps, { expect: `elapsed > duration('45s') && ${symptom}`, within: "50s", stable: "3s" })
        .scenarioRun?.status,
    ).toBe("passed")
  })

  test("a very slow disk stalls reads too, and etcd logs it", () => {
    const fault = { kind: "SlowDisk", duration: "20s", with: { delay: "6s" } }
    const scope = runScript(lab, [{ at: "0s", fault }], { expect: "elapsed > duration('3s')" })
    const start = scope.now
    expect(scope.enter("kubectl get namespace default")).toBe("")
    expect(scope.now - start).toBeGreaterThan(seconds(1))
    scope.run(seconds(40))
    expect(scope.enter("kubectl logs -n kube-system -l component=etcd | grep 'slow fdatasync'")).toBe("")
  })

  test("writes are slow until the last SlowDisk ends", () => {
    const steps = ["2s", "20s"].map((duration) => ({ at: "0s", fault: { kind: "SlowDisk", duration } }))
    const scope = runScript(lab, steps, { expect: "elapsed > duration('8s')" })
    const timeToWrite = (name: string): number => {
      const start = scope.now
      expect(scope.enter(`kubectl create configmap ${name}`)).toBe("")
      return scope.now - start
    }
    expect(timeToWrite("slow")).toBeGreaterThan(500_000)
    scope.run(seconds(20))
    expect(timeToWrite("fast")).toBeLessThan(300_000)
  })
})

test("EtcdFull refuses writes until etcd is compacted, defragmented and its alarm disarmed @medium", () => {
  const scope = runScript(lab, [{ at: "0s", fault: { kind: "EtcdFull" } }], { expect: "elapsed > duration('4s')" })
  const pki = "/etc/kubernetes/pki/etcd"
  const etcdctl = (words: string): string =>
    scope.enter(
      `ssh control-plane-1 etcdctl --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key ${words}`,
    )
  const write = (): string => scope.enter("kubectl create configmap proof")
  expect(write()).toContain("database space exceeded")
  expect(etcdctl("endpoint health")).toContain("NOSPACE")
  const { value: revision } = scope.evaluate("etcd().revision") as { readonly value: number }
  expect([etcdctl(`compaction ${revision}`), etcdctl("alarm disarm")]).toEqual(["", ""])
  expect(write()).toContain("database space exceeded")
  expect([etcdctl("defrag --cluster"), etcdctl("alarm disarm"), write()]).toEqual(["", "", ""])
})

function start(file: string): { readonly stage: HeadlessCluster; readonly source: string } {
  const source = readFileSync(new URL(`../fixtures/${file}`, import.meta.url), "utf8")
  const read = readScenarioFile(source, () => undefined)
  if ("problems" in read) throw new Error(JSON.stringify(read.problems))
  const scope = boot(read.scenario.topology)
  scope.sendToRunner({ type: "play/start", script: read.scenario.script, seed: 1 })
  return { stage: scope, source }
}

test("CrashLoop restarts CoreDNS @medium", () => {
  const { stage: scope } = start("coredns-crash.yaml")
  scope.runUntil(() => scope.hasEnded, minutes(3))
  expect(scope.scenarioRun?.status).toBe("passed")
})

test.each([
  [5, 10, [expect.stringMatching(/^self-heal.yaml:\d+:\d+: spec.goals\[0\]: was never false/)]],
  [65, 2, []],
])("with its faults ended by hand after %i s, a stable goal passes in minute %i @medium", (after, minute, warnings) => {
  const file = "self-heal.yaml"
  const { stage: scope, source } = start(file)
  scope.runUntil(() => scope.scenarioRun?.steps.length === 2, minutes(2))
  const opened = scope.now
  scope.run(seconds(after))
  for (const step of ["c", "d"]) scope.sendToRunner({ type: "play/recover", cue: step })
  scope.runUntil(() => scope.hasEnded, minutes(11))
  expect([scope.scenarioRun?.status, Math.floor((scope.now - opened) / minutes(1))]).toEqual(["passed", minute])
  expect(scope.warnings.map((warning) => warningText(warning, { file, source }))).toEqual(warnings)
})
