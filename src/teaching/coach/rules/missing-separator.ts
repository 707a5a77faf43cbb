import { escaped, withFlags } from "../command-line.ts"
import { advice, insert, type CommandRule } from "../situation.ts"

/** `kubectl exec` or `kubectl run` lacks the `--` before the container's command. */
export const missingSeparator: CommandRule = (situation) => {
  const { calls, output, line } = situation
  const call = calls.find(({ verb, words }) => /^(exec|run|debug)$/.test(verb) && !words.includes("--"))
  if (!call || !/not supported anymore|unknown (shorthand )?flag|at least one command/.test(output)) return undefined
  const sentence = "Put `--`, with a space on each side, between kubectl's arguments and the container's command."
  const [pod = "", program] = call.args
  if (program !== undefined && !/^(pods?|po)$/.test(pod)) {
    const beforeProgram = new RegExp(
      `(${escaped(pod)}\\s(?:.*?\\s)??)(?:- )?(?=${escaped(program === "-" ? (call.args[2] ?? "") : program)}(\\s|$))`,
    )
    return advice(sentence, insert(situation, line.replace(beforeProgram, "$1-- ")))
  }
  const joined = /unknown flag: --(sh|bash|ls|cat|env|curl|wget|nslookup|sleep)$/m.exec(output)?.[1]
  if (joined) return advice(sentence, insert(situation, line.replace(`--${joined}`, `-- ${joined}`)))
  return output.includes("at least one command")
    ? advice("`kubectl exec` needs a command to run, after `--`.", insert(situation, withFlags(line, "-it -- sh")))
    : undefined
}
