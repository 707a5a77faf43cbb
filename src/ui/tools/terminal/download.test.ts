import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { expect, test } from "vitest"
import { download } from "./download.ts"

test("downloads a text, and says why it could not @medium", async () => {
  const pages: Readonly<Record<string, string>> = { "/pod.yaml": "kind: Pod # é\n", "/large": "x".repeat(10_000_001) }
  const server = createServer(({ url = "" }, response) => response.writeHead(url in pages ? 200 : 404).end(pages[url]))
  await once(server.listen(0, "127.0.0.1"), "listening")
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  server.prependListener("request", ({ url, socket }) => url === "/reset" && socket.destroy())
  try {
    expect(await download(`${origin}/pod.yaml`)).toEqual({ text: pages["/pod.yaml"] })
    expect(await download(`${origin}/absent`)).toEqual({ problem: "status", status: 404 })
    expect(await download(`${origin}/large`)).toEqual({ problem: "tooLarge" })
    expect(await download(`${origin}/reset`)).toEqual({ problem: "blocked" })
  } finally {
    server.close().closeAllConnections()
  }
})
