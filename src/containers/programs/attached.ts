import { deepFreeze } from "../../base/freeze.ts"
import type { Context } from "../../sim/types.ts"
import { attachedKey } from "../files/disk-layout.ts"
import { attachedTo, type InputAsk, type ProcessAsk, type ProcessConfig } from "./contract.ts"
import { close } from "./run-input.ts"
import type { Runs } from "./run-state.ts"
import { type } from "./tty-input.ts"

type Who = Pick<ProcessAsk, "from" | "tag">

const isSame = (a: Who, b: Who): boolean => a.from === b.from && a.tag === b.tag

/** Attaches a client, which then receives the container's output. */
export function attach(context: Context, { container }: ProcessConfig, { from, tag }: Who): void {
  context.disk.write(attachedKey(container), deepFreeze([...attachedTo(context, container), { from, tag }]))
}

export const isAttached = (context: Context, { container }: ProcessConfig, ask: Who): boolean =>
  attachedTo(context, container).some((each) => isSame(each, ask))

/**
 * Handles input, end of input or a disconnect from an attached client. The container's stdin closes only if it has
 * `stdinOnce`. Otherwise it stays open for the next client.
 */
export function hearAttached(runs: Runs, context: Context, config: ProcessConfig, ask: Who & InputAsk): void {
  const { container, reads } = config
  const own = [...runs.active.clone().entries()].find(([, { parent, asker }]) => parent === 0 && !asker)?.[0]
  if (reads && own !== undefined && ask.type === "container/input") type(runs, context, config, own, ask.text)
  if (reads?.once && own !== undefined && (ask.type === "container/hangup" || ask.over)) close(runs, context, own)
  if (ask.type === "container/hangup")
    context.disk.write(
      attachedKey(container),
      deepFreeze(attachedTo(context, container).filter((each) => !isSame(each, ask))),
    )
}
