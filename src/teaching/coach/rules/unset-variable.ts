import { commandsOf, offer } from "../lesson.ts"
import { advice, type CommandRule } from "../situation.ts"
import { nearest } from "../../../core/base/spelling.ts"

/** The line uses a variable that this shell does not have, as in a new terminal. */
export const unsetVariable: CommandRule = ({ line, machine: { variables }, lesson, hasFailed }) => {
  const code = line.replaceAll(/"[^"]*"|'[^']*'|<<[^]*/g, (text) => (text.startsWith('"') ? text : ""))
  const name = [...code.matchAll(/(?<!\\)\$\{?([A-Za-z_]\w*)(?![\w:-])/g)]
    .map((match) => match[1] ?? "")
    .find((each) => variables?.includes(each) === false && !new RegExp(`(?<![$\\w{])${each}\\b`).test(code))
  if (name === undefined || /^(RANDOM|SECONDS|PWD|OLDPWD|LINENO|UID|EUID|PPID|BASH\w*|PIPESTATUS)$/.test(name))
    return undefined
  const source = commandsOf(lesson).findLast(
    ({ text, isShown }) => isShown && new RegExp(`^(export )?${name}=`).test(text),
  )
  const meant = nearest(name, variables ?? [])
  if (!source && !meant && !hasFailed && !/\b(kubectl|curl|ssh)\b/.test(line)) return undefined
  const next = source ? " The lesson sets it in an earlier command." : meant ? ` Did you mean \`$${meant}\`?` : ""
  return advice(`\`$${name}\` is not set in this shell, so it became an empty text.${next}`, source && offer(source))
}
