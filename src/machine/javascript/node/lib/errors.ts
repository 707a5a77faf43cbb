// Stack traces and the report of an uncaught error, in Node's format.
import { inspect } from "./inspect.ts"

/** The program's files by name, with the length of the code that the loader put before their first line. */
export const sources = new Map<string, { readonly text: string; readonly prefix: number }>()

/** V8's wording of the most common errors, which is what a search on the web finds. */
const wordings: readonly [RegExp, string][] = [
  [/^cannot read property '(.*)' of (undefined|null)$/, "Cannot read properties of $2 (reading '$1')"],
  [/^cannot set property '(.*)' of (undefined|null)$/, "Cannot set properties of $2 (setting '$1')"],
  [/^(\S+) is not initialized$/, "Cannot access '$1' before initialization"],
]

function frameOf(site: CallSite): string {
  const [file, line, name] = [site.getFileName(), site.getLineNumber(), site.getFunctionName()]
  const column = site.getColumnNumber() - (line === 1 ? (sources.get(file)?.prefix ?? 0) : 0)
  const place = `${file}:${line}:${Math.max(1, column)}`
  return `\n    at ${name && !name.startsWith("<") ? `${name} (${place})` : place}`
}

Error.stackTraceLimit = 20
Error.prepareStackTrace = (error, sites) => {
  const wording = wordings.find(([pattern]) => pattern.test(error.message))
  if (wording) error.message = error.message.replace(...wording)
  const frames = sites.filter((site) => sources.has(site.getFileName())).slice(0, 10)
  return Error.prototype.toString.call(error) + frames.map(frameOf).join("")
}

/** The line that threw, with a mark under it. */
function excerptOf(stack = ""): string {
  const [, file = "", line, column] = /\n {4}at (?:.* \()?(.+):(\d+):(\d+)/.exec(stack) ?? []
  const text = sources.get(file)?.text.split("\n")[Number(line) - 1]
  return text === undefined
    ? ""
    : `${file}:${line}\n${text}\n${text.slice(0, Number(column) - 1).replace(/\S/g, " ")}^\n\n`
}

export const report = (error: unknown): string =>
  error instanceof Error ? excerptOf(error.stack) + inspect(error) : `Uncaught ${inspect(error)}`
