// The part of the package `ws` that the servers and their tests use.
declare module "ws" {
  import type { IncomingMessage } from "node:http"
  import type { Duplex } from "node:stream"

  export class WebSocket {
    constructor(url: string, options: { headers: Readonly<Record<string, string>> })
    constructor(url: string, protocols: readonly string[], options: { origin: string })
    readonly OPEN: number
    readonly readyState: number
    readonly protocol: string
    readonly bufferedAmount: number
    send(data: Buffer | string): void
    close(code?: number): void
    ping(): void
    terminate(): void
    on(event: "message", listener: (data: Buffer) => void): void
    on(event: "close", listener: (code: number) => void): void
    on(event: "error", listener: (error: Error) => void): void
  }

  export class WebSocketServer {
    constructor(options: { noServer: true; maxPayload: number; handleProtocols: () => string | false })
    readonly clients: ReadonlySet<WebSocket>
    handleUpgrade(request: IncomingMessage, socket: Duplex, head: Buffer, done: (socket: WebSocket) => void): void
  }
}
