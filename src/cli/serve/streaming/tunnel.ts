import type { Json } from "../../../core/base/json.ts"

/** An open stream to the simulated API server. */
export interface Tunnel {
  upload(item: object): void
  onItem?: (item: Json) => void
  onEnd?: () => void
}

/** A client's connection after the upgrade: a WebSocket, whose data are messages, or the bytes of a plain socket. */
export interface Peer {
  send(data: Buffer | string): void
  close(): void
  onData?: (data: Buffer) => void
}
