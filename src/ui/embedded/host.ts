import type { SnapshotMessage } from "../../worker/protocol/embed-snapshot.ts"
import { onHostEvent } from "../platform/host-events.ts"
import { readCommand, type HostCommand } from "./commands.ts"
import { postToElement } from "./element.ts"

type IncomingMessage = Pick<MessageEvent<unknown>, "source" | "origin" | "data">

/** Parses a command from the host page. Undefined if the message has another sender or is not a known command. */
export const commandFrom = (
  { source, origin, data }: IncomingMessage,
  host: { readonly window: unknown; readonly origin: string },
): HostCommand | undefined => (source === host.window && origin === host.origin ? readCommand(data) : undefined)

/**
 * Exchanges events and commands with the parent window at `origin`, and with no other window. The host page can also
 * ask for a snapshot of the embed's state.
 */
export function connectToHost(
  origin: string,
  handleCommand: (command: HostCommand) => unknown,
  takeSnapshot: () => Promise<unknown>,
): void {
  onHostEvent((event) => postToElement(origin, event))
  addEventListener("message", (event) => {
    const reply = async (result: unknown): Promise<void> => event.ports[0]?.postMessage(await result)
    const command = commandFrom(event, { window: parent, origin })
    if (command) return void reply(handleCommand(command))
    if (event.source !== parent || event.origin !== origin) return
    const { type } = Object(event.data) as Partial<SnapshotMessage>
    void reply(type === "snapshot/take" ? takeSnapshot() : undefined)
  })
}
