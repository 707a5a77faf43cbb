import { printError, print } from "../../machine/terminal/effects.ts"
import type { CallProgram, ProgramArgs } from "../../machine/terminal/machine.ts"
import type { NetworkRun } from "../../machine/terminal/network/effects.ts"
import { onNode, type NodeFacts } from "./operations.ts"

const commandNotFound = 127

/** A program that comes with a kubeadm installation. `absent` is the shell's error on a machine without one. */
export const nodeProgram = (
  name: string,
  run: (args: ProgramArgs, node: NodeFacts) => NetworkRun<number>,
  absent = "not simulated on this machine: it needs a node with a kubelet",
): CallProgram => ({
  *run(args) {
    const node = yield* onNode("facts")
    if (node.hasKubeadm) return yield* run(args, node)
    yield* printError(`bash: ${name}: ${absent}\n`)
    return commandNotFound
  },
})

/** Prints a question and reads one line of standard input; undefined at the end of the input. */
export function* prompt(question: string): NetworkRun<string | undefined> {
  yield* print(question)
  const text = (yield { type: "input" }) as string | null
  return text?.split("\n")[0]?.trim()
}
