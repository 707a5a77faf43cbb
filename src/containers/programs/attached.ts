import { deepFreeze } from "../../base/freeze.ts"
import type { Context } from "../../sim/types.ts"
import { attachedKey } from "../files/disk-layout.ts"
import { attachedTo, type InputRequest, type ProcessRequest, type ProcessConfig } from "./contract.ts"
import { closeInput } from "./run-input.ts"
import type { Runs } from "./run-state.ts"
import { typeInput } from "./tty-input.ts"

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
export function onAttachedInput(
  runs: Runs,
  context: Context,
  config: ProcessConfig,
  request: Client & InputRequest,
): void {
  const { container, reads } = config
  const own = [...runs.active.clone().entries()].find(([, { parent, caller }]) => parent === 0 && !caller)?.[0]
  if (reads && own !== undefined && request.type === "container/input")
    typeInput(runs, context, config, own, request.text)
  if (reads?.once && own !== undefined && (request.type === "container/hangup" || request.over))
    closeInput(runs, context, own)
  if (request.type === "container/hangup")
    context.disk.write(
      attachedKey(container),
      deepFreeze(attachedTo(context, container).filter((each) => !isSame(each, request))),
    )
}
