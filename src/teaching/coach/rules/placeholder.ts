import { advice, type CommandRule } from "../situation.ts"

const capitals =
  /(?<=[\s/=])(?:[A-Z]+[_-])*(?:NAME|POD|NODE|NAMESPACE|FILE|IMAGE|URL|IP|PORT|TYPE|KIND|ID|HOST)(?![\w=-])/
/** Words that errors also use in lower case, so they count only where the output repeats them in capitals. */
const operands =
  /(?<=[\s/:])(?:RELEASE|CHART|REPO|REPOSITORY|REVISION|VERSION|TAG|SERVICE|DEPLOYMENT|CONTAINER|CONTEXT|RESOURCE|DIR|DIRECTORY)(?![\w=-])/g
const bracketed = /(?<![<\w])<[a-zA-Z][\w -]*>/

/** A placeholder from the documentation, typed as it stands. */
export const placeholder: CommandRule = ({ line, output, hasFailed }) => {
  const code = line.replaceAll(/'[^']*'|"[^"]*"|<<[^]*/g, "")
  const inBrackets = bracketed.exec(code)?.[0]
  if (inBrackets && hasFailed)
    return advice(`\`${inBrackets}\` is a placeholder. Replace it, and its angle brackets, with the real value.`)
  const word = code.match(operands)?.find((each) => output.includes(each)) ?? capitals.exec(code)?.[0]
  const isBlamed = word !== undefined && output.toUpperCase().includes(word) && /\S/.test(output)
  return isBlamed && (hasFailed || output.startsWith("No resources"))
    ? advice(`\`${word}\` looks like a placeholder. Replace it with the real value.`)
    : undefined
}
