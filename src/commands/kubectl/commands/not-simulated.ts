import { printError } from "../../../machine/command-kit/effects.ts"
import type { Command } from "../command.ts"
import { commandError, type CommandError } from "../../../machine/command-kit/errors.ts"

// Commands of the real kubectl that have no implementation here. `alpha` answers as a real kubectl without alpha commands does.
// The others report that they are not simulated.

const notSimulatedError = (what: string, instead: string): CommandError =>
  commandError(`kubectl ${what} is not simulated: ${instead}`)

/** A command that only reports that it is not simulated. */
const notSimulatedCommand = (name: string, instead: string): Command => ({
  name,
  flags: [],
  local: true,
  // eslint-disable-next-line require-yield -- it is not here
  *run() {
    throw notSimulatedError(name, instead)
  },
})

const alpha: Command = {
  name: "alpha",
  flags: [],
  local: true,
  *run() {
    yield* printError("No alpha commands are available in this version of kubectl\n")
  },
}

export const notSimulatedCommands: readonly Command[] = [
  notSimulatedCommand("kuberc", "use shell aliases instead of a preferences file"),
  alpha,
]
