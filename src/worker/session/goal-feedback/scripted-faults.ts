// A fault that a lesson shows is the premise of its task, so a diagnosis does not blame it.
import { textAt } from "../../../core/base/json-path.ts"
import { isCause, type Cause, type Reason } from "../../../teaching/diagnosis/cause.ts"
import { dnsDown } from "../../../teaching/diagnosis/rules/network/dns.ts"
import { cloudApiDown, instanceGone } from "../../../teaching/diagnosis/rules/node/cloud.ts"
import { componentDown } from "../../../teaching/diagnosis/rules/node/components.ts"
import { noRoute, staleProxyRules } from "../../../teaching/diagnosis/rules/node/node-network.ts"
import {
  machineFails,
  nodeSilent,
  nodeUnknown,
  reportsNotReady,
} from "../../../teaching/diagnosis/rules/node/node-not-ready.ts"
import { exited, outOfMemory } from "../../../teaching/diagnosis/rules/pod/exits.ts"
import { registryDown } from "../../../teaching/diagnosis/rules/pod/image.ts"
import { kubeletSilent } from "../../../teaching/diagnosis/rules/pod/lost-node.ts"
import { killedByProbe, probeFails, probeUnhealthy } from "../../../teaching/diagnosis/rules/pod/probes.ts"
import { csiNodeDown } from "../../../teaching/diagnosis/rules/storage/attachments.ts"
import { csiControllerDown } from "../../../teaching/diagnosis/rules/storage/driver.ts"
import type { StepView } from "../../../world/scenarios/view.ts"

const onSilentNode = [machineFails, nodeSilent, nodeUnknown, reportsNotReady, kubeletSilent]
const lostMachine = [...onSilentNode, componentDown, instanceGone]
const failingProbe = [probeFails, killedByProbe, probeUnhealthy]

/** What "Why?" reports for each fault that it can see. */
const symptoms: Readonly<Partial<Record<StepView["act"], readonly Pick<Cause, "key">[]>>> = {
  KernelHang: lostMachine,
  NodeCrash: lostMachine,
  SpotReclaim: lostMachine,
  ZoneOutage: lostMachine,
  Partition: lostMachine,
  AsymmetricPartition: lostMachine,
  KubeletDown: onSilentNode,
  RuntimeDown: onSilentNode,
  APIUnavailable: [componentDown],
  DNSFailure: [dnsDown],
  CloudAPIOutage: [cloudApiDown],
  CSIControllerDown: [csiControllerDown],
  CSINodePluginDown: [csiNodeDown],
  SchedulerDown: [componentDown],
  ControllerManagerDown: [componentDown],
  CloudControllerManagerDown: [componentDown],
  EtcdMemberLoss: [componentDown],
  EtcdQuorumLoss: [componentDown],
  RegistryOutage: [registryDown],
  StaleProxyRules: [staleProxyRules],
  RouteLoss: [noRoute],
  ReadinessFail: failingProbe,
  LivenessFail: failingProbe,
  ServerHang: failingProbe,
  CrashLoop: [exited],
  MemoryLeak: [outOfMemory],
}

/** Whether one of the `shown` steps is a fault that lasts, and explains the cause. */
export function isScripted(cause: Reason, shown: readonly StepView[]): boolean {
  const { subject, about } = cause
  const machine = /^(?:nodes|hosts)\/([^/]+)/.exec(subject)?.[1] ?? textAt(about, "node")
  return shown.some(
    ({ act, machines, recoveredAt }) =>
      (recoveredAt === undefined || act === "SpotReclaim") &&
      isCause(cause, ...(symptoms[act] ?? [])) &&
      (machine === "" || machines.includes(machine)),
  )
}
