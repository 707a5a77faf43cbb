import type { ControlPlaneView } from "../../../../worker/protocol/diagram.ts"
import type { HostView } from "../../../../worker/protocol/protocol.ts"
import { processCondition } from "../process-status.ts"
import type { Link } from "../layout/wire.ts"

const clients = ["kube-controller-manager", "kube-scheduler", "cloud-controller-manager"]

/** Which component talks to which. A wire is inactive while either end is down or they cannot reach each other. */
export function controlPlaneLinks(
  hosts: readonly HostView[],
  { members, servers }: Pick<ControlPlaneView, "members" | "servers">,
  isDrawn: (id: string) => boolean,
): readonly Link[] {
  const hostOf = (id: string): HostView | undefined => hosts.find(({ name }) => name === id.split("/")[0])
  const isUp = (id: string): boolean => {
    const host = hostOf(id)
    const process = host?.processes.find(({ name }) => name === id.split("/")[1])
    return host?.condition === "up" && (!process || processCondition(host, process) === "running")
  }
  const link = (from: string, to: string, style?: Pick<Link, "heading" | "colour">): Link => {
    const isCut = hostOf(from) !== hostOf(to) && (hostOf(from)?.cut || hostOf(to)?.cut)
    return { from, to, ...style, state: isUp(from) && isUp(to) && !isCut ? "active" : "inactive" }
  }
  const laptop = hosts.find(({ role }) => role === "laptop")?.name ?? ""
  const balancer = hosts.find(({ role }) => role === "load-balancer")
  const toApiServer = ({ name, address }: HostView): Link => {
    const working = link(balancer?.name ?? laptop, `${name}/kube-apiserver`, { heading: "down" })
    const isInRotation = balancer?.haproxy?.servers.some(
      (server) => server.address === address && (server.state === "up" || server.state === "unchecked"),
    )
    return !balancer || balancer.unobserved || isInRotation ? working : { ...working, state: "inactive" }
  }
  const leaders = members.filter(({ role, host }) => role === "leader" && isUp(`${host}/etcd`))
  const clusterOf = (name: string): string | undefined => members.find(({ host }) => host === name)?.cluster
  const toEtcd = ({ name }: HostView): Link[] => {
    const apiServer = `${name}/kube-apiserver`
    if (isDrawn(`${name}/etcd`)) return [link(apiServer, `${name}/etcd`)]
    // A stopped API server has no configuration. Its inactive wires lead to every member.
    const known = servers[apiServer]?.length ? servers[apiServer] : hosts.map((each) => each.name)
    return known.map((member) => link(apiServer, `${member}/etcd`, { heading: "down" }))
  }
  const toBalancer = (client: string): Link => {
    const working = link(client, balancer?.name ?? "", { heading: "across" })
    return balancer?.haproxy || balancer?.unobserved ? working : { ...working, state: "broken", isBlocked: true }
  }
  const kubelets = Object.keys(servers).filter(
    (id) => id.endsWith("/kubelet") && servers[id]?.includes(balancer?.name ?? ""),
  )
  const ofMachine = (host: HostView): Link[] => {
    const { name } = host
    return [
      toApiServer(host),
      ...clients.map((client) => link(`${name}/${client}`, `${name}/kube-apiserver`, { heading: "across" })),
      ...toEtcd(host),
      ...leaders
        .filter(({ host: leader, cluster }) => leader !== name && cluster === (clusterOf(name) ?? cluster))
        .map(({ host: leader }) => link(`${leader}/etcd`, `${name}/etcd`, { colour: "var(--accent)" })),
    ]
  }
  return [
    ...[laptop, ...kubelets].map(toBalancer),
    ...hosts.filter(({ role }) => role === "control-plane" || role === "etcd").flatMap(ofMachine),
  ]
}
