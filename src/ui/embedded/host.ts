import type { ClusterNews, ClusterOrder, Enveloped } from "../../protocol/embed.ts"
import type { FileRequest } from "../../protocol/embed-files.ts"
import type { SnapshotMessage } from "../../protocol/embed-snapshot.ts"
import { onHostEvent } from "../state/host-events.ts"
import { readCommand } from "./commands.ts"

/**
 * The origin of a sandboxed page. `postMessage` cannot use it as a target origin, so such a host page is identified
 * only by its window.
 */
const opaqueOrigin = "null"

type IncomingMessage = Pick<MessageEvent<unknown>, "source" | "origin" | "data">

/** Parses a command from the host page. Undefined if the message has another sender or is not a known command. */
export const commandFrom = (
  { source, origin, data }: IncomingMessage,
  host: { readonly window: unknown; readonly origin: string },
): ClusterOrder | undefined => (source === host.window && origin === host.origin ? readCommand(data) : undefined)

/**
 * Exchanges events and commands with the parent window at `origin`, and with no other window. The host page can also
 * ask for a snapshot of the embed's state.
 */
export function connectToHost(
  origin: string,
  handleCommand: (command: ClusterOrder) => void,
  takeSnapshot: (reply: MessagePort) => void,
): void {
  onHostEvent((events) =>
    parent.postMessage(
      { orrery: 1, ...events } satisfies Enveloped<ClusterNews>,
      origin === opaqueOrigin ? "*" : origin,
    ),
  )
  addEventListener("message", (event) => {
    const command = commandFrom(event, { window: parent, origin })
    if (command) handleCommand(command)
    const { type } = Object(event.data) as Partial<SnapshotMessage>
    const isFromHost = event.source === parent && event.origin === origin
    if (isFromHost && type === "snapshot/take" && event.ports[0]) takeSnapshot(event.ports[0])
  })
}

/** Sends a request to the custom element that contains this frame on the host page, and resolves to its reply. */
export function requestFromElement<Reply>(origin: string, request: FileRequest | SnapshotMessage): Promise<Reply> {
  const { port1, port2 } = new MessageChannel()
  parent.postMessage({ orrery: 1, ...request }, origin === opaqueOrigin ? "*" : origin, [port2])
  return new Promise((resolve) => {
    port1.addEventListener("message", ({ data }: MessageEvent<Reply>) => {
      port1.close()
      resolve(data)
    })
    port1.start()
  })
}
