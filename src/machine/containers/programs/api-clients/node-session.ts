// A command that has left its container runs in the node's root shell, which it reaches over the loopback address.
import { deepFreeze } from "../../../../core/base/freeze.ts"
import { upload } from "../../../net/rpc.ts"
import { takeInput } from "../../../processes/input.ts"
import { printError } from "../../../terminal/effects.ts"
import type { ProgramArgs } from "../../../terminal/machine.ts"
import type { NetworkRun } from "../../../terminal/network/effects.ts"
import { ssh } from "../../../terminal/network/ssh.ts"
import type { ContainerHost } from "../process-table.ts"

export const nodeSessionName = "node-session"

/** Bounds the input of one event, because a device can be endless. */
const chunksMax = 200

/** The arguments are the command line, which is empty for a shell, and a note to print first. */
export function* nodeSession({
  argv: [command = "", note = ""],
  interactive,
}: ProgramArgs): NetworkRun<number | ProgramArgs> {
  yield* printError(note)
  return yield* ssh.run({
    argv: ["-q", "127.0.0.1", ...(command ? [command] : [])],
    ...(interactive && { interactive }),
  })
}

/** Passes the available input of a process to its session on the node, if it has one. */
export function forwardInput(host: ContainerHost, id: number): void {
  const { clients } = host.table
  const [flow, call] =
    [...(clients?.calls.entries() ?? [])].find(([, each]) => each.process === id && each.forwardsInput) ?? []
  if (!clients || flow === undefined || !call?.stream) return
  for (let count = 0; count < chunksMax; count++) {
    const text = takeInput(host, id)
    if (text === undefined) return
    upload(
      host.context,
      clients.net,
      call.stream.handle,
      deepFreeze([text === null ? { type: "eof" } : { type: "stdin", text }]),
    )
    if (text === null) return clients.calls.set(flow, deepFreeze({ ...call, forwardsInput: undefined }))
  }
}

/** Whether a session has a shell on the node in its foreground, which then gets Ctrl-C. */
export const hasNodeShell = ({ table }: ContainerHost, session: string | undefined): boolean =>
  table.clients?.calls
    .values()
    .some(({ process, forwardsInput }) => forwardsInput === "tty" && table.active.get(process)?.session === session) ??
  false
