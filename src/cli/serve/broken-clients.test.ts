import { connect as connectPlainly, type Socket } from "node:net"
import { once } from "node:events"
import { connect, type TLSSocket } from "node:tls"
import { afterEach, beforeEach, expect, it } from "vitest"
import { Serving, until } from "./fixtures/serving.ts"

// A misbehaving client must not affect other clients or leak resources.

let serving: Serving
const limits = { open: 40, headerBytes: 8_192, connections: 60, heldBytes: 4_000_000 }

beforeEach(async () => {
  serving = await Serving.start({ limits })
})
afterEach(() => serving.stop())

/** On a busy machine these can also end a well-behaved connection, so only the tests of timeouts use them. */
async function shortenTimeouts(): Promise<void> {
  await serving.stop()
  serving = await Serving.start({
    limits: { ...limits, headersMillis: 2_000, requestMillis: 2_500, handshakeMillis: 3_000 },
  })
}

const configMaps = "/api/v1/namespaces/default/configmaps"
const watch = `${configMaps}?watch=true`
const big = (
  name: string,
  characters: number,
): { readonly method: "POST"; readonly body: { metadata: { name: string }; data: { text: string } } } => ({
  method: "POST",
  body: { metadata: { name }, data: { text: "x".repeat(characters) } },
})

/** Opens a raw TLS connection, so that the test controls every byte. */
async function dial(): Promise<TLSSocket> {
  const socket = connect({ port: serving.port, host: "127.0.0.1", rejectUnauthorized: false })
  socket.on("error", () => {})
  await once(socket, "secureConnect")
  return socket
}

/** Reads a connection until it is closed. */
async function readUntilClosed(socket: Socket): Promise<string> {
  let received = ""
  socket.setEncoding("utf8").on("data", (chunk: string) => (received += chunk))
  await once(socket, "close")
  return received
}

const head = (method: string, path: string, ...more: readonly string[]): string =>
  [`${method} ${path} HTTP/1.1`, "Host: x", "Authorization: Bearer admin-token", ...more, "", ""].join("\r\n")

/**
 * The parts of the API server's and the gateway's state that these tests inspect. The gateway is the simulated process
 * that passes real clients' requests to the API server.
 */
interface InspectedState {
  readonly net: { readonly calls: Sized }
  readonly open: Sized
  readonly origins: Sized
  readonly flowOfStream: Sized
  readonly watchers: { readonly byId: Sized }
}
interface Sized {
  readonly size: number
}

function stateOf(host: string, name: string): InspectedState {
  const actors = serving.cluster.kernel.hosts.find(({ spec }) => spec.name === host)?.actors
  return actors?.find((actor) => actor?.name === name)?.state as InspectedState
}

/** Waits until no request, connection or buffer remains. */
async function nothingLeft(): Promise<void> {
  serving.agent.destroy()
  await until(
    "the end of all",
    () => serving.cluster.open === 0 && serving.served.connections() === 0 && serving.served.handler.heldBytes === 0,
  )
  const [gateway, server] = [stateOf("laptop", "gateway"), stateOf("control-plane", "kube-apiserver")]
  await until("the end of all in the world", () =>
    [gateway.open, gateway.net.calls, server.flowOfStream, server.origins].every(({ size }) => size === 0),
  )
}

/** The number of open watches on the API server. */
const watches = (): number => stateOf("control-plane", "kube-apiserver").watchers.byId.size

it("cleans up after clients that disconnect during a watch, a read or an upload @medium", async () => {
  const before = watches()
  const sockets: TLSSocket[] = []
  for (let i = 0; i < 8; i++) {
    const [watching, reading, sending] = [await dial(), await dial(), await dial()]
    watching.write(head("GET", watch))
    reading.write(head("GET", "/api/v1/configmaps"))
    sending.write(
      head("POST", configMaps, "Content-Type: application/json", "Content-Length: 500000") +
        '{"metadata":'.padEnd(100_000),
    )
    sockets.push(watching, reading, sending)
  }
  await until("the watches", () => watches() === before + 8)
  for (const socket of sockets) socket.destroy()
  await until("the end of the watches", () => watches() === before)
  expect((await serving.request("/readyz")).text).toBe("ok")
  await nothingLeft()
})

it("closes only the watch whose client does not read @medium", async () => {
  const slow = await dial()
  slow.write(head("GET", watch))
  const quick = await serving.open(watch)
  let read = 0
  quick.on("data", (chunk: Buffer) => (read += chunk.length))
  await until("both watches", () => serving.cluster.open === 2)
  slow.pause()
  for (let i = 0; i < 30; i++) {
    expect((await serving.request(configMaps, big(`big-${i}`, 900_000))).status).toBe(201)
    // On a busy machine the reading client needs time to keep up.
    await until("the quick one to have read it", () => read > (i + 1) * 900_000)
  }
  await until("the end of the slow one", () => serving.cluster.open === 1)
  slow.destroy()
  quick.destroy()
  await nothingLeft()
})

it("closes watches before their combined backlog grows too large @medium", async () => {
  const slow = await Promise.all([0, 0, 0, 0, 0, 0].map(dial))
  for (const socket of slow) socket.write(head("GET", watch))
  await until("the watches", () => serving.cluster.open === slow.length)
  for (const socket of slow) socket.pause()
  let most = 0
  for (let i = 0; serving.cluster.open > 0; i++) {
    expect((await serving.request(configMaps, big(`big-${i}`, 900_000))).status).toBe(201)
    most = Math.max(most, serving.served.handler.unreadBytes)
  }
  expect(serving.served.handler.unreadBytes).toBe(0)
  expect(most).toBeLessThan(limits.heldBytes + slow.length * 1_000_000)
  for (const socket of slow) socket.destroy()
  await nothingLeft()
})

it.each([
  ["with a Content-Length", { "content-length": String(4_000_000) }],
  ["in chunks", { "transfer-encoding": "chunked" }],
])("rejects an oversized body that is sent %s with a 413", async (_, headers) => {
  const { status, body, headers: received } = await serving.request(configMaps, { ...big("giant", 4_000_000), headers })
  expect([status, body["reason"], body["message"]]).toEqual([
    413,
    "RequestEntityTooLarge",
    "Request entity too large: limit is 3145728",
  ])
  expect(received.connection).toBe("close")
  await nothingLeft()
})

it("warns about fields whose names are not valid in a header, and keeps serving", async () => {
  const { status, headers } = await serving.request(configMaps, {
    method: "POST",
    body: { metadata: { name: "odd" }, "日\u007fé": 1 },
  })
  expect([status, Buffer.from(String(headers["warning"]), "latin1").toString("utf8")]).toEqual([
    201,
    String.raw`299 - "unknown field \"日 é\""`,
  ])
  expect((await serving.request("/readyz")).status).toBe(200)
  await nothingLeft()
})

it("returns 429 when too many requests are open, and keeps the open ones @medium", async () => {
  const opened = await Promise.all(Array.from({ length: limits.open }, () => serving.open(watch)))
  const { status, body, headers } = await serving.request("/readyz")
  expect([status, body["reason"], headers["retry-after"]]).toEqual([429, "TooManyRequests", "1"])
  opened.pop()?.destroy()
  await until("a place", () => serving.cluster.open < limits.open)
  expect((await serving.request("/readyz")).status).toBe(200)
  for (const each of opened) each.destroy()
  await nothingLeft()
})

it("returns 429 to the client whose body exceeds the shared memory limit", async () => {
  const sending =
    head("POST", configMaps, "Content-Type: application/json", "Content-Length: 2500000") + "{".padEnd(2_200_000)
  const [first, second] = [await dial(), await dial()]
  first.write(sending)
  await until("what is held", () => serving.served.handler.heldBytes > 2_000_000)
  second.write(sending)
  expect(await readUntilClosed(second)).toMatch(/^HTTP\/1\.1 429 [^]*"reason":"TooManyRequests"/)
  expect((await serving.request("/readyz")).status).toBe(200)
  first.destroy()
  await until("what is held no more", () => serving.served.handler.heldBytes === 0)
  await nothingLeft()
})

it("closes connections beyond the limit @medium", async () => {
  const sockets = await Promise.all(Array.from({ length: limits.connections }, dial))
  const one = connect({ port: serving.port, host: "127.0.0.1", rejectUnauthorized: false })
  expect(
    await new Promise((resolve) =>
      one
        .on("secureConnect", () => resolve("connected"))
        .on("close", () => resolve("closed"))
        .on("error", () => {}),
    ),
  ).toBe("closed")
  sockets[0]?.destroy()
  await until("a place", () => serving.served.connections() < limits.connections)
  expect((await serving.request("/readyz")).status).toBe(200)
  for (const socket of sockets) socket.destroy()
  await nothingLeft()
})

it("returns 408 for a body that never ends @slow", async () => {
  await shortenTimeouts()
  const socket = await dial()
  socket.write(head("POST", configMaps, "Content-Type: application/json", "Content-Length: 100") + '{"meta')
  expect(await readUntilClosed(socket)).toMatch(/^HTTP\/1\.1 408 /)
  await nothingLeft()
})

it("returns 408, 431 and 400 for unfinished, oversized and malformed headers @slow", async () => {
  await shortenTimeouts()
  const [late, long, garbage] = [await dial(), await dial(), await dial()]
  late.write("GET /readyz HTTP/1.1\r\nHost: x\r\n")
  long.write(head("GET", `/${"x".repeat(limits.headerBytes)}`))
  garbage.write("\0\x01\x02 what is this?\r\n\r\n")
  expect(await readUntilClosed(late)).toMatch(/^HTTP\/1\.1 408 /)
  expect(await readUntilClosed(long)).toMatch(/^HTTP\/1\.1 431 /)
  expect(await readUntilClosed(garbage)).toMatch(/^HTTP\/1\.1 400 /)
  await nothingLeft()
})

it("drops connections that never complete a TLS handshake @slow", async () => {
  await shortenTimeouts()
  const [silent, garbage, plain] = [0, 0, 0].map(() =>
    connectPlainly(serving.port, "127.0.0.1").on("error", () => {}),
  ) as [Socket, Socket, Socket]
  garbage.write("\0".repeat(10_000))
  plain.write("GET / HTTP/1.1\r\nHost: x\r\n\r\n")
  await Promise.all([silent, garbage, plain].map((socket) => once(socket.resume(), "close")))
  expect((await serving.request("/readyz")).text).toBe("ok")
  await nothingLeft()
})

it.each<[string, string, number, string]>([
  ["a body that is not JSON", '{"metadata":', 400, "BadRequest"],
  ["a body that is a JSON string", '"web"', 400, "BadRequest"],
  ["bytes", "\0\xff\xfe", 400, "BadRequest"],
  ["an empty body", "", 400, "BadRequest"],
])("returns a Status that rejects %s", async (_, text, code, reason) => {
  const { status, body } = await serving.request(configMaps, {
    method: "POST",
    body: Buffer.from(text, "latin1"),
    headers: { "content-type": "application/json" },
  })
  expect([status, body["reason"]]).toEqual([code, reason])
})

it.each([["HEAD"], ["OPTIONS"], ["TRACE"], ["PROPFIND"]])("rejects %s as a real server does", async (method) => {
  const { status, text } = await serving.request("/api/v1/namespaces", { method })
  expect(status).toBe(405)
  expect(text === "" || JSON.parse(text).reason).toBe(method === "HEAD" ? true : "MethodNotAllowed")
})

it.each([
  ["//api/v1"],
  ["/api/v1/../../etc/passwd"],
  ["/%"],
  ["/%00"],
  ["/api/v1/namespaces/%zz"],
  ["/apis/apps/v1/namespaces/a/b/c/d/e/f"],
  ["*"],
])("returns an error status for the path %s", async (path) => {
  expect([400, 404, 405, 500]).toContain((await serving.request(path)).status)
})

it("rejects unknown tokens, and lets anonymous clients read the version but no resources", async () => {
  expect((await serving.request("/api/v1/namespaces", { headers: { authorization: "Bearer guessed" } })).status).toBe(
    401,
  )
  expect((await serving.request("/api/v1/namespaces", { headers: { authorization: "" } })).status).toBe(403)
  expect((await serving.request("/version", { headers: { authorization: "" } })).status).toBe(200)
})

it("pretty-prints responses for curl", async () => {
  const { text } = await serving.request("/api/v1", { headers: { "user-agent": "curl/8.5.0" } })
  expect(text).toMatch(/^\{\n {2}"kind": "APIResourceList",\n/)
  expect(text).toMatch(/\n\}\n$/)
  expect((await serving.request("/api/v1?pretty=true")).text).toBe(text)
  expect((await serving.request("/version")).text).toMatch(/^\{\n {2}"major": "1",\n[^]*\n\}$/)
})
