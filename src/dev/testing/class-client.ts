// A scripted student or instructor of `orrery class`, for tests and benchmarks.
import { WebSocket } from "ws"
import { classPaths, socketProtocol, type Joined, type Refused } from "../../worker/protocol/live-class.ts"

interface Message {
  readonly type: string
}

/** Posts a request to join, as the page at `origin` would. */
export async function postJoin(
  site: string,
  request: object,
  origin = new URL(site).origin,
): Promise<Joined | Refused> {
  const options = { method: "POST", body: JSON.stringify(request), headers: { origin } }
  return (await (await fetch(new URL(classPaths.join, site), options)).json()) as Joined | Refused
}

export class ClassClient<Received extends Message> {
  readonly #socket: WebSocket
  readonly #unread: Received[] = []
  #wake = (): void => {}
  #end: string | undefined
  /** Resolves to the close code, or to the error of a refused handshake. */
  readonly ended: Promise<string>

  /** `as` is a student who has joined, or the instructor's token. */
  constructor(site: string, as: Joined | string, origin = new URL(site).origin) {
    const { code: credential, browser } = typeof as === "string" ? { code: as, browser: "board" } : as
    const url = new URL(classPaths.socket, site).href.replace(/^http/, "ws")
    this.#socket = new WebSocket(url, [socketProtocol, credential, browser], { origin })
    this.#socket.on("message", (data) => {
      const message = JSON.parse(String(data)) as Received
      if (message.type !== "alive") this.#unread.push(message)
      this.#wake()
    })
    this.ended = new Promise<string>((resolve) => {
      this.#socket.on("error", ({ message }) => resolve(message))
      this.#socket.on("close", (code) => resolve(String(code)))
    }).then((end) => {
      this.#end = end
      this.#wake()
      return end
    })
  }

  send(message: object | string): void {
    this.#socket.send(typeof message === "string" ? message : JSON.stringify(message))
  }

  /** The next message. Rejects if the connection ends first. */
  async next(): Promise<Received> {
    for (;;) {
      const message = this.#unread.shift()
      if (message) return message
      if (this.#end !== undefined) throw new Error(`the connection ended: ${this.#end}`)
      await new Promise<void>((resolve) => (this.#wake = resolve))
    }
  }

  close(): void {
    this.#socket.terminate()
  }
}
