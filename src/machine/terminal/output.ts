import { deepFreeze } from "../../core/base/freeze.ts"
import type { Micros } from "../../core/base/time.ts"
import { push } from "../net/rpc.ts"
import type { TerminalOutput } from "../shell/terminal.ts"
import type { Terminal } from "./machine.ts"
import type { SshDown } from "./network/ssh.ts"

/** The timer that resumes an ssh session after a line. */
export interface SessionLineEnded {
  readonly type: "ssh/line ended"
  readonly session: string
  readonly code: number
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    sshSession: SessionLineEnded
  }
}

const clearScreen = "\x1b[H\x1b[J"

/** Sends output to where its line was entered: to the page, or to an ssh client. */
export function emit({ state, context }: Terminal, output: TerminalOutput): void {
  const session = state.sessions.get(output.run)
  if (!session) return context.output(output)
  const send = (item: SshDown): void => push(context, state.net, session.handle, deepFreeze([item]))
  if (output.type === "terminal/out")
    send({ type: "out", text: output.text, ...(output.stream === "stderr" && !session.tty ? { stderr: true } : {}) })
  else if (output.type === "terminal/clear") send({ type: "out", text: clearScreen })
  else if (output.type === "terminal/edit")
    send({ type: "edit", name: output.name, text: output.text, editor: output.editor ?? {} })
  else if (output.type === "terminal/end") {
    const ended: SessionLineEnded = { type: "ssh/line ended", session: output.run, code: output.exit }
    context.timer(`ssh/${output.run}`, (context.now + 1) as Micros, ended)
  }
}
