import { compile } from "./compile.ts"
import { unwound } from "./frames.ts"
import type { ShellState } from "./state.ts"

/** Signal names by number, as in `kill -l`. 0 is the shell's own exit. */
const signals: Readonly<Record<string, string>> = {
  0: "EXIT",
  1: "HUP",
  2: "INT",
  3: "QUIT",
  9: "KILL",
  10: "USR1",
  12: "USR2",
  15: "TERM",
}

/** Normalizes a signal's number or name. For example, "15", "SIGTERM" and "term" all give "TERM". */
export const signalName = (word: string): string => signals[word] ?? word.toUpperCase().replace(/^SIG/, "")

/** A signal's number. A process that it terminates exits with 128 plus this number. */
export const signalNumber = (name: string): number =>
  Number(Object.entries(signals).find(([, each]) => each === name)?.[0] ?? 0)

/** A step index past the end of any script. */
const end = Number.MAX_SAFE_INTEGER

/** Enters the trap for a signal, after which the shell resumes where it was. Undefined if there is no trap. */
function enterTrap(state: ShellState, signal: string): ShellState | undefined {
  const script = compile(state.traps[signal] ?? "", { dialect: state.dialect, pipes: "in turn", jobs: true })
  if (!state.traps[signal] || "error" in script) return undefined
  const { at, parameters, loops, saved, captures, code, frames } = state
  return {
    ...state,
    at: 0,
    frames: [...frames, { type: "call", body: script, before: { at, parameters, loops, saved, captures, code } }],
  }
}

/** Handles the first pending signal, between two commands. */
export function handlePendingSignal(state: ShellState): ShellState {
  const [signal, ...others] = state.signals
  if (signal === undefined) return state
  const next = { ...state, signals: others }
  return enterTrap(next, signal) ?? next
}

/** Enters the EXIT trap before the shell exits with `code`. Undefined if there is none. */
export function atExit(state: ShellState, code: number): ShellState | undefined {
  if (!state.traps["EXIT"]) return undefined
  const { EXIT: _, ...traps } = state.traps
  const left = enterTrap({ ...unwound(state), at: end, code }, "EXIT")
  return left && { ...left, traps }
}

/** The state of a shell after `exec`, with nothing left to run. */
export const replaced = (state: ShellState): ShellState => ({ ...unwound(state), at: end, traps: {} })
