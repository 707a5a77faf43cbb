// The lines of a container's command and arguments, and of the shell scripts among them.
import { commandBlock, lineLengthMax, type Line, type Origin } from "./contract.ts"
import type { GivenText } from "./given-texts.ts"

/** The clients with which scripts wait for a server, rewritten as addresses. */
const clients: readonly (readonly [RegExp, string])[] = [
  [/\b(?:nc|ncat|netcat|telnet)(?: +-\w+(?: +\d+)?)* +["']?([a-z][\w.-]*)["']? +["']?(\d+)/g, "tcp://$1:$2"],
  [/\/dev\/tcp\/([a-z][\w.-]*)\/(\d+)/g, " tcp://$1:$2"],
  [/\b(?:nslookup|dig|getent hosts|ping)(?: +[-+][\w=]+(?: +\d+)?)* +([a-z][\w.-]*)(?![\w.$-])/g, "lookup.host=$1"],
  [/\b(curl|wget)((?: +-[\w-]+)*) +([a-z][\w.-]*)(?=[/\s;]|$)/g, "$1$2 http://$3"],
]

const flags: readonly (readonly [RegExp, string])[] = [
  [/(?<=\s)-h (?=["']?[a-z])/g, "host="],
  [/(?<=\s)-[pP] ?(?=\d+\b)/g, "port="],
  [/(?<=\s)(--?[a-z][\w.-]+) +(?=["']?\w)/gi, "$1="],
]

const rewritten = (command: string, rules: typeof flags): string =>
  rules.reduce((text, [from, to]) => text.replaceAll(from, to), ` ${command}`)

/** Their arguments can look like addresses, as in `chown redis:1000`. */
const withoutCalls = /\b(echo|printf|chown)\b.*/

/** Each command of a script is a block, so that a host does not get the port of another command. */
export const scriptLines = (script: string, origin: Origin): readonly Line[] =>
  script
    .replaceAll(/\\\r?\n/g, " ")
    .split(/\r?\n|;\s|&&|\|/)
    .filter((command) => command.length <= lineLengthMax && !/^\s*#/.test(command))
    .map((command, i) => ({
      text: rewritten(command.replace(withoutCalls, ""), [...clients, ...flags]),
      parents: [],
      block: `${commandBlock} ${origin.field} ${origin.line} ${i}`,
      origin,
    }))

export function commandLines(words: readonly GivenText[]): readonly Line[] {
  const [program] = words
  if (program && /(^|\/)(nc|ncat|telnet|nslookup|dig|curl|wget|chown)$/.test(program.text))
    return scriptLines(words.map(({ text }) => text).join(" "), program.origin)
  return words.flatMap(({ text, origin }, i): readonly Line[] => {
    if (/\s/.test(text) || text.length > lineLengthMax) return scriptLines(text, origin)
    const previous = words[i - 1]?.text ?? ""
    const flag = /^--?[\w.-]+$/.test(previous) && !text.startsWith("-") ? previous : ""
    return [{ text: rewritten(`${flag} ${text}`, flags), parents: [], block: commandBlock, origin }]
  })
}
