import { advice, type CommandRule } from "../situation.ts"

/** A command that was given no file waits for the keyboard, and prints nothing. */
export const readsKeyboard: CommandRule = ({ line, commands, calls, output, typed }) => {
  const [program = "", ...rest] = commands[0] ?? []
  if (output !== "" || typed !== undefined || line.includes("<")) return undefined
  const operands = rest.filter((word) => !word.startsWith("-"))
  const needed = ["grep", "sed", "awk", "jq", "yq"].includes(program) ? 2 : 1
  const isFilter = /^(cat|grep|sed|awk|jq|yq|base64|head|tail|sort|wc)$/.test(program) && operands.length < needed
  const isManifest = calls[0]?.words[0] === program && calls[0].flags.get("filename") === "-"
  const isTyping = program === "cat" && rest[0]?.startsWith(">")
  return isFilter || isManifest || isTyping
    ? advice(`\`${program}\` has no file to read, so it reads what you type. Ctrl+D ends the input.`, {
        type: "interrupt",
      })
    : undefined
}
