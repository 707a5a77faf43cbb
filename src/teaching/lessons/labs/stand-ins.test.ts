import { expect, test } from "vitest"
import { assert } from "../../../core/base/assert.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { minutes } from "../../../core/base/time.ts"
import { inStartingCluster } from "../check/attempts.ts"
import { readLab } from "./read-lab.ts"

/** Gives a test the root shell of a lab's first machine. */
function inLab(use: (sh: (line: string) => string) => void): void {
  const lab = readLab({ "index.json": '{"backend": {"imageid": "kubernetes-kubeadm-2nodes"}}' })
  assert(!("problems" in lab), "the lab is valid")
  const problem = inStartingCluster(lab, (cluster) =>
    use((line) => {
      const progress = cluster.start(line, { host: "controlplane", stdin: "" })
      cluster.runUntil(() => progress().hasEnded, minutes(5))
      return progress().output.trim()
    }),
  )
  assert(problem === undefined, "the lab starts")
}

const apply = (apiVersion: string, kind: string, name: string, spec: JsonObject, namespace = "default"): string =>
  `echo '${JSON.stringify({ apiVersion, kind, metadata: { name }, spec })}' | k apply -n ${namespace} -f -; sleep 30`

test("MetalLB's stand-in gives out each address once, and reuses a free one @slow", () => {
  inLab((sh) => {
    const addresses = "k get svc -l app -o jsonpath='{range .items[*]}{.metadata.name}={.status..ip} {end}'"
    expect(sh("k apply -f https://github.com/metallb/metallb/v1/metallb-native.yaml")).toContain("no speaker")
    sh("k create deploy b --image=nginx; for name in a b; do k create svc loadbalancer $name --tcp=80; done")
    const pool = { addresses: ["192.168.1.0/31"], avoidBuggyIPs: true }
    sh(apply("metallb.io/v1beta1", "IPAddressPool", "pool", pool, "metallb-system"))
    expect(sh(addresses)).toBe("a=192.168.1.1 b=")
    expect(sh("k describe svc b")).toContain("no available IPs")
    expect(sh("k delete svc a; sleep 5; curl -s 192.168.1.1")).toContain("Welcome to nginx")
  })
})

test("cert-manager's stand-in signs with a CA, replaces a lost Secret, renews, and refuses ACME @slow", () => {
  inLab((sh) => {
    const create = (kind: string, name: string, spec: JsonObject): string =>
      sh(apply("cert-manager.io/v1", kind, name, spec))
    const shown = String.raw`k get secret web -o jsonpath='{.data.tls\.crt}' | base64 -d | openssl x509 -noout -issuer -dates`
    sh("k apply -f https://github.com/cert-manager/cert-manager/releases/latest/download/cert-manager.yaml; sleep 5")
    const web = { secretName: "web", dnsNames: ["web"], issuerRef: { name: "ca" }, duration: "1h", renewBefore: "57m" }
    expect(create("Certificate", "web", { ...web, renewBefore: "2h" })).toContain("greater than renewBefore")
    create("Certificate", "web", web)
    create("Issuer", "ca", { ca: { secretName: "root" } })
    expect(sh("k get cert web")).toContain("False")
    create("ClusterIssuer", "self", { selfSigned: {} })
    const issuerRef = { name: "self", kind: "ClusterIssuer" }
    create("Certificate", "root", { secretName: "root", commonName: "Root", isCA: true, issuerRef })
    sh("k delete secret web; sleep 5")
    const first = sh(shown)
    expect(first).toMatch(/issuer=CN ?= ?Root/)
    expect(sh(`sleep 60; ${shown}`)).toBe(first)
    expect(sh(`sleep 130; ${shown}`)).not.toBe(first)
    create("Issuer", "acme", { acme: {} })
    expect(sh("k describe issuer acme")).toContain("not simulated")
  })
})

test.each([
  ["ingress-nginx", "https://kubernetes.github.io/ingress-nginx", "controller.service.nodePorts.http", "nginx", "418"],
  ["traefik", "https://traefik.github.io/charts", "ports.web.nodePort", "traefik", "200"],
])(
  "the chart %s routes, and only nginx reads nginx's annotations @medium",
  (chart, url, portValue, className, status) => {
    inLab((sh) => {
      expect(sh(`helm repo add own ${url}`)).toContain("in place of this repository")
      sh(`helm install ${chart} own/${chart} --set ${portValue}=30080`)
      sh("k create svc externalname api --external-name httpbin.org")
      const rewrite = "nginx.ingress.kubernetes.io/rewrite-target=/status/418"
      const create = `k create ingress api --class ${className} --rule '/get=api:80' --annotation ${rewrite}`
      expect(sh(`${create} --dry-run=client -o yaml | k apply -f -; sleep 60`)).not.toContain("To install")
      expect(sh("curl -so /dev/null -w '%{http_code}' node01:30080/get")).toBe(status)
    })
  },
)

test("NGINX Gateway Fabric's installation gives an accepted class, and a new chart has a valid HTTPRoute @medium", () => {
  inLab((sh) => {
    const repository = "https://github.com/nginx/nginx-gateway-fabric"
    sh(`k kustomize '${repository}/config/crd/gateway-api/standard?ref=v2' | k apply -f -; sleep 5`)
    expect(sh(`k apply -f ${repository}/v2/deploy/crds.yaml`)).toContain("nginxproxies.gateway.nginx.org created")
    expect(sh(`k apply -f ${repository}/v2/deploy/default/deploy.yaml`)).toContain("is not NGINX Gateway Fabric")
    expect(sh("sleep 30; k get gatewayclass nginx")).toContain("True")
    sh("helm create web; helm install web ./web --set httpRoute.enabled=true")
    expect(sh("k get httproute web -o jsonpath='{.spec.rules[0].backendRefs[0].port}'")).toBe("80")
  })
})

test("a saved image has a realistic size, and runs on another machine @medium", () => {
  inLab((sh) => {
    sh(String.raw`printf 'FROM alpine\nRUN echo é > /a; touch /b\nRUN rm /b\nCMD cat /a /b' | docker build -t app -`)
    expect(Number(sh("docker save -o app.tar app; stat -c%s app.tar"))).toBeGreaterThan(1_000_000)
    expect(sh("scp app.tar node01:; ssh node01 docker load -i app.tar")).toBe("Loaded image: app:latest")
    expect(sh("ssh node01 docker run app")).toMatch(/é\n.*No such file/)
    expect(sh("ssh node01 docker images -q app")).toBe(sh("docker images -q app"))
    expect(sh("gzip < app.tar | docker load")).toBe("Loaded image: app:latest")
    expect(sh("head -c 2000 app.tar | docker load")).toContain("not an unchanged archive")
  })
})

test("a machine shows its name, interface and ports, and a reset unmounts volumes without the runtime @medium", () => {
  inLab((sh) => {
    expect(sh("hostnamectl --static; ip -4 addr show enp1s0")).toMatch(/^controlplane\n[^]*inet 172.30.1.2/)
    expect(sh("ss -ltn").split(/\s+/)).toEqual(
      expect.arrayContaining(["*:6443", "*:10250", "127.0.0.1:10259", "172.30.1.2:2380"]),
    )
    expect(sh("rm -rf /var/lib/kubelet")).toContain("Device or resource busy")
    sh("systemctl stop containerd; kubeadm reset -f")
    expect(sh("rm -rf /var/lib/kubelet; ss -ltn | grep -c 10250")).toBe("0")
  })
})
