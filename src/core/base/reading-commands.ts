const kubectlVerbs = "get|describe|logs|explain|api-resources|version|top|events|diff|rollout (status|history)"
const kubectlReads = new RegExp(`^(kubectl|k) +((-n|--namespace)[ =]\\S+ +)?(${kubectlVerbs})(?!\\S)`)
const programReads = /^((docker|crictl) (ps|logs|images)|helm (get|list|history|status)|cat|head|ls)(?!\S)/
/** A request with a method or a body is taken for a write. */
const requestReads = /^(curl|wget)(?!\S)(?!.*\s(-[a-zA-Z]*[XdFT]|--(request|data|json|method|post|form|upload)))/s

const filters = /^(grep|tail|sort|uniq|wc|cut|tr|awk|jq|yq|base64|column|less|echo|sleep|sed(?!.*\s-i))(?!\S)/

const reads = (command: string): boolean =>
  [kubectlReads, programReads, requestReads].some((pattern) => pattern.test(command))

/** Whether a line only looks at something: its commands read or filter, and their output goes to no file. */
export function onlyReads(line: string): boolean {
  const unquoted = line.replaceAll(/'[^']*'|"[^"]*"/g, "''").replaceAll(/[\d&]?>(&\d| *\/dev\/null)/g, "")
  if (unquoted.includes(">")) return false
  const [first = "", ...later] = unquoted
    .replaceAll("\\\n", " ")
    .split(/[|;&\n]/)
    .map((command) => command.trim())
    .filter((command) => command !== "")
  return reads(first) && later.every((command) => reads(command) || filters.test(command))
}
