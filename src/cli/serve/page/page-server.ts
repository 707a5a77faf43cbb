import { once } from "node:events"
import { createServer, type IncomingMessage, type RequestListener } from "node:http"
import type { AddressInfo } from "node:net"
import type { Duplex } from "node:stream"
import { WebSocketServer, type WebSocket } from "ws"
import { closeCodes, socketPath } from "../../../worker/protocol/live.ts"
import type { Topology } from "../../../world/cluster/topology.ts"
import type { LiveCluster } from "../live-cluster.ts"
import { isSameToken, randomToken } from "../token.ts"
import { ObservedCluster } from "./observed-cluster.ts"
import { PageSession } from "./page-session.ts"
import { readRequest } from "./read-request.ts"

/** More than the largest manifest that the page may send. */
const messageBytesMax = 8 * 1024 * 1024
/** How long a page may take to confirm that its connection is closed. */
const closeMillis = 500

/**
 * Serves the page on 127.0.0.1 and connects it to a cluster over a WebSocket. Every request must name this server in
 * its Host header, which defeats DNS rebinding. The WebSocket also needs the page's own origin and a random token.
 */
export class PageServer {
  readonly #token = randomToken()
  readonly #http = createServer()
  readonly #webSockets = new WebSocketServer({
    noServer: true,
    maxPayload: messageBytesMax,
    handleProtocols: () => false,
  })
  readonly #upgraded = new Set<Duplex>()
  readonly #report: (problem: string) => void
  #observed: ObservedCluster | undefined
  #page: { readonly socket: WebSocket; readonly session: PageSession } | undefined

  /** `report` receives the reason when a page is disconnected after an error. */
  constructor(serveFile: RequestListener, report: (problem: string) => void) {
    this.#report = report
    this.#http.on("request", (request, response) => {
      if (!this.#isOwnHost(request)) return void response.writeHead(403).end("403 Forbidden: unexpected Host header\n")
      serveFile(request, response.setHeader("x-frame-options", "DENY"))
    })
    this.#http.on("upgrade", (request, socket, head) => this.#upgrade(request, socket, head))
  }

  /** The page's address. The token is in the fragment, which browsers never send to other sites. */
  get url(): string {
    return `http://127.0.0.1:${this.#port}/#token=${this.#token}`
  }

  get #port(): number {
    return (this.#http.address() as AddressInfo).port
  }

  /** Port 0 picks a free one. */
  async listen(port: number): Promise<void> {
    await once(this.#http.listen(port, "127.0.0.1"), "listening")
  }

  /** Call this before the cluster boots, so that the event log starts at the beginning. */
  observe(cluster: LiveCluster, topology: Topology): void {
    this.#observed = new ObservedCluster(cluster, topology)
  }

  async close(): Promise<void> {
    this.#disconnect(closeCodes.stopped)
    const closed = once(this.#http.close(), "close")
    this.#http.closeAllConnections()
    const timer = setTimeout(() => this.#upgraded.forEach((socket) => socket.destroy()), closeMillis)
    await closed
    clearTimeout(timer)
  }

  #isOwnHost({ headers: { host } }: IncomingMessage): boolean {
    // The URL leaves out port 80, as browsers do.
    return ["127.0.0.1", "localhost"].some((name) => new URL(`http://${name}:${this.#port}`).host === host)
  }

  #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    this.#upgraded.add(socket)
    socket.on("error", () => socket.destroy()).on("close", () => this.#upgraded.delete(socket))
    const reject = (status: string): void =>
      void socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n`, () => socket.destroy())
    const { url = "", headers } = request
    const [path, query] = url.split("?")
    const observed = this.#observed
    if (!this.#isOwnHost(request) || headers.origin !== `http://${headers.host}`) return reject("403 Forbidden")
    if (path !== socketPath) return reject("404 Not Found")
    if (!observed) return reject("503 Service Unavailable")
    this.#webSockets.handleUpgrade(request, socket, head, (webSocket) => {
      webSocket.on("error", () => webSocket.terminate())
      // A browser hides the status of a failed handshake from the page, but it shows a close code.
      if (isSameToken(new URLSearchParams(query).get("token") ?? "", this.#token)) this.#connect(webSocket, observed)
      else webSocket.close(closeCodes.unauthorized)
    })
  }

  /** The newest page takes over, so a reload never waits for the old connection to time out. */
  #connect(socket: WebSocket, observed: ObservedCluster): void {
    this.#disconnect(closeCodes.replaced)
    const session = new PageSession(observed, (response) => socket.send(JSON.stringify(response)))
    const isCurrent = (): boolean => this.#page?.socket === socket
    const receive = async (text: string): Promise<void> => {
      try {
        if (isCurrent()) await session.order(readRequest(text))
      } catch (error) {
        this.#report(`disconnected the page after an error: ${String(error)}`)
        if (isCurrent()) this.#disconnect(closeCodes.failed)
      }
    }
    this.#page = { socket, session }
    socket.on("message", (data) => void receive(data.toString("utf8")))
    socket.on("close", () => isCurrent() && this.#disconnect())
  }

  #disconnect(code?: number): void {
    this.#page?.session.close()
    this.#page?.socket.close(code)
    this.#page = undefined
  }
}
