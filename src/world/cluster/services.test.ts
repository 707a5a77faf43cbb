import { describe, expect, it } from "vitest"
import type { HostNetwork } from "../../machine/net/host-network.ts"
import { Laptop } from "../../dev/testing/laptop.ts"

/** A cluster with three web server Pods behind the Service `web`, and a client Pod. */
function webCluster(): Laptop {
  const laptop = new Laptop({ nodes: 3 })
  laptop.run(40)
  laptop.exec(
    "kubectl create deployment web --image=registry.k8s.io/e2e-test-images/agnhost:2.53 --replicas=3 -- /agnhost netexec --http-port=8080",
  )
  laptop.exec("kubectl expose deployment web --port 80 --target-port 8080 --type NodePort")
  laptop.exec("kubectl run box --image=busybox:1.36 -- sleep 36000")
  laptop.run(30)
  return laptop
}

const inBox = (laptop: Laptop, command: string, within = 5): string =>
  laptop.exec(`kubectl exec box -- ${command}`, within)

describe("a Service", () => {
  it("resolves by name and balances across its Pods on all nodes", () => {
    const laptop = webCluster()
    expect(inBox(laptop, "nslookup web")).toMatch(
      /^Server:\t\t10\.96\.0\.10\nAddress:\t10\.96\.0\.10:53\n\nName:\tweb\.default\.svc\.cluster\.local\nAddress: 10\.\d+\.\d+\.\d+\n\n\[0\]$/,
    )
    const hostnames = Array.from({ length: 24 }, () =>
      inBox(laptop, "wget -qO- web/hostname", 2).replace("[0]", "").trim(),
    )
    const pods = laptop
      .exec("kubectl get pods -l app=web -o name")
      .replace("[0]", "")
      .trim()
      .split("\n")
      .map((name) => name.replace("pod/", ""))
    expect(new Set(hostnames)).toEqual(new Set(pods))
    expect(inBox(laptop, "wget -qO- http://web.default.svc.cluster.local/hostname")).toMatch(/^web-.*\[0\]$/s)
  })

  it("refuses connections without endpoints, and stops resolving once deleted @medium", () => {
    const laptop = webCluster()
    laptop.exec("kubectl scale deployment web --replicas=0")
    laptop.run(40)
    expect(inBox(laptop, "wget -qO- web")).toMatch(
      /^wget: can't connect to remote host \(10\.[\d.]+\): Connection refused\ncommand terminated with exit code 1\n\[1\]$/,
    )
    laptop.exec("kubectl delete service web")
    laptop.run(5)
    expect(inBox(laptop, "wget -qO- web")).toBe("wget: bad address 'web'\ncommand terminated with exit code 1\n[1]")
    expect(inBox(laptop, "nslookup web").match(/can't find .*/g)).toEqual(
      ["web.default.svc.cluster.local", "web.svc.cluster.local", "web.cluster.local", "web"].map(
        (name) => `can't find ${name}: NXDOMAIN`,
      ),
    )
  })

  it("is reachable through an ExternalName alias, and its address has a reverse DNS record @slow", () => {
    const laptop = webCluster()
    laptop.exec("kubectl create service externalname shop --external-name web.default.svc.cluster.local")
    laptop.exec("kubectl create service externalname away --external-name db.example.org")
    const address = laptop.exec("kubectl get service web -o jsonpath={.spec.clusterIP}").replace("[0]", "")
    expect(inBox(laptop, "wget -qO- shop/hostname")).toMatch(/^web-/)
    expect(inBox(laptop, "wget -qO- away")).toContain("bad address 'away'")
    expect(inBox(laptop, "nslookup shop")).toContain(
      `shop.default.svc.cluster.local\tcanonical name = web.default.svc.cluster.local\nName:\tweb.default.svc.cluster.local\nAddress: ${address}\n`,
    )
    expect(laptop.exec(`nslookup ${address}`)).toContain(".in-addr.arpa\tname = web.default.svc.cluster.local.\n")
  })

  it("accepts port checks and requests from nc @slow", () => {
    const laptop = webCluster()
    const address = laptop.exec("kubectl get service web -o jsonpath={.spec.clusterIP}").replace("[0]", "")
    expect(inBox(laptop, "nc -zv web 80")).toBe(`web (${address}:80) open\n[0]`)
    expect(inBox(laptop, "sh -c 'printf \"GET /hostname HTTP/1.0\\r\\n\\r\\n\" | nc web 80'")).toMatch(
      /^HTTP\/1\.1 200 OK\r\n[^]*\r\n\r\nweb-/,
    )
    expect(inBox(laptop, "nc -zv -w 2 10.99.99.99 80")).toContain(
      "nc: 10.99.99.99 (10.99.99.99:80): Connection timed out",
    )
    laptop.exec("kubectl scale deployment web --replicas=0")
    laptop.run(40)
    expect(inBox(laptop, "sh -c 'nc -zv web 80; echo $?; nc -zvv web 80'")).toBe(
      `1\nnc: web (${address}:80): Connection refused\ncommand terminated with exit code 1\n[1]`,
    )
  })

  it("does not answer ping although its Pods do, and can be backed by an nc loop @slow", () => {
    const laptop = webCluster()
    const pod = laptop.exec("kubectl get pods -l app=web -o jsonpath={.items[0].status.podIP}").replace("[0]", "")
    expect(inBox(laptop, `ping -c 3 ${pod}`)).toMatch(
      /seq=2 ttl=64 time=\d[^]*3 packets transmitted, 3 packets received, 0% packet loss/,
    )
    expect(inBox(laptop, "ping -c 2 -W 1 web")).toContain("2 packets transmitted, 0 packets received, 100% packet loss")
    laptop.exec(
      `kubectl run tiny --image=busybox:1.37 --port 8080 --expose -- sh -c 'while true; do n=$((n+1)); echo hello $n | nc -l -p 8080; done'`,
    )
    laptop.run(10)
    expect([inBox(laptop, "wget -qO- tiny:8080"), inBox(laptop, "wget -qO- tiny:8080")]).toEqual([
      "hello 1\n[0]",
      "hello 2\n[0]",
    ])
    expect(laptop.exec("kubectl logs tiny | grep -c GET")).toBe("2\n[0]")
    expect(inBox(laptop, "wget -qO- kubernetes:443")).toContain("HTTP/1.1 400")
  })

  it("stays reachable by address while DNS is down, and by name once DNS is back @slow", () => {
    const laptop = webCluster()
    const address = laptop.exec("kubectl get service web -o jsonpath={.spec.clusterIP}").replace("[0]", "")
    laptop.exec("kubectl -n kube-system scale deployment coredns --replicas=0")
    laptop.run(40)
    expect(inBox(laptop, "wget -qO- web/hostname")).toContain("bad address 'web'")
    expect(inBox(laptop, `wget -qO- ${address}/hostname`)).toMatch(/^web-/)
    laptop.exec("kubectl -n kube-system scale deployment coredns --replicas=2")
    laptop.run(40)
    expect(inBox(laptop, "wget -qO- web/hostname")).toMatch(/^web-/)
  })

  it("routes to deleted Pods from a node whose kube-proxy is frozen @medium", () => {
    const laptop = webCluster()
    const nodeName = laptop.exec("kubectl get pod box -o jsonpath={.spec.nodeName}").replace("[0]", "")
    laptop.machine(nodeName, { type: "process/hang", process: "kube-proxy" })
    laptop.exec("kubectl rollout restart deployment web")
    laptop.run(60)
    expect(inBox(laptop, "wget -qO- -T 10 web", 15)).toMatch(/No route to host|timed out/)
    laptop.machine(nodeName, { type: "process/resume", process: "kube-proxy" })
    laptop.run(5)
    expect(inBox(laptop, "wget -qO- web/hostname")).toMatch(/^web-/)
  })

  it("with session affinity keeps a client on one Pod as long as that Pod exists @slow", () => {
    const laptop = webCluster()
    laptop.exec('kubectl patch service web -p \'{"spec":{"sessionAffinity":"ClientIP"}}\'')
    laptop.run(5)
    const fetchHostname = (): string => inBox(laptop, "wget -qO- web/hostname", 2).replace("[0]", "").trim()
    const first = fetchHostname()
    expect(new Set(Array.from({ length: 10 }, fetchHostname))).toEqual(new Set([first]))
    laptop.exec(`kubectl delete pod ${first}`, 40)
    const next = fetchHostname()
    expect(next).toMatch(/^web-/)
    expect(next).not.toBe(first)
    expect(new Set(Array.from({ length: 10 }, fetchHostname))).toEqual(new Set([next]))
  })

  it("is reachable again from a rebooted node once kube-proxy has rewritten the lost rules @slow", () => {
    const laptop = webCluster()
    const nodeName = laptop.exec("kubectl get pod box -o jsonpath={.spec.nodeName}").replace("[0]", "")
    const rules = (): number => {
      const stack = laptop.world.kernels[0]?.hosts.find(({ spec }) => spec.name === nodeName)?.actors[0]?.state as
        | { readonly network?: HostNetwork }
        | undefined
      return Object.keys(stack?.network?.tables ?? {}).length === 0
        ? 0
        : JSON.stringify(stack?.network?.tables).split("KUBE-SVC-").length - 1
    }
    expect(rules()).toBeGreaterThan(0)
    laptop.machine(nodeName, { type: "host/restart" })
    laptop.run(1)
    expect(rules()).toBe(0)
    laptop.run(60)
    expect(rules()).toBeGreaterThan(0)
    expect(inBox(laptop, "wget -qO- web/hostname")).toMatch(/^web-/)
  })

  it("makes curl print the same status output and exit codes as in a real cluster @slow", () => {
    const laptop = webCluster()
    laptop.exec("kubectl run tools --image=nginx:1.27 --port 80")
    laptop.run(20)
    const curl = (args: string, within = 5): string =>
      laptop.exec(`kubectl exec tools -- curl ${args}`, within).replace(/command terminated with exit code \d+\n/, "")
    expect(curl("-s -o /dev/null -w '%{http_code}\\n' web/hostname")).toBe("200\n[0]")
    expect(curl("-so /dev/null nowhere")).toBe("[6]")
    expect(curl("-sS nowhere")).toBe("curl: (6) Could not resolve host: nowhere\n[6]")
    expect(curl("-m 2 10.99.99.99", 10)).toMatch(/^curl: \(28\) Connection timed out after 200\d milliseconds\n\[28\]$/)
    expect(curl("-I web")).toMatch(/^HTTP\/1\.1 200 OK\r\n/)
  })

  it("answers on every machine's node port @slow", () => {
    const laptop = webCluster()
    const port = laptop.exec("kubectl get service web -o jsonpath={.spec.ports[0].nodePort}").replace("[0]", "")
    for (const node of ["10.0.16.11", "10.0.16.12", "10.0.16.13", "10.0.0.10"])
      expect(inBox(laptop, `wget -qO- ${node}:${port}/hostname`)).toMatch(/^web-/)
  })
})

it("CoreDNS exits if its -conf flag names a file that does not exist @slow", () => {
  const laptop = webCluster()
  laptop.exec(
    "kubectl -n kube-system get deployment coredns -o yaml | sed s#coredns/Corefile#coredns/Corfile# | kubectl replace -f -",
  )
  laptop.run(10)
  expect(laptop.exec("kubectl -n kube-system logs -l k8s-app=kube-dns")).toContain(
    "loading Caddyfile via flag: open /etc/coredns/Corfile: no such file or directory",
  )
})

it("a name does not resolve if no plugin in the Corefile serves it @slow", () => {
  const laptop = webCluster()
  laptop.exec(
    `kubectl -n kube-system patch configmap coredns --type merge -p '{"data":{"Corefile":".:53 {\\n errors\\n health\\n ready\\n}"}}'`,
  )
  laptop.exec("kubectl -n kube-system rollout restart deployment coredns")
  laptop.run(60)
  expect(inBox(laptop, "wget -qO- web")).toContain("bad address 'web'")
})
