import type { IService } from "kubernetes-models/v1"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Served } from "../../../core/api/meta.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { addressOf } from "../../observers/packets/places.ts"
import type { Balancer, NodePort } from "../../protocol/visits.ts"
import { pluralOf, podKey, type ObjectIndex } from "../graph/object-index.ts"
import type { Addressee, SocketAddress } from "./addressee.ts"
import { laptopPorts, type LaptopPorts } from "./laptop.ts"

const nodePortOf = (service: string, node: string, port: number): NodePort => ({
  type: "node-port",
  id: `port:${node}:${port}`,
  service,
  node,
  port,
})

/** Finds the card that has an address, at one moment. */
export class AddressBook {
  readonly index: ObjectIndex
  readonly balancers: Balancer[] = []
  readonly laptop: LaptopPorts
  /** The addresses of the worker nodes, by name. */
  readonly workers = new Map<string, string>()
  readonly #byAddress = new Map<string, Addressee>()
  readonly #nodes = new Map<string, string>()
  readonly #serviceByNodePort = new Map<number, string>()

  constructor(kernel: Kernel, index: ObjectIndex) {
    this.index = index
    this.laptop = laptopPorts(kernel)
    for (const host of kernel.hosts) {
      const { name, facts } = host.spec
      if (facts["role"] === "worker" || facts["role"] === "control-plane") this.#nodes.set(addressOf(host), name)
      if (facts["role"] === "worker" && index.all.has(`nodes/${name}`)) this.workers.set(name, addressOf(host))
    }
    for (const pod of index.pods) if (hasOwnAddress(pod)) this.#add(pod.status.podIP, { type: "card", id: podKey(pod) })
    for (const [key, object] of index.all) if (pluralOf(key) === "services") this.#addService(key, object)
  }

  at(socket: SocketAddress): Addressee | undefined {
    const { address, port } = this.laptop.forwarded(socket) ?? socket
    if (address.startsWith("127.")) return this.laptop.at(port)
    const node = this.#nodes.get(address)
    if (node === undefined) return this.#byAddress.get(address)
    const service = this.#serviceByNodePort.get(port)
    return service ? nodePortOf(service, node, port) : { type: "card", id: node }
  }

  addressOfNode(name: string): string | undefined {
    return [...this.#nodes].find(([, each]) => each === name)?.[0]
  }

  /** The same port on every worker. */
  portsLike({ service, port }: Pick<NodePort, "service" | "port">): readonly NodePort[] {
    return [...this.workers.keys()].map((node) => nodePortOf(service, node, port))
  }

  service(key: string): Served<IService> | undefined {
    return this.index.all.get(key)
  }

  #add(address: string | undefined, addressee: Addressee): void {
    if (address) this.#byAddress.set(address, addressee)
  }

  #addService(service: string, { spec, status }: Served<IService>): void {
    for (const address of [spec?.clusterIP, ...(spec?.externalIPs ?? [])])
      this.#add(address, { type: "service", id: service, service })
    for (const { nodePort } of spec?.ports ?? []) if (nodePort) this.#serviceByNodePort.set(nodePort, service)
    if (spec?.type !== "LoadBalancer") return
    const address = status?.loadBalancer?.ingress?.[0]?.ip ?? ""
    const balancer = { type: "balancer", id: `balancer:${service}`, service, address } as const
    this.balancers.push(balancer)
    this.#add(address, balancer)
  }
}

/** A finished Pod's status keeps an address that another Pod may have now. */
const hasOwnAddress = ({ spec, status }: Pod): boolean =>
  !spec.hostNetwork && status.phase !== "Succeeded" && status.phase !== "Failed"
