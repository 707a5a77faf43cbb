// An HTTP request is a curl command on the laptop, so a link replays it and the page shows its path.
import { minutes, plus } from "../core/base/time.ts"
import { quoted } from "../machine/shell/quote.ts"
import { checkOptions, checkType, readDuration } from "./arguments.ts"
import type { Command } from "./commands.ts"
import type { CommandResult, HttpResponse, RequestOptions } from "./contract.ts"
import { invalid, OrreryError } from "./errors.ts"

const token = /^[\w!#$%&'*+.^`|~-]+$/
/** curl's exit code for a timeout. */
const timedOut = 28

export function curlCommand(url: string, options: RequestOptions): Command {
  checkType("url", url, "string")
  if (!/^https?:\/\/\S+$/.test(url))
    throw invalid(`url must start with http:// or https:// and have no spaces, not ${JSON.stringify(url)}`)
  checkOptions(options, {
    method: "string",
    headers: "object",
    body: "string",
    insecure: "boolean",
    timeout: "duration",
  })
  const { method, headers = {}, body, insecure } = options
  if (method !== undefined && !token.test(method)) throw invalid(`method: ${JSON.stringify(method)} is not valid`)
  const timeout = readDuration("timeout", options.timeout ?? "30s")
  if (timeout === 0) throw invalid("timeout must be more than 0")
  const words = [
    ["curl", "-isS", "--max-time", String(timeout / 1e6)],
    insecure ? ["-k"] : [],
    method === undefined ? [] : ["-X", method.toUpperCase()],
    Object.entries(headers).flatMap(([name, value]) => ["-H", headerLine(name, value)]),
    body === undefined ? [] : ["--data-binary", "@-"],
    [url],
  ]
  return { line: quoted(words.flat()), stdin: body, timeout: plus(timeout, minutes(1)) }
}

function headerLine(name: string, value: string): string {
  checkType(`headers.${name}`, value, "string")
  if (!token.test(name) || /[\r\n]/.test(value)) throw invalid(`headers: ${JSON.stringify(name)} is not a valid header`)
  return `${name}: ${value}`
}

export function responseOf(url: string, result: CommandResult): HttpResponse {
  const { stdout, stderr, exitCode } = result
  if (exitCode !== 0)
    throw new OrreryError(exitCode === timedOut ? "timeout" : "failed", `${url}: ${stderr.trim()}`, { result })
  const bodyAt = stdout.indexOf("\r\n\r\n")
  const [statusLine = "", ...lines] = stdout.slice(0, bodyAt).split("\r\n")
  const headers = lines.map((line) => {
    const colon = line.indexOf(": ")
    return [line.slice(0, colon).toLowerCase(), line.slice(colon + 2)] as const
  })
  return {
    status: Number(statusLine.split(" ")[1]),
    headers: Object.fromEntries(headers),
    body: stdout.slice(bodyAt + 4),
  }
}
