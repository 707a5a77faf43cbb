import { beforeAll, describe, expect, it } from "vitest"
import type { RequestPath } from "../../protocol/request-path.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { Laptop } from "../../../dev/testing/laptop.ts"
import { runtimeFacts } from "../../../teaching/diagnosis/facts/runtime-facts.ts"
import { PacketCapture } from "./packet-capture.ts"

const pod = (name: string, node: string, container: string): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {nodeName: ${node}, containers: [{name: main, ${container}}]}}`
const pods = [
  pod("client", "node-1", 'image: "busybox:1.36", command: [sleep, "36000"]'),
  pod("near", "node-1", 'image: "orrery.dev/server:1"'),
  pod("far", "node-2", 'image: "orrery.dev/server:1"'),
].join("\n---\n")

const outline = ({ hops }: RequestPath): string => hops.map(({ kind, place }) => `${kind}@${place.host}`).join(" ")

// The tests share one cluster, and each undoes its change.
describe("a cluster with Flannel @slow", () => {
  let laptop: Laptop
  let capture: PacketCapture
  const kernel = (): Kernel => laptop.world.kernels[0] as Kernel
  const on = (node: string, line: string): string => laptop.exec(line, 1, undefined, node)
  const addressOf = (name: string): string =>
    laptop.exec(`kubectl get pod ${name} -o jsonpath={.status.podIP}`, 1).replace("[0]", "")
  const request = (name: string): RequestPath => {
    laptop.exec(`kubectl exec client -- wget -qO- -T 2 ${addressOf(name)}:8080`, 4)
    return capture.commands.at(-1)?.path as RequestPath
  }
  const reconfigure = (from: string, to: string, node: string): void => {
    const edit = `kubectl -n kube-flannel get cm kube-flannel-cfg -o yaml | sed 's#${from}#${to}#' | kubectl replace -f -`
    laptop.exec(`${edit}; kubectl -n kube-flannel delete pods --field-selector spec.nodeName=${node}`, 15)
  }

  beforeAll(() => {
    laptop = new Laptop({ nodes: 2, podNetwork: "flannel" })
    laptop.run(20)
    capture = new PacketCapture(kernel())
    laptop.exec("kubectl apply -f -", 15, pods)
  })

  it("carries a request and its reply inside UDP packets between the machines", () => {
    const path = request("far")
    expect(outline(path)).toBe(
      "send@node-1 vethOut@node-1 bridgeOut@node-1 noDnat@node-1 routeTunnel@node-1 encapsulate@node-1 link@node-2 " +
        "decapsulate@node-2 bridgeIn@node-2 vethIn@node-2 socket@node-2 respond@node-2 encapsulate@node-2 " +
        "link@node-1 decapsulate@node-1 receive@node-1",
    )
    expect(path.hops.filter(({ kind }) => kind === "link")).toMatchObject([
      { outer: { destination: "10.0.16.12:8472", vni: 1 }, after: { destination: `${addressOf("far")}:8080` } },
      { outer: { destination: "10.0.16.11:8472" }, after: { source: `${addressOf("far")}:8080` } },
    ])
    const printed = on("node-1", "ip route; ip neigh; bridge fdb show")
    const rules = path.hops
      .filter(({ place, isReply }) => place.host === "node-1" && !isReply)
      .flatMap((hop) => hop.rules)
    expect(rules).toHaveLength(3)
    for (const rule of rules) expect(printed).toContain(rule)
    expect(on("node-1", "ip -d link show flannel.1")).toMatch(
      /mtu 1450.*vxlan id 1 local 10\.0\.16\.11 .*dstport 8472/s,
    )
  })

  it("gives a node's own requests the address of its VXLAN device", () => {
    on("node-1", `curl -s ${addressOf("far")}:8080`)
    const path = capture.commands.at(-1)?.path as RequestPath
    expect(path.outcome).toBe("succeeded")
    expect(path.hops.find(({ kind }) => kind === "socket")?.after.source).toMatch(/^10\.244\.1\.0:/)
  })

  it.each([
    ["node-2", "INPUT", "DROP"],
    ["node-1", "OUTPUT", "DROP"],
    ["node-1", "INPUT", "REJECT"],
  ])("loses only traffic between nodes when %s stops the port in %s with %s", (node, chain, target) => {
    const rule = `${chain} -p udp -m udp --dport 8472 -j ${target}`
    on(node, `iptables -A ${rule}`)
    const path = request("far")
    expect(path.hops.at(-1)).toMatchObject({ kind: "outerDropped", place: { host: node }, failed: true })
    expect(path.hops.at(-1)?.rules.join()).toContain(`-A ${rule}`)
    expect(runtimeFacts(kernel()).tunnelFault("node-1", "node-2")).toMatchObject({ node, port: 8472 })
    expect(request("near").outcome).toBe("succeeded")
    on(node, `iptables -D ${rule}`)
    expect(request("far").outcome).toBe("succeeded")
    expect(runtimeFacts(kernel()).tunnelFault("node-1", "node-2")).toBeUndefined()
  })

  it("needs bridge-nf-call-iptables for a Service whose Pod is on the client's node", () => {
    laptop.exec("kubectl label pod near app=near && kubectl expose pod near --port=8080", 3)
    const viaService = (): string =>
      laptop.exec("kubectl exec client -- wget -qO- -T 2 $(kubectl get svc near -o jsonpath={.spec.clusterIP}):8080", 4)
    on("node-1", "sysctl -w net.bridge.bridge-nf-call-iptables=0")
    expect(viaService()).toContain("timed out")
    expect(request("near").outcome).toBe("succeeded")
    on("node-1", "sysctl -w net.bridge.bridge-nf-call-iptables=1")
    expect(viaService()).toContain("Hello from near")
  })

  it("ignores NetworkPolicies, and kubectl says so", () => {
    const policy =
      "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}"
    expect(laptop.exec("kubectl apply -f -", 3, policy)).toContain("does not enforce NetworkPolicies")
    expect(request("far").outcome).toBe("succeeded")
  })

  it("loses packets between nodes that use different ports", () => {
    reconfigure('"vxlan"', '"vxlan", "Port": 4789', "node-2")
    expect(request("far").hops.at(-1)?.kind).toBe("noTunnel")
    reconfigure(', "Port": 4789', "", "node-2")
    expect(request("far").outcome).toBe("succeeded")
  })

  it("starts no Pod on a node whose Pod CIDR is outside its network", () => {
    on("node-2", "rm /run/flannel/subnet.env")
    reconfigure("10.244.0.0/16", "192.168.0.0/16", "node-2")
    laptop.exec("kubectl apply -f -", 5, pod("late", "node-2", 'image: "orrery.dev/server:1"'))
    const agent = "$(kubectl -n kube-flannel get pods --field-selector spec.nodeName=node-2 -o name)"
    expect(laptop.exec(`kubectl -n kube-flannel logs ${agent}`, 1)).toContain(`doesn't contain "10.244.2.0/24" PodCIDR`)
    expect(laptop.exec("kubectl describe pod late", 1)).toContain("open /run/flannel/subnet.env: no such file")
    expect(request("far").outcome).toBe("succeeded")
    reconfigure("192.168.0.0/16", "10.244.0.0/16", "node-2")
    laptop.run(20)
    expect(request("late").outcome).toBe("succeeded")
  })

  it("exits if --iface names no interface of the node", () => {
    const patch = '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--iface=eth1"}]'
    laptop.exec(`kubectl -n kube-flannel patch ds kube-flannel-ds --type json -p '${patch}'`, 15)
    expect(laptop.exec("kubectl -n kube-flannel logs -l app=flannel", 1)).toContain("valid interface matching eth1")
  })
})
