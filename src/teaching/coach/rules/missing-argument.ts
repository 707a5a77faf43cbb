import { advice, type CommandRule } from "../situation.ts"

/** A flag lacks its value, or a command has too few or too many arguments. */
export const missingArgument: CommandRule = ({ output }) => {
  const flag = /flag needs an argument: (?:'.' in )?(\S+)/.exec(output)?.[1]
  if (flag !== undefined) return advice(`\`${flag}\` needs a value after it.`)
  const usage = /requires [^]*?^Usage: +(.+)/m.exec(output)?.[1]
  return usage === undefined
    ? undefined
    : advice(`The arguments do not fit \`${usage}\`. Put your own values in place of the words in capitals.`)
}
