import { expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { faultLab, outcomeOf } from "../../../dev/testing/fault-lab.ts"

const lab = faultLab()
const tainted = "'node.kubernetes.io/disk-pressure' in node('node-2').taints"
const cpuStat = "file('app=web', '/sys/fs/cgroup/cpu.stat').text"

test.each<[string, JsonObject, string, string?]>([
  [
    "MemoryLeak",
    { target: { selector: "k8s-app=kube-dns", namespace: "kube-system" }, with: { mibPerSecond: 50 }, duration: "10s" },
    "pods('k8s-app=kube-dns', 'kube-system').exists(p, p.reason == 'OOMKilled' || p.restarts > 0)",
    "pods('k8s-app=kube-dns', 'kube-system').all(p, p.ready)",
  ],
  [
    "CPUStress",
    { target: { selector: "app=web" }, duration: "10s" },
    `${cpuStat}.matches('usage_usec [0-9]{8}')`,
    "true",
  ],
  [
    "DiskFill",
    { target: { names: ["node-2"] }, duration: "30s" },
    `${tainted} && events('Evicted').size() > 0`,
    "true",
  ],
])("%s acts @medium", (kind, fault, symptom, healed) => {
  expect(outcomeOf(lab, { kind, ...fault }, symptom, healed)).toBe("acts")
})
