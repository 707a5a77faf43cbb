// The protocols of exec and attach. Upstream: k8s.io/apimachinery/pkg/util/remotecommand.
import { StringDecoder } from "node:string_decoder"
import { internal } from "../../../core/api/status.ts"
import type { ExecDown, ExecUp } from "../../../machine/net/exec.ts"
import { lineDiscipline } from "./line-discipline.ts"
import { SpdySession, type SpdyStream } from "./spdy.ts"
import type { Peer, Tunnel } from "./tunnel.ts"

export const webSocketProtocols: readonly string[] = [
  "v5.channel.k8s.io",
  "v4.channel.k8s.io",
  "v4.base64.channel.k8s.io",
  "channel.k8s.io",
  "base64.channel.k8s.io",
]
export const spdyProtocols: readonly string[] = ["v4.channel.k8s.io"]

/** In the order of their WebSocket channel numbers. */
const channels = ["stdin", "stdout", "stderr", "error"] as const
type Channel = (typeof channels)[number]
/** In version 5, a message on this channel closes the channel that it names. */
const closeChannel = 255

/** The streams that the client requested. */
export type StreamOptions = Readonly<Record<"stdin" | "stdout" | "stderr" | "tty", boolean>>

interface Output {
  write(channel: Channel, text: string): void
  close(): void
}

interface Input {
  readonly write: (bytes: Buffer) => void
  readonly end: () => void
}

export function commandOverWebSocket(tunnel: Tunnel, peer: Peer, options: StreamOptions, protocol: string): void {
  const isBase64 = protocol.includes("base64")
  const write = (channel: Channel, text: string): void => {
    const [number, bytes] = [channels.indexOf(channel), Buffer.from(text)]
    peer.send(isBase64 ? `${number}${bytes.toString("base64")}` : Buffer.concat([Buffer.of(number), bytes]))
  }
  // An empty message tells the client that the connection is established.
  write(options.stdout ? "stdout" : options.stderr ? "stderr" : "error", "")
  const input = connect(tunnel, options, /^v[45]/.test(protocol), { write, close: () => peer.close() })
  peer.onData = (message) => {
    const channel = isBase64 ? Number(message.toString("latin1", 0, 1)) : message[0]
    const data = isBase64 ? Buffer.from(message.toString("latin1", 1), "base64") : message.subarray(1)
    if (channel === 0) input.write(data)
    else if (channel === closeChannel && data[0] === 0) input.end()
  }
}

export function commandOverSpdy(tunnel: Tunnel, peer: Peer, options: StreamOptions): void {
  const { stdin, stdout, stderr, tty } = options
  const expected = 1 + [stdin, stdout, stderr && !tty, tty].filter(Boolean).length
  const streams = new Map<string, SpdyStream>()
  // The command may finish before the client has opened its streams.
  const pending: (() => void)[] = []
  const whenOpen = (action: () => void): void => (streams.size < expected ? void pending.push(action) : action())
  const input = connect(tunnel, options, true, {
    write: (channel, text) => whenOpen(() => streams.get(channel)?.write(text)),
    close: () =>
      whenOpen(() => {
        for (const stream of streams.values()) stream.end()
        peer.close()
      }),
  })
  const session = new SpdySession(
    (bytes) => peer.send(bytes),
    (stream) => {
      const type = stream.headers["streamtype"] ?? ""
      streams.set(type, stream)
      if (type === "stdin") Object.assign(stream, { onData: input.write, onEnd: input.end })
      if (streams.size === expected) for (const action of pending.splice(0)) action()
    },
  )
  peer.onData = (bytes) => session.receive(bytes)
}

/** Connects a client to a command in the cluster. With `withStatus`, the protocol reports the result as a Status. */
function connect(tunnel: Tunnel, options: StreamOptions, withStatus: boolean, output: Output): Input {
  tunnel.onEnd = () => output.close()
  tunnel.onItem = (json) => {
    const item = json as ExecDown
    if (item.type === "out") {
      const channel = item.stderr && !options.tty ? "stderr" : "stdout"
      if (options[channel]) output.write(channel, options.tty ? item.text.replaceAll("\n", "\r\n") : item.text)
      return
    }
    const status = statusOf(item)
    if (withStatus) output.write("error", JSON.stringify(status))
    else if (status.message) output.write("error", status.message)
  }
  const deliver = (text: string): void => tunnel.upload({ type: "stdin", text } satisfies ExecUp)
  const end = (): void => tunnel.upload({ type: "eof" } satisfies ExecUp)
  const type = options.tty ? lineDiscipline({ echo: (text) => output.write("stdout", text), deliver, end }) : deliver
  const decoder = new StringDecoder("utf8")
  return { write: (bytes) => type(decoder.write(bytes)), end }
}

function statusOf(result: Exclude<ExecDown, { type: "out" }>): { readonly message?: string | undefined } {
  if (result.type === "failed") return internal(result.message.replace(/^Internal error occurred: /, ""))
  const outcome =
    result.code === 0
      ? { status: "Success" }
      : {
          status: "Failure",
          message: `command terminated with non-zero exit code: exit code ${result.code}`,
          reason: "NonZeroExitCode",
          details: { causes: [{ reason: "ExitCode", message: String(result.code) }] },
        }
  const status = { metadata: {}, message: undefined, ...outcome }
  return status
}
