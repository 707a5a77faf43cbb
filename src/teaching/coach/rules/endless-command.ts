import { advice, type CommandRule } from "../situation.ts"

/** A command that never ends by itself. */
export const endlessCommand: CommandRule = ({ calls, commands, line }) => {
  const watches = calls.some(
    ({ verb, flags }) =>
      verb === "port-forward" || verb === "proxy" || flags.has("watch") || (verb === "logs" && flags.has("follow")),
  )
  const follows = commands.some(
    ([program = "", ...rest]) => program === "watch" || (/^(tail|journalctl)$/.test(program) && rest.includes("-f")),
  )
  return (watches || follows) && !/(?<!&)&(?!&)|timeout/.test(line)
    ? advice(
        "This command keeps running. Stop it with Ctrl+C, or go on in another terminal.",
        { type: "interrupt" },
        { type: "new-terminal" },
      )
    : undefined
}
