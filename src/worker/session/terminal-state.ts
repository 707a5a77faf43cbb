import type { Actor } from "../../core/sim/host.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { hostOf, slotOf, type ActorId } from "../../core/sim/types.ts"
import type { TerminalState } from "../../machine/terminal/types.ts"

/** Undefined if the terminal is not running, or if another worker simulates its machine. */
export function terminalActorOf(kernel: Kernel, terminal: ActorId): Actor | undefined {
  const actors = kernel.hosts[hostOf(terminal) - 1]?.actors
  const slot = slotOf(terminal)
  // A node's console is addressed as slot 0, the machine itself, which forwards input to its `node-shell` process.
  return slot === 0
    ? actors?.find((each) => each?.program === "node-shell" && each.condition !== "ended")
    : actors?.[slot]
}

export const terminalStateOf = (kernel: Kernel, terminal: ActorId): TerminalState | undefined =>
  terminalActorOf(kernel, terminal)?.state as TerminalState | undefined
