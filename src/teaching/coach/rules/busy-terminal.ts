import { commandsIn } from "../command-line.ts"
import { advice, type CommandRule } from "../situation.ts"

/** A command was entered while another one, which does not run commands, occupies the terminal. */
export const busyTerminal: CommandRule = ({ line, typed, commands, machine, host, output }) => {
  const [program = ""] = commandsIn(typed ?? "")[0] ?? []
  const takesInput = /\b(exec|ssh|debug|attach|sh|bash|node|read|tee)\b|\s-i\b|\s-it\b|\bcat\s*>|<</.test(line)
  if (typed === undefined || takesInput || output.endsWith("> ")) return undefined
  if (!machine.programs.includes(program) && program !== "k") return undefined
  const running = commands[0]?.slice(0, 2).join(" ") ?? line
  return advice(
    `\`${running}\` is still running, so this terminal has not started your next command. Ctrl+C stops it.`,
    { type: "insert", line: typed, host },
    { type: "new-terminal" },
  )
}
