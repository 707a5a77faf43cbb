import { setImmediate } from "node:timers/promises"
import { expect, test, vi } from "vitest"
import type { Forward } from "../../../machine/net/port-forward.ts"
import { forwardOverChannels } from "./port-forward.ts"
import type { Peer, Tunnel } from "./tunnel.ts"

test.each([[[80]], [[80, 81]], [[80, 81, 82]]])(
  "a WebSocket for the ports %j closes when the last of their connections has ended",
  async (ports) => {
    const [close, send] = [vi.fn(), vi.fn()]
    const peer: Peer = { send, close }
    let uploaded = Promise.withResolvers<Forward>()
    const tunnel: Tunnel = { upload: (item) => uploaded.resolve(item as Forward) }
    forwardOverChannels(tunnel, peer, ports, "v4.channel.k8s.io")
    for (const [n, port] of ports.entries()) {
      expect(close).not.toHaveBeenCalled()
      uploaded = Promise.withResolvers()
      peer.onData?.(Buffer.concat([Buffer.of(2 * n), Buffer.from("GET / HTTP/1.1\r\nHost: web\r\n\r\n")]))
      const request = await uploaded.promise
      expect(request.port).toBe(port)
      tunnel.onItem?.({ type: "forward failed", id: request.id, message: "refused" })
      expect(send).toHaveBeenLastCalledWith(Buffer.concat([Buffer.of(2 * n + 1), Buffer.from("refused")]))
      await setImmediate()
    }
    expect(close).toHaveBeenCalledOnce()
  },
)
