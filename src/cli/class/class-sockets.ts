import type { IncomingMessage } from "node:http"
import type { Duplex } from "node:stream"
import { WebSocketServer, type WebSocket } from "ws"
import {
  aliveMillis,
  classPaths,
  socketProtocol,
  type ClassLinks,
  type Refusal,
  type ToBoard,
  type ToStudent,
} from "../../worker/protocol/live-class.ts"
import { isSameToken } from "../serve/token.ts"
import { pathOf } from "../site/server.ts"
import type { ClassContext } from "./class-routes.ts"
import type { Student, Tab } from "./roster.ts"
import { isOwnHost, isOwnOrigin } from "./origins.ts"
import { RateLimit } from "./rate-limit.ts"
import { readBoardMessage, readStudentMessage } from "./read-message.ts"

/** Changes within this time reach the board in one message. */
const batchMillis = 200
/** A board that has not read this much is disconnected. It gets the whole class when it returns. */
const backlogBytesMax = 64_000_000

/** Connects the students' pages and the instructor's boards to a roster. */
export class ClassSockets {
  readonly #context: ClassContext
  readonly #links: () => ClassLinks
  readonly #server: WebSocketServer
  /** For those who are only told why they are refused. It reads nothing from them. */
  readonly #refusing = new WebSocketServer({ noServer: true, maxPayload: 1, handleProtocols: () => socketProtocol })
  readonly #messages: RateLimit
  readonly #boards = new Set<WebSocket>()
  readonly #changed = new Set<string>()
  readonly #lastSeen = new WeakMap<WebSocket, number>()
  readonly #timers: readonly NodeJS.Timeout[]

  constructor(context: ClassContext, links: () => ClassLinks) {
    const { limits, roster } = context
    this.#context = context
    this.#links = links
    this.#server = new WebSocketServer({
      noServer: true,
      maxPayload: limits.messageBytes,
      handleProtocols: () => socketProtocol,
    })
    this.#messages = new RateLimit(limits.messagesPerMinute)
    roster.onChange = (id) => void this.#changed.add(id)
    this.#timers = [
      setInterval(() => this.#sendChanges(), batchMillis),
      setInterval(() => this.#checkConnections(), aliveMillis),
    ]
  }

  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const { folder, roster, names } = this.#context
    const { headers } = request
    const { origin = "" } = headers
    socket.on("error", () => socket.destroy())
    const reject = (status: string): void =>
      void socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n`, () => socket.destroy())
    const [protocol, credential = "", browser = ""] = (headers["sec-websocket-protocol"] ?? "").split(/, */)
    const student = roster.withCode(credential)
    const isOwn = isOwnOrigin(headers, names)
    const isMoving = student !== undefined && folder.settings.origins.includes(origin)
    if (!isOwnHost(headers, names) || !(isOwn || isMoving)) {
      this.#context.explainRefusal(headers)
      return reject("403 Forbidden")
    }
    if (pathOf(request) !== classPaths.socket) return reject("404 Not Found")
    if (protocol !== socketProtocol || !/^\w{1,100}$/.test(browser)) return reject("400 Bad Request")

    const accept = (server: WebSocketServer, use: (webSocket: WebSocket) => void): void =>
      server.handleUpgrade(request, socket, head, (webSocket) => {
        const noteAlive = (): void => void this.#lastSeen.set(webSocket, Date.now())
        noteAlive()
        // Also while a large message arrives slowly.
        socket.on("data", noteAlive)
        // `ws` has already closed it, with the code for a message that is too large or malformed.
        webSocket.on("error", () => {})
        use(webSocket)
      })
    // A browser hides the status of a failed handshake from the page, so refusals are messages.
    if (student && this.#messages.allows(student.member.id)) {
      folder.addOrigin(origin).catch(() => {})
      accept(this.#server, (webSocket) => this.#serveStudent(webSocket, student, browser))
    } else if (isSameToken(credential, folder.settings.token))
      accept(this.#server, (webSocket) => this.#serveBoard(webSocket))
    else accept(this.#refusing, (webSocket) => refuse(webSocket, student ? "tooFast" : "unknownCode"))
  }

  async close(): Promise<void> {
    this.#timers.forEach(clearInterval)
    const closed = this.#sockets().map((socket) => new Promise((resolve) => socket.on("close", resolve)))
    for (const socket of this.#sockets()) socket.terminate()
    await Promise.all(closed)
  }

  #sockets(): readonly WebSocket[] {
    return [...this.#server.clients, ...this.#refusing.clients]
  }

  #serveStudent(socket: WebSocket, student: Student, browser: string): void {
    const { roster } = this.#context
    const tab: Tab = { browser, send: (message) => send(socket, message), close: (reason) => refuse(socket, reason) }
    let isStoring = false
    const receive = async (text: string): Promise<void> => {
      if (!student.tabs.has(tab) || socket.readyState !== socket.OPEN) return
      if (!this.#messages.allows(student.member.id)) return tab.close("tooFast")
      const message = readStudentMessage(text)
      if (!message) return tab.close("invalid")
      if (message.type === "report") return roster.report(student, message.report, message.now)
      // A page waits for the answer before it sends more work.
      if (isStoring) return tab.close("tooFast")
      isStoring = true
      const reason = await roster.store(student, message)
      isStoring = false
      // Its next connection learns what the disk really has.
      if (reason === "notStored" || !message.work) return tab.close(reason ?? "invalid")
      if (reason) return tab.send({ type: "refused", reason })
      tab.send({ type: "stored", ...(message.isLast && student.file.lacksWork && { lacksWork: true }) })
    }
    socket.on("message", (data) => void receive(data.toString("utf8")).catch(() => tab.close("invalid")))
    socket.on("error", ({ code }: NodeJS.ErrnoException) => {
      if (code === "WS_ERR_UNSUPPORTED_MESSAGE_LENGTH") void roster.noteRefusal(student, "messageTooLarge")
    })
    socket.on("close", () => roster.disconnect(student, tab))
    void roster.connect(student, tab)
  }

  #serveBoard(socket: WebSocket): void {
    const { roster } = this.#context
    this.#boards.add(socket)
    socket.on("close", () => this.#boards.delete(socket))
    socket.on("message", (data) => {
      const message = readBoardMessage(data.toString("utf8"))
      const student = roster.withId(message?.student ?? "")
      if (student && message?.type === "remove") void roster.remove(student)
      else if (student) roster.lowerHand(student)
    })
    const students = roster.ids.flatMap((id) => roster.row(id) ?? [])
    send(socket, { type: "class", now: Date.now(), students, ...this.#links() })
  }

  #sendChanges(): void {
    const { roster } = this.#context
    const ids = [...this.#changed]
    this.#changed.clear()
    if (ids.length === 0) return
    const students = ids.flatMap((id) => roster.row(id) ?? [])
    const removed = ids.filter((id) => !roster.withId(id))
    for (const board of this.#boards)
      if (board.bufferedAmount > backlogBytesMax) board.terminate()
      else send(board, { type: "changed", students, removed })
  }

  #checkConnections(): void {
    for (const socket of this.#sockets()) {
      if (Date.now() - (this.#lastSeen.get(socket) ?? 0) > 3 * aliveMillis) socket.terminate()
      if (socket.readyState !== socket.OPEN) continue
      socket.ping()
      // A page cannot see pings.
      send(socket, { type: "alive" })
    }
  }
}

const send = (socket: WebSocket, message: ToStudent | ToBoard): void => socket.send(JSON.stringify(message))

function refuse(socket: WebSocket, reason: Refusal): void {
  send(socket, { type: "refused", reason })
  socket.close()
}
