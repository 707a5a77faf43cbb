// Commands that need a capability. Without it they fail as the real ones do. With it, those whose effect is not
// simulated say so.
import { inHosts } from "../../../net/resolver.ts"
import { date } from "../../../shell/commands/date.ts"
import { done, failed, type CommandExit } from "../../../shell/commands/contract.ts"
import { hostnameOf } from "../../../shell/commands/system.ts"
import { cannotLeaveRoot, hasCapability } from "../../security.ts"
import { sysctlOf } from "../../sysctls.ts"
import type { ProcessConfig } from "../contract.ts"
import { hasBusyBox } from "../userland.ts"
import type { Command } from "./contract.ts"
import { chroot, nsenter, onNode, unshare } from "./namespaces.ts"
import { podIp } from "../../../terminal/network/ip.ts"

const notPermitted = "Operation not permitted"
const notSimulatedCode = 127
const hostNameMax = 64

export const permittedOnly = (command: string, capability: string, effect: string): CommandExit =>
  failed(
    command,
    `the container has ${capability}, which permits this, but ${effect} is not simulated`,
    notSimulatedCode,
  )

const dateOrSet: Command = (args, around) => {
  if (!args.some((arg) => /^(-u?s|--set)/.test(arg))) return date(args, around)
  if (hasCapability(around.process.security, "SYS_TIME"))
    return permittedOnly("date", "SYS_TIME", "setting the node's clock")
  // BusyBox reports the failure and still exits with 0.
  return hasBusyBox(around.process)
    ? failed("date", `can't set date: ${notPermitted}`, 0)
    : failed("date", `cannot set date: ${notPermitted}`)
}

const hostname: Command = (args, around) => {
  const { process, hostName, setHostName, files } = around
  const [name = "-"] = args
  if (name.startsWith("-")) {
    const hosts = files.read("/etc/hosts") ?? ""
    const fullName = hosts.split(/\s+/).find((word) => word.startsWith(`${hostName}.`))
    return hostnameOf(hostName, inHosts(hosts, hostName) ?? process.address, fullName)(args, around)
  }
  if (!hasCapability(process.security, "SYS_ADMIN"))
    return failed(
      "hostname",
      hasBusyBox(process) ? `sethostname: ${notPermitted}` : "you must be root to change the host name",
    )
  if (!setHostName) return permittedOnly("hostname", "SYS_ADMIN", "renaming the node")
  if (name.length > hostNameMax) return failed("hostname", "sethostname: Invalid argument")
  setHostName(name)
  return done(0)
}

const ip: Command = (args, around) => {
  const { process } = around
  const isChange = args.some((arg) => /^(add|change|del|delete|flush|replace|set)$/.test(arg))
  if (process.security.hostNetwork && (!isChange || hasCapability(process.security, "NET_ADMIN")))
    return onNode(["ip", ...args])
  if (!isChange)
    // The kubelet writes the Pod's address to /etc/hosts, except on the host's network.
    return around.files.read("/etc/hosts")?.includes(`${process.address}\t`)
      ? podIp(args, process.address, around.mtu)
      : failed("ip", "not simulated on the host's network: use a shell on the node", notSimulatedCode)
  return hasCapability(process.security, "NET_ADMIN")
    ? permittedOnly("ip", "NET_ADMIN", "changing a Pod's interfaces and routes")
    : failed("ip", `RTNETLINK answers: ${notPermitted}`, 2)
}

export const iptables: Command = (args, { process }) =>
  hasCapability(process.security, "NET_ADMIN")
    ? process.security.hostNetwork
      ? onNode(["iptables", ...args])
      : permittedOnly("iptables", "NET_ADMIN", "iptables in a Pod's own network")
    : failed(
        "iptables v1.8.11 (nf_tables)",
        "Could not fetch rule set generation id: Permission denied (you must be root)",
        4,
      )

const su: Command = (_args, { process }) =>
  cannotLeaveRoot(process.security)
    ? failed("su", `${hasBusyBox(process) ? "can't" : "cannot"} set groups: ${notPermitted}`)
    : failed("su", "not simulated here; set runAsUser to run as another user", notSimulatedCode)

/** BusyBox's ping needs a raw socket. The others fall back to an ICMP socket, which net.ipv4.ping_group_range permits. */
export function mayPing({ security, system }: ProcessConfig): boolean {
  if (hasCapability(security, "NET_RAW")) return true
  const [low = 1, high = 0] = sysctlOf(security, "net.ipv4.ping_group_range").split(/\s+/).map(Number)
  return system !== "busybox" && security.user.groups.some((gid) => gid >= low && gid <= high)
}

export const capabilityCommands: Readonly<Record<string, Command>> = {
  chroot,
  date: dateOrSet,
  hostname,
  ip,
  nsenter,
  su,
  unshare,
}
