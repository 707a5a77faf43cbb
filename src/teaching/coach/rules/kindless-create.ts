import { commands } from "../../../commands/kubectl/commands/index.ts"
import { replaceWord } from "../command-line.ts"
import { advice, insert, listed, type CommandRule } from "../situation.ts"

/** `kubectl create NAME --flag` lacks the type. kubectl blames the flag, which only a subcommand has. */
export const kindlessCreate: CommandRule = (situation) => {
  const { output, calls, line, registry } = situation
  const call = calls.find(({ verb }) => verb === "create")
  const flag = [...(call?.flags.keys() ?? [])].find((name) => name.startsWith("--"))?.replaceAll(/^--|=.*/gs, "")
  const [first] = call?.args ?? []
  if (flag === undefined || !call || !/unknown (flag|command)/.test(output)) return undefined
  const type = registry.byName(first ?? "")
  if (type?.kind === "Pod")
    return advice(
      "`kubectl create` has no subcommand for a Pod. `kubectl run` creates one.",
      insert(situation, line.replace(/\bcreate\s+\w+/, "run")),
    )
  const typedSoFar = type ? `create ${type.singular}` : call.verb
  const subcommands = commands.filter(({ name }) => `${name} `.startsWith(`${typedSoFar} `))
  // A ResourceQuota's subcommand has its short name.
  if (type && subcommands.length === 0 && type.kind !== "ResourceQuota")
    return advice(`\`kubectl create\` has no subcommand for the kind ${type.kind}. Write a manifest, and apply it.`)
  const choices = subcommands
    .filter(({ name, flags }) => name !== typedSoFar && flags.some((each) => each.name === flag))
    .map(({ name }) => name.slice(typedSoFar.length + 1))
  if (choices.length === 0) return undefined
  const meant = choices.find((each) => each === "deployment" || choices.length === 1)
  const [name, ...others] = call.args.slice(type ? 1 : 0)
  return advice(
    `\`kubectl ${typedSoFar}\` needs a type before the name. \`--${flag}\` goes with ${listed(choices, "or")}.`,
    meant !== undefined &&
      name !== undefined &&
      others.length === 0 &&
      insert(situation, replaceWord(line, name, `${meant} ${name}`)),
  )
}
