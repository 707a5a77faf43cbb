import { replaceWord } from "../command-line.ts"
import { advice, insert, listed, type CommandRule } from "../situation.ts"
import { nearest } from "../../../core/base/spelling.ts"

export const misspeltMachine: CommandRule = (situation) => {
  const { output, nodes, line } = situation
  const [program = "", ...words] = situation.commands[0] ?? []
  // Without cluster DNS, the lookup of a wrong name takes many seconds to fail.
  const target = program === "ssh" ? words[0] : program === "scp" ? words.find((word) => word.includes(":")) : undefined
  const pending = situation.phase !== "ended" && output === "" ? target?.replaceAll(/^.*@|:.*$/g, "") : undefined
  const misspelt = pending !== undefined && nearest(pending, nodes) ? pending : undefined
  const name = /^ssh: Could not resolve hostname (\S+):/m.exec(output)?.[1] ?? misspelt
  if (name === undefined || nodes.includes(name)) return undefined
  const meant = nearest(name, nodes)
  return meant
    ? advice(
        `No machine is named \`${name}\`. Did you mean \`${meant}\`?`,
        insert(situation, replaceWord(line, name, meant)),
      )
    : advice(`No machine is named \`${name}\`. The machines are ${listed(nodes)}.`)
}
