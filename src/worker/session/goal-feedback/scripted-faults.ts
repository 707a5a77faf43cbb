// A fault that a lesson shows is the premise of its task, so a diagnosis does not blame it.
import { textAt } from "../../../core/base/json-path.ts"
import type { Reason } from "../../../teaching/why/contract.ts"
import type { StepView } from "../../../world/scenarios/view.ts"

const silentNode = ["not/machine", "not/node-silent", "not/node-unknown", "not/node-not-ready", "not/kubelet-silent"]
const lostMachine = [...silentNode, "not/part", "not/instance-gone"]
const failingProbe = ["not/probe", "not/killed", "cause/probe-unhealthy"]

/** What "Why?" reports for each fault that it can see. */
const symptoms: Readonly<Partial<Record<StepView["act"], readonly string[]>>> = {
  KernelHang: lostMachine,
  NodeCrash: lostMachine,
  SpotReclaim: lostMachine,
  ZoneOutage: lostMachine,
  Partition: lostMachine,
  AsymmetricPartition: lostMachine,
  KubeletDown: silentNode,
  RuntimeDown: silentNode,
  APIUnavailable: ["not/part"],
  DNSFailure: ["not/dns-down"],
  CloudAPIOutage: ["not/cloud-api"],
  CSIControllerDown: ["not/csi-controller"],
  CSINodePluginDown: ["not/csi-node"],
  SchedulerDown: ["not/part"],
  ControllerManagerDown: ["not/part"],
  CloudControllerManagerDown: ["not/part"],
  EtcdMemberLoss: ["not/part"],
  EtcdQuorumLoss: ["not/part"],
  RegistryOutage: ["cause/registry-down"],
  StaleProxyRules: ["not/stale-rules"],
  RouteLoss: ["not/no-route"],
  ReadinessFail: failingProbe,
  LivenessFail: failingProbe,
  ServerHang: failingProbe,
  CrashLoop: ["not/ended"],
  MemoryLeak: ["cause/out-of-memory"],
}

/** Whether one of the `shown` steps is a fault that lasts, and explains the cause. */
export function isScripted({ say, subject, about }: Reason, shown: readonly StepView[]): boolean {
  const machine = /^(?:nodes|hosts)\/([^/]+)/.exec(subject)?.[1] ?? textAt(about, "node")
  return shown.some(
    ({ act, machines, recoveredAt }) =>
      (recoveredAt === undefined || act === "SpotReclaim") &&
      symptoms[act]?.includes(say) === true &&
      (machine === "" || machines.includes(machine)),
  )
}
