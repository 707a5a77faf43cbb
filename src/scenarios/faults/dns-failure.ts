import { seconds } from "../../base/time.ts"
import { plain, toProcess } from "./deeds.ts"
import type { ContainerFault } from "./fault.ts"

/** CoreDNS's process name on its machine. */
const program = "coredns"

/** Freezes every CoreDNS process. Names no longer resolve, but IP addresses still work. */
export const dnsFailure: ContainerFault = {
  hits: "pods",
  part: { namespace: "kube-system", selector: "k8s-app=kube-dns" },
  everywhere: true,
  settings: plain,
  afterMicros: seconds(0),
  strike: ({ host }) => toProcess({ host, name: program }, "process/hang"),
  release: ({ host }) => toProcess({ host, name: program }, "process/resume"),
}
