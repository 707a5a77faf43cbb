import { advice, type CommandRule } from "../situation.ts"

/** A manifest, or the name of its file, was entered as a command. */
export const yamlAsCommand: CommandRule = ({ line, hasFailed, host, machine }) => {
  if (!hasFailed) return undefined
  if (/^\s*(apiVersion|kind|metadata|spec):(\s|$)/.test(line))
    return advice("This is YAML, not a command. Paste it into the editor, and choose Apply.")
  const file = /^\s*(\S+\.ya?ml)\s*$/.exec(line)?.[1]
  return file !== undefined && machine.read(file) !== undefined
    ? advice("A manifest is not a program. `kubectl apply -f` sends it to the cluster.", {
        type: "insert",
        line: `kubectl apply -f ${file}`,
        host,
      })
    : undefined
}
