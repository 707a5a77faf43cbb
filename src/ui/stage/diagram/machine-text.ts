import { Power, PowerOff, Snowflake, type LucideIcon } from "lucide-react"
import type { HostView, NodeView } from "../../../worker/protocol/protocol.ts"
import type { MessageKey, Text } from "../../../messages/format.ts"
import { statusMessage } from "../../widgets/shape.tsx"
import { taintText } from "./taints.ts"

interface MachineState {
  readonly icon: LucideIcon
  readonly short: MessageKey
  readonly long: MessageKey
}

/** The icon and the texts for a machine's real state. */
export const machineStates: Readonly<Record<HostView["condition"], MachineState>> = {
  up: { icon: Power, short: "machine>up", long: "machine>upLong" },
  down: { icon: PowerOff, short: "machine>down", long: "machine>downLong" },
  hung: { icon: Snowflake, short: "machine>hung", long: "machine>hungLong" },
}

/** A machine's state in sentences, including a partition. */
export const machineSentences = (
  t: Text,
  { condition, cut, unobserved }: Pick<HostView, "condition" | "cut" | "unobserved">,
): string =>
  unobserved
    ? t("knowledge>unobservedLong")
    : cut
      ? `${t(machineStates[condition].long)} ${t("machine>cutLong")}`
      : t(machineStates[condition].long)

/** A node's accessible name. It leaves out the heartbeat's age, which would be announced every second. */
export function describeNode(t: Text, host: HostView, node: NodeView | undefined): string {
  const about = { name: host.name, zone: host.zone, machine: machineSentences(t, host) }
  if (!node && host.unobserved) return `${host.name}: ${t("knowledge>notListed")}. ${about.machine}`
  if (!node) return t("spoken>unregistered", about)
  const taints = node.taints.length > 0 ? t("spoken>taints", { taints: node.taints.map(taintText).join(", ") }) : ""
  return t("spoken>node", { ...about, status: t(statusMessage(node.status)), taints }).trim()
}
