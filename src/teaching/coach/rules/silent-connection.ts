import { advice, listed, type CommandRule } from "../situation.ts"

/** ssh, scp and curl print nothing until their connection times out. */
export const silentConnection: CommandRule = ({ commands, output, nodes, phase, typed }) => {
  const [program = "", ...rest] = commands[0] ?? []
  const operands = rest.filter((word) => !word.startsWith("-"))
  const connects = program === "scp" || program === "curl" || (program === "ssh" && operands.length === 1)
  if (!connects || output !== "" || commands.length > 1) return undefined
  if (phase === "running" && typed === undefined) return undefined
  const namesNode = program === "curl" || operands.some((word) => nodes.includes(word.replaceAll(/^.*@|:.*$/g, "")))
  const machines = namesNode ? "" : ` The machines are ${listed(nodes)}.`
  return advice(
    `\`${program}\` has had no answer yet, and waits for one until it times out.${machines}`,
    { type: "interrupt" },
    { type: "speed-up" },
  )
}
