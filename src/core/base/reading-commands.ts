const kubectlVerbs = "get|describe|logs|explain|api-resources|version|top|events|diff|rollout (status|history)"
const kubectlReads = new RegExp(`^(kubectl|k) +((-n|--namespace)[ =]\\S+ +)?(${kubectlVerbs})(?!\\S)`)
const programReads = /^((docker|crictl) (ps|logs|images)|helm (get|list|history|status)|cat|head|ls)(?!\S)/

/** What follows an option for the output file, if the response is not saved. */
const stdoutOrNull = String.raw`[ =]*(-|/dev/null)(?!\S)`
/** A group of short options, up to the first one that takes a value. */
const curlSwitches = "-[ksSiINLfvgq46]*"
/** A request with a method or a body, or whose response is saved, is taken for a write. */
const curlWrites = [
  `${curlSwitches}[XdFTO]`,
  "--(request|data|json|form|upload|remote-name)",
  `(${curlSwitches}o|--output)(?!${stdoutOrNull})`,
]
const curlReads = new RegExp(String.raw`^curl(?!\S)(?!.*\s(${curlWrites.join("|")}))`, "s")
const wgetReads = new RegExp(
  String.raw`^wget(?!.*\s--(method|post))(?=.*\s((-[a-zA-Z]*O|--output-document)${stdoutOrNull}|--spider(?!\S)))\s`,
  "s",
)

const filters = /^([ef]?grep|tail|sort|uniq|wc|cut|tr|awk|jq|base64|column|less|echo|sleep|true)(?!\S)/
const editorFilters = /^(sed|yq)(?!\S)(?!.*\s(-[a-zA-Z]*i|--in-?place))/

const reads = (command: string): boolean =>
  [kubectlReads, programReads, curlReads, wgetReads].some((pattern) => pattern.test(command))

const isFilter = (command: string): boolean => filters.test(command) || editorFilters.test(command)

/** Whether a line only looks at something: its commands read or filter, and their output goes to no file. */
export function onlyReads(line: string): boolean {
  const unquoted = line
    .replaceAll(/'[^']*'|"[^"]*"/g, "''")
    .replaceAll(/\s#.*/g, "")
    .replaceAll(/[\d&]?>(&\d| *\/dev\/null)/g, "")
  if (unquoted.includes(">")) return false
  const [first = "", ...later] = unquoted
    .replaceAll("\\\n", " ")
    .split(/[|;&\n]/)
    .map((command) => command.trim())
    .filter((command) => command !== "")
  return reads(first) && later.every((command) => reads(command) || isFilter(command))
}
