import { advice, type CommandRule } from "../situation.ts"

const waitingVerbs: readonly string[] = ["wait", "rollout status", "drain"]

/** A command that waits for simulated time to pass. */
export const slowCommand: CommandRule = ({ calls, commands, line, output }) => {
  const say = (text: string): ReturnType<CommandRule> => advice(text, { type: "speed-up" }, { type: "interrupt" })
  if (calls.some(({ verb }) => verb === "delete") && !line.includes("--wait=false"))
    return say("`kubectl delete` waits until the object is gone. A finalizer can prevent that, as for a volume in use.")
  // Nothing here shows whether the budget will ever have room.
  if (output.includes("would violate the pod's disruption budget"))
    return advice("`kubectl drain` tries again until a PodDisruptionBudget allows the eviction.", { type: "interrupt" })
  const waits =
    calls.some(({ verb }) => waitingVerbs.includes(verb)) ||
    commands.some(([program]) => program === "sleep") ||
    /^\s*helm .*--(wait|atomic)\b/.test(line)
  return waits ? say("This command waits for simulated time to pass.") : undefined
}
