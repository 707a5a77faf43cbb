import { get } from "node:http"
import { afterAll, beforeAll, expect, it } from "vitest"
import { WebSocket } from "ws"
import { closeCodes, socketPath } from "../../../worker/protocol/live.ts"
import type { WorkerResponse, Frame, WorkerRequest } from "../../../worker/protocol/protocol.ts"
import { Serving, until } from "../fixtures/serving.ts"
import { PageServer } from "./page-server.ts"

const problems: string[] = []
const server = new PageServer(
  (_, response) => response.end("the page"),
  (problem) => problems.push(problem),
)
let serving: Serving
let url: URL

beforeAll(async () => {
  await server.listen(0)
  url = new URL(server.url)
  serving = await Serving.start({ topology: { nodes: 1 }, speed: 20, page: server })
})
afterAll(async () => {
  await serving.stop()
  await server.close()
})

/** The page's end of the WebSocket. */
class Page {
  readonly answers: WorkerResponse[] = []
  readonly socket: WebSocket
  /** The close code, or why the handshake failed. */
  readonly closed: Promise<number | string>

  constructor(query = url.hash.slice(1), headers: Record<string, string> = { origin: url.origin }) {
    this.socket = new WebSocket(`ws://${url.host}${socketPath}?${query}`, { headers })
    this.socket.on("message", (data) => this.answers.push(JSON.parse(String(data)) as WorkerResponse))
    this.closed = new Promise((resolve) => {
      this.socket.on("close", resolve)
      this.socket.on("error", ({ message }) => resolve(message))
    })
  }

  static async open(): Promise<Page> {
    const page = new Page()
    await until("the first answer", () => page.answers.length > 0)
    return page
  }

  get frames(): readonly Frame[] {
    return this.answers.filter((response) => response.type === "frame")
  }

  send(request: WorkerRequest): void {
    this.socket.send(JSON.stringify(request))
  }

  /** Requests frames until a response contains the text. */
  async sees(text: string): Promise<void> {
    await until(text, () => {
      this.send({ type: "frame", watch: [] })
      return JSON.stringify(this.answers).includes(text)
    })
  }
}

const pods = "/api/v1/namespaces/default/pods"

it("serves the page only under its own host names @medium", async () => {
  const statusFor = (host: string): Promise<number | undefined> =>
    new Promise((resolve) => get(url, { headers: { host } }, (response) => resolve(response.resume().statusCode)))
  expect(url.hostname).toBe("127.0.0.1")
  expect(await statusFor(url.host)).toBe(200)
  expect(await statusFor(`localhost:${url.port}`)).toBe(200)
  expect(await statusFor(`example.test:${url.port}`)).toBe(403)
})

it("rejects a WebSocket from another origin or for another host, even with the token @medium", async () => {
  const other = `example.test:${url.port}`
  for (const headers of [
    {},
    { origin: "null" },
    { origin: "http://127.0.0.1" },
    { origin: `http://${other}` },
    { origin: `http://${other}`, host: other },
  ])
    expect(await new Page(undefined, headers).closed).toContain("403")
})

it("sends nothing without the token, and keeps the page that has it @medium", async () => {
  const page = await Page.open()
  expect(url.hash).toMatch(/^#token=[\da-f]{64}$/)
  for (const query of ["", "token=admin-token"]) {
    const stranger = new Page(query)
    expect(await stranger.closed).toBe(closeCodes.unauthorized)
    expect(stranger.answers).toEqual([])
  }
  await page.sees("node-1")
})

it("shows and explains what an API client did, also to a page that takes over later @medium", async () => {
  const first = await Page.open()
  const body = { metadata: { name: "web" }, spec: { containers: [{ name: "web", image: "nginx" }] } }
  await serving.request(`${pods}?fieldManager=test`, { method: "POST", body, headers: { "user-agent": "Helm/4.0" } })
  await first.sees('"pod/scheduled","about":{"name":"web"')
  const second = await Page.open()
  expect(await first.closed).toBe(closeCodes.replaced)
  await second.sees('"key":"pods/default/web"')
  expect(second.frames[0]?.hosts.map(({ name }) => name)).toContain("node-1")
  const request = { say: "http/request", about: { client: "Helm", method: "POST", path: pods } }
  await second.sees(JSON.stringify(request.say))
  second.send({ type: "why", id: 1, question: { type: "object", key: "pods/default/web" } })
  await second.sees('"explained"')
  const explanation = second.answers.find((response) => response.type === "explained")?.explanation
  expect(explanation?.chains[0]?.sentences.at(-1)).toMatchObject(request)
})

it("logs a client's writes, also in a namespace named events, but not those to Events and Leases @medium", async () => {
  const page = await Page.open()
  const create = (path: string, name: string) => serving.request(path, { method: "POST", body: { metadata: { name } } })
  const namespace = "/api/v1/namespaces/events"
  const routine = [`${namespace}/events`, "/apis/coordination.k8s.io/v1/namespaces/events/leases"]
  await create("/api/v1/namespaces", "events")
  for (const path of [...routine, `${namespace}/configmaps`]) await create(path, "test")
  await page.sees(`"path":"${namespace}/configmaps"`)
  for (const path of routine) expect(JSON.stringify(page.answers)).not.toContain(`"path":"${path}"`)
})

it("runs the page's commands and actions in the cluster that API clients see @medium", async () => {
  const page = await Page.open()
  page.send({ type: "run", run: "a", line: "kubectl create namespace shop", follow: true })
  await page.sees("namespace/shop created")
  expect((await serving.request("/api/v1/namespaces/shop")).status).toBe(200)
  page.send({ type: "act", action: { type: "topology/add-node", zone: "zone-a" } })
  await page.sees('"nodes/node-2"')
  // The page can hear of the Node before it is stored.
  await expect.poll(async () => (await serving.request("/api/v1/nodes/node-2")).status).toBe(200)
})

it("interrupts a running command and a background job when their page leaves @medium", async () => {
  const page = await Page.open()
  const late = "until kubectl get namespace go; do sleep 1; done; kubectl create namespace late"
  page.send({ type: "run", run: "b", line: `(${late}) & echo started; ${late}`, shell: "1", follow: false })
  await page.sees("started\\n")
  await Page.open()
  await serving.request("/api/v1/namespaces", { method: "POST", body: { metadata: { name: "go" } } })
  const { now } = serving.cluster
  await until("several rounds of the loop", () => serving.cluster.now > now + 10e6)
  expect((await serving.request("/api/v1/namespaces/late")).status).toBe(404)
})

it("refuses to pause, or to crash the laptop @medium", async () => {
  const page = await Page.open()
  page.send({ type: "pace", playing: false, speed: 1 })
  page.send({ type: "act", action: { type: "host/crash", host: "laptop" } })
  await page.sees("live/off")
  await page.sees("live/laptop")
  expect((await serving.request("/readyz")).status).toBe(200)
})

it.each([
  ["{", "JSON"],
  ["null", "expected an object"],
  ['{"type":"run","run":"c","line":7,"follow":false}', "run.line: must be a string"],
  ['{"type":"act","action":{"type":"host/melt","host":"node-1"}}', "unknown type host/melt"],
  ['{"type":"frame"}', "TypeError"],
])("disconnects a page that sends %s, and keeps the cluster @medium", async (message, problem) => {
  const page = await Page.open()
  page.socket.send(message)
  expect(await page.closed).toBe(closeCodes.failed)
  expect(problems.at(-1)).toContain(problem)
  expect((await serving.request("/readyz")).status).toBe(200)
})
