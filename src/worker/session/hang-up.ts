// Commands that the page has stopped following.
import type { Micros } from "../../core/base/time.ts"
import { hostOf, slotOf, type ActorId } from "../../core/sim/types.ts"
import { submit } from "./inputs.ts"
import type { RequestOf } from "./request-categories.ts"
import type { SessionState } from "./session-state.ts"
import { interrupted } from "./terminal-output.ts"
import { terminalStateOf } from "./terminal-state.ts"

/** A remote terminal, as with ssh, and a program that handles SIGINT can each take one before the line ends. */
const interruptsMax = 3

/** Frees a shell after a reload. It records ordinary presses of Ctrl-C, which any release can replay. */
export async function hangUp(state: SessionState, { run }: RequestOf<"hangup">): Promise<void> {
  const directory = await freeShell(state, run)
  state.env.respond({
    type: "output",
    outputs: [{ type: "terminal/end", run, exit: interrupted, ...(directory !== undefined && { directory }) }],
  })
}

/** Lets the page follow a command again that it left for another time. */
export function resume(state: SessionState, { run }: RequestOf<"resume">): void {
  const { history, outbox } = state
  const terminal = outbox.terminalOf(run)
  if (terminal !== undefined && !history.isInPast && mayBeRunning(state, terminal, run))
    outbox.expect(run, terminal, history.now)
  else state.env.respond({ type: "output", outputs: [{ type: "terminal/end", run, exit: 0 }] })
}

/** Returns the directory in which the command left its shell, if that is known. */
async function freeShell(state: SessionState, run: string): Promise<string | undefined> {
  const { history } = state
  const line = history.branch.inputs.findLast(({ body }) => body.type === "terminal/line" && body.run === run)
  // The page may have closed before it saved the command.
  if (line?.body.type !== "terminal/line") return undefined
  const terminal = line.to
  if (history.isInPast) {
    state.outbox.adopt(run, { terminal, after: line.at })
    return undefined
  }
  const request = { type: "interrupt", run } as const
  for (let count = 0; count < interruptsMax; count++) {
    if (slotOf(terminal) === 0) await forwardToConsole(state)
    if (!mayBeRunning(state, terminal, run) || state.whyNot(request)) break
    await submit(state, { to: terminal, body: { type: "terminal/interrupt", run } }, false, request)
  }
  return terminalStateOf(history.local.kernel, terminal)?.shells.get(line.body.shell ?? "")?.directory
}

/** A node takes a microsecond to pass an input on to its console. */
const forwardToConsole = (state: SessionState): Promise<void> => state.advanceTo((state.history.now + 1) as Micros)

/** Only the worker that simulates a machine knows. Interrupting a command that has ended has no effect. */
function mayBeRunning({ history }: SessionState, terminal: ActorId, run: string): boolean {
  const { kernel } = history.local
  return !kernel.owns(hostOf(terminal)) || terminalStateOf(kernel, terminal)?.runs.has(run) === true
}
