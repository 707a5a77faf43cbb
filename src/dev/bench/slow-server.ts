// Serves a built site as a static host does over a home connection: compressed, with all responses sharing one link.
import { existsSync, readFileSync } from "node:fs"
import { createServer, type ServerResponse } from "node:http"
import type { AddressInfo } from "node:net"
import { extname, join } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import { gzipSync } from "node:zlib"

/** 10 Mbit/s. */
const bytesPerMilli = 1_250
const latencyMillis = 40
const chunkBytes = 32_768
const types: Readonly<Record<string, string>> = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css" }

/** Passes the site's URL to `action`, and a function that returns the bytes sent so far. */
export async function withSlowServer<T>(
  folder: string,
  action: (url: string, bytesSent: () => number) => Promise<T>,
): Promise<T> {
  const bodies = new Map<string, Buffer>()
  let linkFreeAt = 0
  let bytesSent = 0
  async function send(file: string, response: ServerResponse): Promise<void> {
    if (!existsSync(file)) return void response.writeHead(404).end()
    const body = bodies.get(file) ?? gzipSync(readFileSync(file))
    bodies.set(file, body)
    await sleep(latencyMillis)
    response.writeHead(200, {
      "content-encoding": "gzip",
      "content-type": types[extname(file)] ?? "application/octet-stream",
      "cache-control": "max-age=600",
    })
    for (let at = 0; at < body.length && !response.destroyed; at += chunkBytes) {
      const chunk = body.subarray(at, at + chunkBytes)
      linkFreeAt = Math.max(linkFreeAt, performance.now()) + chunk.length / bytesPerMilli
      await sleep(Math.max(0, linkFreeAt - performance.now()))
      bytesSent += chunk.length
      response.write(chunk)
    }
    response.end()
  }
  const server = createServer(({ url = "/" }, response) => {
    const path = new URL(url, "http://localhost").pathname.replace(/\/$/, "/index.html")
    void send(join(folder, path), response)
  })
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve))
  try {
    return await action(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`, () => bytesSent)
  } finally {
    server.close().closeAllConnections()
  }
}
