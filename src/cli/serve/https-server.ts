import { createServer, type Server } from "node:https"
import type { AddressInfo, Socket } from "node:net"
import type { Certificates } from "./certificates.ts"
import type { RequestHandler } from "./request-handler.ts"
import type { Limits } from "./limits.ts"

/** A listening server. */
export interface Listening {
  readonly port: number
  /** How many clients are connected. */
  readonly connections: () => number
  /** Closes all connections, including watches, and releases the port. */
  close(): Promise<void>
}

/** Interval between checks for timed-out connections. */
const checkMillis = 1_000

/** Serves HTTPS on the loopback address only. Rejects if the port is in use. */
export async function listen(
  handler: RequestHandler,
  { key, certificate }: Certificates,
  port: number,
  limits: Limits,
): Promise<Listening> {
  const options = {
    key,
    cert: certificate,
    maxHeaderSize: limits.headerBytes,
    handshakeTimeout: limits.handshakeMillis,
    headersTimeout: limits.headersMillis,
    requestTimeout: limits.requestMillis,
    keepAliveTimeout: limits.idleMillis,
    connectionsCheckingInterval: Math.min(checkMillis, limits.headersMillis),
    // Detects clients whose machine has vanished.
    keepAlive: true,
  }
  const server = createServer(options, (request, response) => {
    // A failure with one client must not affect the others.
    handler.serve(request, response).catch(() => response.destroy())
  })
  server.on("upgrade", (request, socket, head) => handler.upgrade({ request, socket, head }))
  server.maxConnections = limits.connections
  const sockets = socketsOf(server)
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject)
    server.listen(port, "127.0.0.1", resolve)
  })
  const close = async (): Promise<void> => {
    const closed = new Promise((resolve) => server.close(resolve))
    await handler.close()
    for (const socket of sockets) socket.destroy()
    await closed
  }
  return { port: (server.address() as AddressInfo).port, connections: () => sockets.size, close }
}

/** Tracks the open sockets, including those still in their handshake. An error destroys only its own socket. */
function socketsOf(server: Server): ReadonlySet<Socket> {
  const sockets = new Set<Socket>()
  server.on("connection", (socket: Socket) => {
    sockets.add(socket)
    socket.on("error", () => socket.destroy())
    socket.on("close", () => sockets.delete(socket))
  })
  return sockets
}
