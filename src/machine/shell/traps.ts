import type { Script } from "./script.ts"
import { compile } from "./compile.ts"
import { unwindTo, unwound } from "./frames.ts"
import type { ShellState } from "./state.ts"

/** Signal names by number, as in `kill -l`. 0 is the shell's own exit. */
export const signalNames: readonly string[] = (
  "EXIT HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG " +
  "XCPU XFSZ VTALRM PROF WINCH IO PWR SYS"
).split(" ")

/** Normalizes a signal's number or name. For example, "15", "SIGTERM" and "term" all give "TERM". */
export const signalName = (word: string): string =>
  /^\d+$/.test(word) ? (signalNames[Number(word)] ?? word) : word.toUpperCase().replace(/^SIG/, "")

/** A signal's number, or -1. A process that it terminates exits with 128 plus this number. */
export const signalNumber = (name: string): number => signalNames.indexOf(name)

/** A step index past the end of any script. */
export const endOfScript = Number.MAX_SAFE_INTEGER

/** Enters the trap for a signal, after which the shell resumes where it was. Undefined if there is no trap. */
function enterTrap(state: ShellState, signal: string): ShellState | undefined {
  const action = state.traps[signal]
  if (!action) return undefined
  const compiled = compile(action, state.dialect)
  const script: Script =
    "error" in compiled ? [{ type: "syntax error", message: compiled.error.replace(/^\w+: /, "") }] : compiled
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

/** Enters the EXIT trap of the shell or the innermost subshell. Undefined if there is none. */
export function enterExitTrap(state: ShellState): ShellState | undefined {
  const { EXIT: _, ...traps } = state.traps
  const inside = enterTrap(state, "EXIT")
  return inside && { ...inside, traps }
}

/** Enters the EXIT trap before the shell exits with `code`. Undefined if there is none. */
export const atExit = (state: ShellState, code: number): ShellState | undefined =>
  state.traps["EXIT"] ? enterExitTrap({ ...unwound(state), at: endOfScript, code, interactive: undefined }) : undefined

/** The state of a shell after `exec`. Nothing is left to run in it or, if it is in a subshell, in that. */
export function replaced(state: ShellState): ShellState {
  const depth = state.frames.findLastIndex(({ type }) => type === "scope")
  const scope = state.frames[depth]
  const left = { ...unwindTo(state, depth + 1), traps: {} }
  return scope?.type === "scope" ? { ...left, at: scope.end } : { ...left, at: endOfScript, interactive: undefined }
}
