import { goQuote } from "../../../core/api/go-text.ts"
import { print } from "../../../machine/command-kit/effects.ts"
import type { Command } from "../command.ts"
import { usageError, commandError } from "../../../machine/command-kit/errors.ts"

const shells = ["bash", "fish", "powershell", "zsh"]

/** Tab completion is built into the terminal, so sourcing the output of this command has no effect. */
export const completion: Command = {
  name: "completion",
  flags: [],
  local: true,
  *run({ args: [shell, ...more] }) {
    if (shell === undefined) throw usageError("completion", "Shell not specified.")
    if (more.length > 0) throw usageError("completion", "Too many arguments. Expected only the shell type.")
    if (!shells.includes(shell)) throw usageError("completion", `Unsupported shell type ${goQuote(shell)}.`)
    if (shell !== "bash")
      throw commandError(`kubectl completion ${shell} is not simulated: the terminal's shell is bash`)
    yield* print("# The completion script is not simulated: Tab completion is built into the terminal.\n")
  },
}
