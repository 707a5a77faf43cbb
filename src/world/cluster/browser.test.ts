import { beforeAll, describe, expect, it } from "vitest"
import { millis, seconds } from "../../core/base/time.ts"
import type { Page } from "../../commands/browser/contract.ts"
import { boot, type HeadlessCluster } from "./headless-cluster.ts"
import { defaultTopology } from "./topology.ts"

let withShop: HeadlessCluster

function enter(cluster: HeadlessCluster, line: string, stdin?: string): string {
  const { output, problem } = cluster.command(line, { stdin })
  expect(problem).toBe("")
  return output
}

const open = (cluster: HeadlessCluster, url: string, text?: string): Page =>
  cluster.browse({ type: "browser/open", url, ...(text === undefined ? {} : { text }) }).page as Page

beforeAll(() => {
  withShop = boot(defaultTopology)
  enter(withShop, "kubectl apply -f shop.yaml -f ingress-nginx.yaml -f shop-ingress.yaml")
  withShop.run(seconds(50))
})

const webPod = { pod: expect.stringMatching(/^default\/shop-web-/) as string, image: "orrery.dev/shop/web:1.0" }

describe("the pages of tutorial images", () => {
  const serve = (cluster: HeadlessCluster, name: string, image: string, port: number, flags = ""): string =>
    enter(cluster, `kubectl run ${name} --image=${image} --port=${port} --expose ${flags}`)

  it("counts a changed vote once, through Redis, the worker and PostgreSQL @medium", () => {
    const cluster = boot(defaultTopology)
    serve(cluster, "redis", "redis:alpine", 6379)
    serve(cluster, "db", "postgres:15-alpine", 5432, "--env=POSTGRES_PASSWORD=postgres")
    for (const name of ["vote", "result", "worker"]) serve(cluster, name, `dockersamples/examplevotingapp_${name}`, 80)
    cluster.run(seconds(30))
    expect(open(cluster, "http://result/").body).toContain("No votes yet")
    for (const choice of ["a", "b"]) expect(open(cluster, "http://vote/", `vote=${choice}`).body).toContain("&check;")
    cluster.run(seconds(3))
    expect(open(cluster, "http://result/").body).toMatch(/Cats 0\.0%.*Dogs 100\.0%.*1 vote</s)
  })

  it("signs the guestbook, and gives a browser hello-app's page @medium", () => {
    const cluster = boot(defaultTopology)
    serve(cluster, "redis-leader", "redis", 6379)
    serve(cluster, "redis-follower", "gcr.io/google-samples/gb-redis-follower:v2", 6379)
    serve(cluster, "frontend", "gcr.io/google-samples/gb-frontend:v5", 80)
    serve(cluster, "hello", "gcr.io/google-samples/hello-app:2.0", 8080)
    cluster.run(seconds(40))
    open(cluster, "http://frontend/", "message=first")
    expect(open(cluster, "http://frontend/", "message=%3Cb%3E").body).toContain("<p>first</p>\n<p>&lt;b&gt;</p>")
    expect(open(cluster, "http://hello:8080/").body).toContain("<p>Version: 2.0.0<br>Hostname: hello</p>")
    expect(enter(cluster, "curl -s hello:8080")).toBe("Hello, world!\nVersion: 2.0.0\nHostname: hello\n")
  })
})

describe("the laptop's browser", () => {
  it("loads a page with its style sheet and images through a node port", () => {
    const page = open(withShop.fork(), "http://node-1:30080")
    expect(page).toMatchObject({ contentType: "text/html", isTunnelled: false, visit: { result: 200, origin: webPod } })
    expect(page.resources.map(({ result, contentType }) => `${result} ${contentType}`)).toEqual([
      "200 text/css",
      ...Array.from({ length: 6 }, () => "200 image/svg+xml"),
    ])
    expect(page.headers).not.toHaveProperty("orrery-origin")
  })

  it("names the Pod behind an Ingress, a port-forward and a cluster IP", () => {
    const cluster = withShop.fork()
    cluster.start("kubectl port-forward service/shop-web 8080:80")
    cluster.run(seconds(1))
    for (const url of ["http://node-1/", "http://localhost:8080/", "http://shop-web/"]) {
      const { visit, body, isTunnelled } = open(cluster, url)
      expect(visit.origin).toMatchObject(webPod)
      expect(body).toContain(`on ${visit.origin?.pod?.slice("default/".length)}`)
      expect(isTunnelled).toBe(url === "http://shop-web/")
    }
  })

  it("posts a form, follows its redirect, keeps its cookie, and goes back", () => {
    const cluster = withShop.fork()
    open(cluster, "http://node-1/")
    const cart = open(cluster, "http://node-1/cart", "product=moon")
    expect(cart.redirects).toEqual(["http://node-1/cart"])
    expect(cart.body).toContain("Moon lamp")
    expect(cluster.browse({ type: "browser/back" })).toMatchObject({
      canGoBack: false,
      canGoForward: true,
      page: { visit: { url: "http://node-1/" }, body: expect.stringContaining("Cart (1)") as string },
    })
    expect(cluster.browse({ type: "browser/clear" }).page?.body).toContain("Cart (0)")
  })

  it("uses the hosts file, and warns of a certificate until the user proceeds", () => {
    const cluster = withShop.fork()
    expect(open(cluster, "https://shop.example/").visit.result).toBe("unresolved")
    enter(cluster, 'echo "$(minikube ip) shop.example" | sudo tee -a /etc/hosts')
    expect(cluster.browse({ type: "browser/reload" }).page?.visit.result).toBe("self-signed")
    expect(cluster.browse({ type: "browser/proceed" }).page?.visit).toMatchObject({ result: 200, origin: webPod })
  })

  it.each([
    ["http://node-1:30081/", "refused"],
    ["http://localhost:8080/", "refused"],
    ["https://node-1:30080/", "not TLS"],
    ["https://control-plane:6443/", "control plane"],
    ["https://kubernetes.io/", "unresolved"],
  ])("fails to load %s: %s", (url, error) => {
    expect(open(withShop.fork(), url).visit.result).toBe(error)
  })

  it("shows a rollout Pod by Pod with auto-refresh, and records only its start and stop @medium", () => {
    const cluster = withShop.fork()
    open(cluster, "http://node-1:30080/")
    enter(cluster, "kubectl set image deploy/shop-web web=orrery.dev/shop/web:2.0")
    cluster.browse({ type: "browser/auto-refresh", on: true })
    cluster.run(seconds(40))
    const { visits } = cluster.browse({ type: "browser/auto-refresh", on: false })
    expect(new Set(visits.map(({ result }) => result))).toEqual(new Set([200]))
    expect([...new Set(visits.map(({ origin }) => origin?.image?.slice(-3)))]).toEqual(["1.0", "2.0"])
    expect(new Set(visits.slice(-15).map(({ origin }) => origin?.pod)).size).toBe(3)
    cluster.run(seconds(5))
    expect(cluster.browserTab.visits).toEqual(visits)
    expect(cluster.recording.inputs.filter(({ body }) => body.type.startsWith("browser/"))).toHaveLength(3)
  })

  it("times out when packets are dropped, and ends a redirect loop @medium", () => {
    const cluster = withShop.fork()
    const policy =
      "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {matchLabels: {app: shop-web}}}}"
    enter(cluster, "kubectl apply -f -", `---\n${policy}`)
    enter(
      cluster,
      `kubectl run loop --image=nginx --port=80 --expose -- sh -c 'echo "server { return 302 /again; }" > /etc/nginx/conf.d/default.conf; exec nginx -g "daemon off;"'`,
    )
    expect(open(cluster, "http://shop-web/").visit.result).toBe("timeout")
    expect(open(cluster, "http://loop/").visit.result).toBe("redirect loop")
  })

  it("continues alike from a checkpoint that is taken while a page loads", () => {
    const cluster = withShop.fork()
    cluster.start("xdg-open node-1:30080")
    expect(cluster.runUntil(() => cluster.browserTab.loading !== undefined, seconds(1), millis(1))).toBe(true)
    const copy = cluster.fork()
    for (const each of [cluster, copy]) each.run(seconds(1))
    expect(copy.browserTab.page?.visit.result).toBe(200)
    expect(copy.browserTab).toEqual(cluster.browserTab)
  })

  it("opens a Service with minikube", () => {
    const cluster = withShop.fork()
    const url = enter(cluster, "minikube service shop-web --url").trim()
    expect(url).toBe(`http://${enter(cluster, "minikube ip").trim()}:30080`)
    expect(cluster.browserTab.page).toBeUndefined()
    expect(enter(cluster, "minikube service list")).toMatch(/default +shop-api +No node port/)
    enter(cluster, "minikube service shop-web")
    cluster.run(seconds(1))
    expect(cluster.browserTab.page?.visit).toMatchObject({ url: `${url}/`, result: 200 })
    expect(cluster.command("minikube service shop-api").problem).toContain("has no node port")
    expect(cluster.command("minikube service nope").problem).toContain('services "nope" not found')
  })
})
