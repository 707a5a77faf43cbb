import { seconds } from "../../../core/base/time.ts"
import { noSettings, toProcess } from "./actions.ts"
import type { ContainerFault } from "./fault.ts"

/** CoreDNS's process name on its machine. */
const program = "coredns"

/**
 * Freezes the targeted CoreDNS processes, by default all. Without any, names no longer resolve, but IP addresses still
 * work.
 */
export const dnsFailure: ContainerFault = {
  hits: "pods",
  component: { namespace: "kube-system", selector: "k8s-app=kube-dns" },
  everywhere: true,
  settings: noSettings,
  afterMicros: seconds(0),
  inject: (process) => toProcess({ ...process, name: program }, "process/hang"),
  release: (process) => toProcess({ ...process, name: program }, "process/resume"),
}
