import { hasNodeShell } from "./api-clients/node-session.ts"
import { mainPidOf } from "./pid-namespace.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import type { Context } from "../../../core/sim/types.ts"
import { attachedKey } from "../files/disk-layout.ts"
import { attachedTo, type InputRequest, type ProcessRequest, type ProcessConfig } from "./contract.ts"
import { appendInput, closeInput, tooMuchInput } from "../../processes/input.ts"
import { innermostInteractive, interrupt } from "../../processes/interactive.ts"
import { exitProcess, writeProcessOutput } from "../../processes/lifecycle.ts"
import { deliverSignal, processWithPid } from "../../processes/signals.ts"
import { leaderOf } from "../../processes/table.ts"
import { hasTty, mainSession, type ContainerHost } from "./process-table.ts"

/** Ctrl-C as a terminal sends it. */
const interruptKey = "\x03"

type Client = Pick<ProcessRequest, "from" | "tag">

const isSame = (a: Client, b: Client): boolean => a.from === b.from && a.tag === b.tag

/** Attaches a client, which then receives the container's output. */
export function attach(context: Context, { container }: ProcessConfig, { from, tag }: Client): void {
  context.disk.write(attachedKey(container), deepFreeze([...attachedTo(context, container), { from, tag }]))
}

export const isAttached = (context: Context, { container }: ProcessConfig, request: Client): boolean =>
  attachedTo(context, container).some((each) => isSame(each, request))

/**
 * Handles input, end of input or a disconnect from an attached client. End of input or a disconnect closes the
 * container's stdin only if the container has `stdinOnce`. Otherwise stdin stays open for the next client.
 */
export function onAttachedInput(host: ContainerHost, request: Client & InputRequest): void {
  const { context, config, table } = host
  const { container, reads } = config
  const main = leaderOf(table, mainSession)
  if (reads && main !== undefined && request.type === "container/input") typeInput(host, main, request.text)
  if (reads?.once && main !== undefined && (request.type === "container/hangup" || request.over)) closeInput(host, main)
  if (request.type === "container/hangup")
    context.disk.write(
      attachedKey(container),
      deepFreeze(attachedTo(context, container).filter((each) => !isSame(each, request))),
    )
}

/**
 * Sends input to the leader of a session. On a terminal, Ctrl-C interrupts the foreground command and discards the input
 * before it. Without an interactive shell, the main process gets SIGINT instead, which it ignores unless it has a trap.
 */
export function typeInput(host: ContainerHost, leader: number, text: string): void {
  const { table } = host
  const handlesKeys = hasTty(host, leader) && !hasNodeShell(host, table.active.get(leader)?.session)
  const last = handlesKeys ? text.lastIndexOf(interruptKey) : -1
  const shell = innermostInteractive(table, leader)
  const isMain = table.active.get(leader)?.session === mainSession
  if (last >= 0 && shell === undefined && isMain)
    deliverSignal(host, processWithPid(table, mainPidOf(host.config)) ?? leader, "INT")
  else if (last >= 0) interrupt(host, shell ?? leader)
  if (appendInput(host, leader, text.slice(last + 1))) return
  writeProcessOutput(host, leader, { fd: 2, text: `sh: ${tooMuchInput}\n` })
  exitProcess(host, leader, 1)
}
