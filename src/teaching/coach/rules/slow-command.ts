import { advice, type CommandRule } from "../situation.ts"

const waitingVerbs: readonly string[] = ["wait", "rollout status", "drain", "delete"]

/** A command that waits for simulated time to pass. */
export const slowCommand: CommandRule = ({ calls, commands, line }) =>
  calls.some(({ verb }) => waitingVerbs.includes(verb)) ||
  commands.some(([program]) => program === "sleep") ||
  /^\s*helm .*--(wait|atomic)\b/.test(line)
    ? advice("This command waits for simulated time to pass.", { type: "speed-up" }, { type: "interrupt" })
    : undefined
