import type { SequenceMessage } from "../../../../worker/protocol/diagram.ts"
import type { Text } from "../../../../messages/format.ts"
import { componentName } from "../cards/machine-cards.ts"

/** The API server stands between the control plane and the nodes, because nearly every message involves it. */
const order = [
  "laptop/",
  "load-balancer/",
  "/kube-controller-manager",
  "/kube-scheduler",
  "cloud/",
  "/cloud-controller-manager",
  "/kube-apiserver",
  "/etcd",
  "node-",
  "",
]

const rankOf = (id: string): number => order.findIndex((part) => id.includes(part))

/** On a node, the kubelet stands before the runtime that it calls. */
const sortKey = (id: string): string => id.replace("/kubelet", "/")

/** The processes that send or receive these messages, from left to right. */
export const participantsOf = (messages: readonly SequenceMessage[]): readonly string[] =>
  [...new Set(messages.flatMap(({ from, to }) => [from, to]))].sort(
    (a, b) => rankOf(a) - rankOf(b) || sortKey(a).localeCompare(sortKey(b), "en", { numeric: true }),
  )

export function participantName(t: Text, id: string): string {
  const [host = "", process = ""] = id.split("/")
  const message = host === "laptop" ? "views>external>laptop" : componentName(process)
  return message ? t(message) : process || host
}
