const kubectlVerbs = "get|describe|logs|explain|api-resources|version|top|events|diff|rollout (status|history)"
const kubectlReads = new RegExp(`^(kubectl|k) +((-n|--namespace)[ =]\\S+ +)?(${kubectlVerbs})(?!\\S)`)
const programReads = /^((docker|crictl) (ps|logs|images)|helm (get|list|history|status)|cat|head|ls)(?!\S)/
/** A request with a method or a body is taken for a write. */
const requestReads = /^(curl|wget)(?!\S)(?!.*\s(-[a-zA-Z]*[Xd]|--(request|data|json|method|post)))/s

const reads = (command: string): boolean =>
  [kubectlReads, programReads, requestReads].some((pattern) => pattern.test(command))

/** Whether a line only looks at something. It may pipe the output into a filter, but not into a kubectl that writes. */
export function onlyReads(line: string): boolean {
  const [first = "", ...later] = line.split(/[|;&\n]+\s*(?=(?:kubectl|k|helm|docker) )/)
  return [first.trim(), ...later].every(reads)
}
