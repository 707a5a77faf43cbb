import { goQuote } from "../../../core/api/go-text.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { printError, type Run } from "../../../machine/command-kit/effects.ts"
import { dryRunFlag, selectorFlag, type Call, type Command } from "../command.ts"
import { allSubjects, patchSubject, strategic, type Subject } from "../visitor.ts"
import { messageForError, usageError } from "../../../machine/command-kit/errors.ts"
import { dryRunOf, report } from "../output.ts"

/** `kubectl cordon`: marks a node as unschedulable. */
export const cordon: Command = commandOf("cordon", true)

/** `kubectl uncordon`: marks a node as schedulable again. */
export const uncordon: Command = commandOf("uncordon", false)

function commandOf(name: string, unschedulable: boolean): Command {
  return {
    name,
    flags: [selectorFlag, dryRunFlag],
    *run(call) {
      yield* setUnschedulable(call, yield* nodesOf(call, `${name} NODE`), unschedulable)
    },
  }
}

/** The nodes that a command line names or selects. */
export function* nodesOf(call: Call, usage: string): Run<readonly Subject[]> {
  const selects = call.flags.text("selector") !== ""
  if (call.args.length === 0 && !call.flags.given("selector")) throw usageError(call.command, `USAGE: ${usage} [flags]`)
  if (call.args.length > 0 && selects)
    throw usageError(call.command, "error: cannot specify both a node name and a --selector option")
  return yield* allSubjects(
    call,
    selects ? ["nodes"] : call.args.map((arg) => (arg.includes("/") ? arg : `nodes/${arg}`)),
  )
}

/** Sets or clears `spec.unschedulable` on nodes. Prints the error for a node that fails and continues with the rest. */
export function* setUnschedulable(call: Call, nodes: readonly Subject[], unschedulable: boolean): Run<void> {
  const word = `${unschedulable ? "" : "un"}cordon`
  for (const node of nodes) {
    const { spec }: ApiObject & { spec?: { unschedulable?: boolean } } = node.object
    const isUnchanged = (spec?.unschedulable ?? false) === unschedulable
    if (!isUnchanged && dryRunOf(call) !== "client") {
      const response = yield* patchSubject(
        call,
        node,
        { spec: { unschedulable: unschedulable || null } },
        strategic,
        dryRunOf(call),
      )
      if (!response.ok) {
        const why =
          response.failure.type === "status"
            ? (response.failure.status.message ?? "")
            : messageForError(response.failure)
        yield* printError(`error: unable to ${word} node ${goQuote(node.name)}: ${why}\n`)
        continue
      }
    }
    yield* report(call, node.kind, node.object, `${isUnchanged ? "already " : ""}${word}ed`)
  }
}
