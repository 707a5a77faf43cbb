import { describe, expect, it } from "vitest"
import { Laptop } from "../../dev/testing/laptop.ts"

/** A cluster of two nodes with two web servers behind a Service, and a shell on node-1. */
function webCluster(): {
  readonly laptop: Laptop
  readonly on: (line: string, within?: number) => string
  readonly address: string
} {
  const laptop = new Laptop({ nodes: 2 })
  laptop.run(20)
  laptop.exec("kubectl create deployment web --image=nginx --replicas=2")
  laptop.exec("kubectl expose deployment web --port 80 --type NodePort")
  laptop.run(30)
  const address = laptop.exec("kubectl get service web -o jsonpath={.spec.clusterIP}").replace("[0]", "")
  return { laptop, address, on: (line, within = 2) => laptop.exec(line, within, undefined, "node-1") }
}

describe("a node's shell", () => {
  it("prints Service rules as iptables-save does, in a form that a real iptables-restore accepts unchanged @medium", () => {
    const { on, address } = webCluster()
    const lines = on("iptables-save | grep -E 'default/web|POSTROUTING'")
      .replaceAll(address, "10.96.7.7")
      .replaceAll(/--dport 3\d+/g, "--dport 30080")
    expect(lines).toMatchInlineSnapshot(`
      ":POSTROUTING ACCEPT [0:0]
      :POSTROUTING ACCEPT [0:0]
      :KUBE-POSTROUTING - [0:0]
      -A POSTROUTING -m comment --comment "kubernetes postrouting rules" -j KUBE-POSTROUTING
      -A KUBE-EXT-LOLE4ISW44XBNF3G -m comment --comment "masquerade traffic for default/web external destinations" -j KUBE-MARK-MASQ
      -A KUBE-NODEPORTS -p tcp -m comment --comment "default/web" -m tcp --dport 30080 -j KUBE-EXT-LOLE4ISW44XBNF3G
      -A KUBE-POSTROUTING -m mark ! --mark 0x4000/0x4000 -j RETURN
      -A KUBE-POSTROUTING -j MARK --set-xmark 0x4000/0x0
      -A KUBE-POSTROUTING -m comment --comment "kubernetes service traffic requiring SNAT" -j MASQUERADE --random-fully
      -A KUBE-SEP-7QE66YRUUVCO6FRM -s 10.244.2.3/32 -m comment --comment "default/web" -j KUBE-MARK-MASQ
      -A KUBE-SEP-7QE66YRUUVCO6FRM -p tcp -m comment --comment "default/web" -m tcp -j DNAT --to-destination 10.244.2.3:80
      -A KUBE-SEP-MHDQ23KUGG7EGFMW -s 10.244.1.3/32 -m comment --comment "default/web" -j KUBE-MARK-MASQ
      -A KUBE-SEP-MHDQ23KUGG7EGFMW -p tcp -m comment --comment "default/web" -m tcp -j DNAT --to-destination 10.244.1.3:80
      -A KUBE-SERVICES -d 10.96.7.7/32 -p tcp -m comment --comment "default/web cluster IP" -m tcp --dport 80 -j KUBE-SVC-LOLE4ISW44XBNF3G
      -A KUBE-SVC-LOLE4ISW44XBNF3G ! -s 10.244.0.0/16 -d 10.96.7.7/32 -p tcp -m comment --comment "default/web cluster IP" -m tcp --dport 80 -j KUBE-MARK-MASQ
      -A KUBE-SVC-LOLE4ISW44XBNF3G -m comment --comment "default/web -> 10.244.1.3:80" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-MHDQ23KUGG7EGFMW
      -A KUBE-SVC-LOLE4ISW44XBNF3G -m comment --comment "default/web -> 10.244.2.3:80" -j KUBE-SEP-7QE66YRUUVCO6FRM
      [0]"
    `)
    expect(on("iptables -t nat -L KUBE-POSTROUTING -n")).toMatchInlineSnapshot(`
      "Chain KUBE-POSTROUTING (1 references)
      target     prot opt source               destination         
      RETURN     all  --  0.0.0.0/0            0.0.0.0/0            mark match ! 0x4000/0x4000
      MARK       all  --  0.0.0.0/0            0.0.0.0/0            MARK xor 0x4000
      MASQUERADE  all  --  0.0.0.0/0            0.0.0.0/0            /* kubernetes service traffic requiring SNAT */ random-fully
      [0]"
    `)
  })

  it("shows network devices, routes and tracked connections @medium", () => {
    const { on } = webCluster()
    expect(on("ip route")).toMatchInlineSnapshot(`
      "default via 10.0.0.1 dev eth0 
      10.0.0.0/16 dev eth0 proto kernel scope link src 10.0.16.11 
      10.244.0.0/24 via 10.0.0.10 dev eth0 
      10.244.1.0/24 dev cni0 proto kernel scope link src 10.244.1.1 
      10.244.2.0/24 via 10.0.16.12 dev eth0 
      [0]"
    `)
    expect(on("ip -br addr | head -3; ip route get 10.244.2.3")).toMatchInlineSnapshot(`
      "lo               UNKNOWN        127.0.0.1/8 
      eth0             UP             10.0.16.11/16 
      cni0             UP             10.244.1.1/24 
      10.244.2.3 via 10.0.16.12 dev eth0 src 10.0.16.11 uid 0 
          cache 
      [0]"
    `)
    expect(on("conntrack -L --dport 443 -d 10.96.0.1").replaceAll(/6 4319\d\d/g, "6 431990")).toMatchInlineSnapshot(`
      "tcp      6 431990 ESTABLISHED src=10.244.1.2 dst=10.96.0.1 sport=32772 dport=443 src=10.0.0.10 dst=10.244.1.2 sport=6443 dport=32772 [ASSURED] mark=0 use=1
      conntrack v1.4.8 (conntrack-tools): 1 flow entries have been shown.
      [0]"
    `)
  })

  it("breaks Services by flushing the iptables rules until kube-proxy finds its canary chain gone, and shows that a deleted Pod route is restored @medium", () => {
    const { laptop, on, address } = webCluster()
    const curl = (): string => on(`curl -s -m 1 -o /dev/null -w '%{http_code}' http://${address}`, 3)
    expect(curl()).toBe("200[0]")
    on("iptables -t nat -F")
    expect(curl()).toBe("000[28]")
    laptop.run(120)
    // The Service is still broken, because kube-proxy checks only that its canary chain exists, not the rules
    // themselves.
    expect(curl()).toBe("000[28]")
    on("iptables -t mangle -X")
    laptop.run(35)
    expect(curl()).toBe("200[0]")
    const remotePodIp = laptop
      .exec("kubectl get pods -o wide --no-headers | grep node-2 | awk '{print $6}' | head -1")
      .split("\n")[0]
    on("ip route del 10.244.2.0/24")
    expect(on(`nc -zv -w 1 ${remotePodIp} 80`, 3)).toMatch(/timed out/)
    laptop.run(10)
    expect(on(`nc -zv -w 1 ${remotePodIp} 80`, 3)).toBe(
      `Connection to ${remotePodIp} 80 port [tcp/http] succeeded!\n[0]`,
    )
  })
})

it("the laptop reaches Services by name and address, Pods and node ports through the control plane machine @medium", () => {
  const { laptop, address } = webCluster()
  expect(laptop.exec("nslookup web")).toBe(
    `Server:\t\t10.96.0.10\nAddress:\t10.96.0.10#53\n\nName:\tweb.default.svc.cluster.local\nAddress: ${address}\n\n[0]`,
  )
  const pod = laptop.exec("kubectl get pods -o jsonpath={.items[0].status.podIP}").replace("[0]", "")
  const port = laptop.exec("kubectl get service web -o jsonpath={.spec.ports[0].nodePort}").replace("[0]", "")
  for (const target of ["web", "web.default", address, pod, `10.0.16.11:${port}`, `node-1:${port}`])
    expect(laptop.exec(`curl -s ${target} | grep -c Welcome; wget -qO- ${target} | grep -c Welcome`)).toBe("2\n2\n[0]")
  expect(laptop.exec("dig +short web.default.svc.cluster.local; dig +short web; dig +search +noall +answer web")).toBe(
    `${address}\nweb.default.svc.cluster.local. 30\tIN\tA\t${address}\n[0]`,
  )
  expect(laptop.exec("dig nope.default.svc.cluster.local")).toMatch(
    /;; ->>HEADER<<- opcode: QUERY, status: NXDOMAIN, id: \d+\n[^]*;; SERVER: 10\.96\.0\.10#53/,
  )
  expect(laptop.exec("curl -s nope || nslookup nope")).toBe(
    "Server:\t\t10.96.0.10\nAddress:\t10.96.0.10#53\n\n** server can't find nope: NXDOMAIN\n\n[1]",
  )
  expect(laptop.exec(`ping -c 2 ${pod} | tail -2 | head -1; ping -c 1 -W 1 ${address} | tail -1`)).toMatch(
    /^2 packets transmitted, 2 received, 0% packet loss, time 1\d{3}ms\n1 packets transmitted, 0 received, 100% packet loss, time 0ms\n\[0\]$/,
  )
  expect(laptop.exec(`nc -zv ${pod} 81`)).toBe(`nc: connect to ${pod} port 81 (tcp) failed: Connection refused\n[1]`)
  for (const line of [
    `curl -s -m 1e300 ${pod}:81`,
    `nc -z -w 99999999999999999999 ${pod} 81`,
    `wget -q -T 1e99 ${pod}:81`,
    `ping -c 1 -W 1e99 ${address}`,
  ])
    laptop.exec(line)
  laptop.machine("control-plane", { type: "host/hang" })
  expect(laptop.exec(`curl -m 1 http://${address}`)).toMatch(
    /^curl: \(28\) Connection timed out after 1\d\d\d milliseconds/,
  )
})

describe("a long-lived connection", () => {
  it("delivers in order through a Service and NAT, until a host loses its conntrack entry @medium", () => {
    const { laptop, on } = webCluster()
    expect(laptop.exec("curl -sk https://10.96.0.1/healthz")).toBe("ok[0]")
    const port = laptop
      .exec(
        'kubectl patch service kubernetes -p \'{"spec":{"type":"NodePort"}}\' -o jsonpath={.spec.ports[0].nodePort}',
      )
      .replace("[0]", "")
    const watching = laptop.enter(
      `kubectl --server https://10.0.16.11:${port} --insecure-skip-tls-verify get configmaps --watch-only -o name`,
    )
    laptop.run(2)
    for (let i = 0; i < 5; i++) laptop.enter(`kubectl create configmap c-${i}`)
    laptop.run(5)
    const seen = (): readonly string[] =>
      [...laptop.output(watching).matchAll(/^configmap\/(c-\d)$/gm)].map(([, name = ""]) => name)
    expect(seen().toSorted()).toEqual(["c-0", "c-1", "c-2", "c-3", "c-4"])
    expect(on(`conntrack -L --dport ${port}`)).toMatch(
      /ESTABLISHED src=10\.0\.8\.10 dst=10\.0\.16\.11 .* src=10\.0\.0\.10 dst=10\.0\.16\.11 /,
    )
    laptop.machine("node-1", { type: "host/restart" })
    laptop.run(60)
    expect(laptop.output(watching)).toMatch(/\[\d\]$/)
  })

  it("is cut by a rule that drops its packets, which leaves the node NotReady until the rule is removed @medium", () => {
    const { laptop } = webCluster()
    const onPlane = (line: string): string => laptop.exec(line, 1, undefined, "control-plane")
    const node = (): string => laptop.exec("kubectl get node node-1 --no-headers").split(/\s+/)[1] ?? ""
    onPlane("iptables -I INPUT -m conntrack --ctstate NEW -s 10.0.16.11 -j DROP")
    laptop.run(75)
    expect(node()).toBe("Ready")
    onPlane("iptables -I INPUT -s 10.0.16.11 -j DROP")
    laptop.run(75)
    expect(node()).toBe("NotReady")
    onPlane("iptables -D INPUT 1; iptables -D INPUT 1")
    laptop.run(60)
    expect(node()).toBe("Ready")
  })
})

it("applies the destination machine's rules to a request, even if the port is listening @medium", () => {
  const { laptop, on } = webCluster()
  const pod = laptop.exec("kubectl get pods -o wide --no-headers | grep node-1 | awk '{print $6}'").split("\n")[0]
  expect(laptop.exec(`curl -s -m 2 ${pod} | grep -c Welcome`)).toBe("2\n[0]")
  on("iptables -A FORWARD -p tcp --dport 80 -j DROP")
  expect(laptop.exec(`curl -m 2 ${pod}`)).toMatch(/^curl: \(28\)/)
  on("iptables -I FORWARD -p tcp --dport 80 -j REJECT")
  expect(laptop.exec(`curl -m 2 ${pod}`)).toMatch(/^curl: \(7\)/)
})

it("matches a range of ports, or every port outside it @medium", () => {
  const { laptop, on } = webCluster()
  const pod = laptop.exec("kubectl get pods -o wide --no-headers | grep node-1 | awk '{print $6}'").split("\n")[0]
  const answers = (ports: string): boolean => {
    on(`iptables -F FORWARD; iptables -A FORWARD -d ${pod} -p tcp ${ports} -j REJECT`)
    return laptop.exec(`curl -s -m 2 ${pod}`).includes("Welcome")
  }
  const rules = ["--dport 70:80", "--dport 81:", "! --dport 80", "! --dport 81:90"]
  expect(rules.map(answers)).toEqual([false, true, true, false])
  expect(on("iptables -S FORWARD")).toContain("-m tcp ! --dport 81:90 -j REJECT")
  expect(on("iptables -L FORWARD -n")).toContain("tcp dpts:!81:90")
})
