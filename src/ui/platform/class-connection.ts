// The page's side of the server of `orrery class`.
import { aliveMillis, classPaths, socketProtocol } from "../../worker/protocol/live-class.ts"

/** The address of the site, which is also that of its server. */
export const classAddress = (): URL => new URL(".", location.href)

const retryMillis = { first: 500, max: 4_000 } as const

interface Options<Received> {
  readonly address: URL
  readonly credential: string
  readonly browser: string
  readonly onMessage: (message: Received) => void
  /** Called each time that the connection is lost, or an attempt fails. */
  readonly onOffline: () => void
}

export interface ClassConnection<Sent> {
  /** A message is dropped while there is no connection. */
  send(message: Sent): void
  close(): void
}

/** A WebSocket that connects again until it is closed. */
export function connectToClass<Sent, Received>(options: Options<Received>): ClassConnection<Sent> {
  const url = new URL(classPaths.socket, options.address).href.replace(/^http/, "ws")
  let socket: WebSocket | undefined
  let timer: ReturnType<typeof setTimeout> | undefined
  let delay: number = retryMillis.first

  function after(millis: number, action: () => void): void {
    clearTimeout(timer)
    timer = setTimeout(action, millis)
  }
  function close(): void {
    clearTimeout(timer)
    if (socket) socket.onmessage = socket.onclose = null
    socket?.close()
    socket = undefined
  }
  function retry(): void {
    close()
    // A whole room must not return at the same moment.
    after(delay * (0.5 + Math.random()), connect)
    delay = Math.min(2 * delay, retryMillis.max)
    options.onOffline()
  }
  function connect(): void {
    const startedAt = performance.now()
    socket = new WebSocket(url, [socketProtocol, options.credential, options.browser])
    // A server that has left the network closes nothing.
    after(3 * aliveMillis, retry)
    socket.onclose = retry
    socket.onmessage = ({ data }: MessageEvent<string>) => {
      if (performance.now() - startedAt > retryMillis.max) delay = retryMillis.first
      after(3 * aliveMillis, retry)
      options.onMessage(JSON.parse(data) as Received)
    }
  }
  connect()
  return {
    send(message) {
      if (socket?.readyState === WebSocket.OPEN) socket.send(JSON.stringify(message))
    },
    close,
  }
}

/** The text of a student's hand-in file: the caller's own or, for the instructor, that of `student`. */
export async function downloadWork(credential: string, student?: string): Promise<string> {
  const path = student === undefined ? classPaths.work : `${classPaths.work}/${student}`
  const response = await fetch(new URL(path, classAddress()), { headers: { authorization: `Bearer ${credential}` } })
  if (!response.ok) throw new Error(`${response.status} ${response.statusText}`)
  return response.text()
}
