import type { Context } from "../../sim/types.ts"
import type { ProcessConfig } from "./contract.ts"
import { forget } from "./requests.ts"
import { give } from "./run-input.ts"
import { end, remove } from "./run-output.ts"
import { change, releaseClients, type Runs } from "./run-state.ts"
import { nextLine } from "./sessions.ts"
import { signalled } from "./signals.ts"

/** Ctrl-C as a terminal sends it. It interrupts the foreground command and discards earlier typed input. */
const interruptKey = "\x03"

/** Sends typed input to a run, handling Ctrl-C. */
export function type(runs: Runs, context: Context, config: ProcessConfig, number: number, text: string): void {
  const last = text.lastIndexOf(interruptKey)
  if (last >= 0) interrupt(runs, context, config, innermostShell(runs, number) ?? number)
  give(runs, context, number, text.slice(last + 1))
}

/** The most deeply nested interactive shell in the foreground of a run. */
function innermostShell(runs: Runs, number: number): number | undefined {
  const child = [...runs.active.entries()].find(([, { parent, readsOn }]) => parent === number && readsOn)?.[0]
  const inner = child === undefined ? undefined : innermostShell(runs, child)
  return inner ?? (runs.active.get(number)?.session ? number : undefined)
}

/**
 * An interactive shell kills its foreground command and prompts again. Any other run is terminated, unless it is the
 * container's PID 1.
 */
function interrupt(runs: Runs, context: Context, config: ProcessConfig, number: number): void {
  const run = runs.active.get(number)
  if (!run) return
  if (!run.session)
    return run.asker ? end(runs, context, config, number, 130) : signalled(runs, context, config, number, "INT")
  for (const [other, { parent, isJob }] of runs.active.clone().entries())
    if (parent === number && !isJob) remove(runs, context, other)
  if (runs.requests.delete(number)) forget(context, number)
  releaseClients(runs, number)
  context.cancel(`run/${number}`)
  change(runs, number, {
    script: [],
    shell: { ...run.shell, at: 0, frames: [], loops: {}, input: "", code: 130 },
    waits: undefined,
    filter: undefined,
    pipe: undefined,
    awaits: undefined,
    hungry: false,
  })
  nextLine(runs, context, config, number)
}
