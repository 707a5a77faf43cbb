import { seconds } from "../../../core/base/time.ts"
import { statusLine } from "../../net/web.ts"
import { parseOptions, type OptionSpec } from "../../shell/commands/options.ts"
import { printError, print, type FileProblem } from "../effects.ts"
import type { CallProgram } from "../machine.ts"
import type { NetworkRun } from "./effects.ts"
import {
  capitalised,
  parseHeaders,
  parseUrl,
  redirectOf,
  transfer,
  type Failure,
  type Response,
  type Url,
} from "./http.ts"

const spec: OptionSpec = {
  flags: "qS",
  valued: "OTtU",
  long: {
    quiet: "q",
    "server-response": "S",
    "output-document": "O",
    timeout: "T",
    tries: "t",
    "user-agent": "U",
    spider: "",
    "no-check-certificate": "",
    header: "=",
    "post-data": "=",
  },
}

const attemptsMax = 20

/** The differences between GNU and BusyBox wget. Neither shows its progress bar. */
interface Flavour {
  readonly agent: string
  /** Whether -q also hides errors. */
  readonly hidesErrors: boolean
  connecting(url: Url, outcome: Response | Failure): string
  failure(url: Url, failure: Failure): readonly [code: number, message: string]
  httpError(status: number): readonly [code: number, message: string]
  saved(file: string): string
}

const connectErrors: Partial<Record<Failure["why"], string>> = {
  refused: "Connection refused",
  unreachable: "No route to host",
  timeout: "Connection timed out",
}

const busybox: Flavour = {
  agent: "Wget",
  hidesErrors: false,
  connecting: ({ host, port }, { address }) =>
    address && `Connecting to ${host}${port === 80 ? "" : `:${port}`} (${address}:${port})\n`,
  failure({ host }, { why, address }) {
    if (address === "") return [1, `wget: bad address '${host}'`]
    if (why === "timed out" || why === "deadline") return [1, "wget: download timed out"]
    const reason = connectErrors[why]
    return [
      1,
      `wget: ${reason ? `can't connect to remote host (${address}): ${reason}` : "error getting response: Connection reset by peer"}`,
    ]
  },
  httpError: (status) => [1, `wget: server returned error: HTTP/1.1 ${statusLine(status)}`],
  saved: (file) => (file === "-" ? "written to stdout\n" : `'${file}' saved\n`),
}

const gnu: Flavour = {
  agent: "Wget/1.25.0",
  hidesErrors: true,
  connecting({ host, port }, outcome) {
    const result =
      outcome.type === "response"
        ? `connected.\nHTTP request sent, awaiting response... ${statusLine(outcome.status)}\n`
        : ""
    return outcome.address && `Connecting to ${host} (${host})|${outcome.address}|:${port}... ${result}`
  },
  failure({ host }, { why, address }) {
    if (address === "") return [4, `wget: unable to resolve host address ‘${host}’`]
    if (why === "plain HTTP" || why === "unknown name" || why === "no certificate")
      return [4, "connected.\nUnable to establish SSL connection."]
    if (why === "wrong name") return [5, `connected.\nThe certificate's owner does not match hostname ‘${host}’`]
    if (why === "untrusted" || why === "self-signed" || why === "expired")
      return [5, `connected.\nERROR: The certificate of ‘${host}’ is not trusted.`]
    return [
      4,
      `failed: ${connectErrors[why] ?? (why === "timed out" ? "Connection timed out" : "Connection reset by peer")}.`,
    ]
  },
  httpError: (status) => [8, `ERROR ${statusLine(status).replace(" ", ": ")}.`],
  saved: (file) => (file === "-" ? "written to stdout\n" : `‘${file}’ saved\n`),
}

export const gnuWget: CallProgram = { run: ({ argv }) => wget(argv, gnu) }
export const busyboxWget: CallProgram = { run: ({ argv }) => wget(argv, busybox) }

function* wget(argv: readonly string[], flavour: Flavour): NetworkRun<number> {
  const options = parseOptions("wget", argv, spec)
  if ("type" in options) return yield* fail(options.code, options.errors.trimEnd())
  const { has, value, values, rest } = options
  const [text, ...others] = rest
  if (text === undefined || others.length > 0)
    return yield* fail(1, text === undefined ? "wget: missing URL" : "wget: several URLs are not simulated")
  const first = parseUrl(text)
  if (!first || !/^https?$/.test(first.scheme)) return yield* fail(1, `wget: not an http or ftp url: ${text}`)

  const log = (line: string): NetworkRun<void> => printError(has("q") ? "" : line)
  const report = ([code, message]: readonly [number, string]): NetworkRun<number> =>
    fail(code, has("q") && flavour.hidesErrors ? "" : message)
  const [body, timeout] = [value("post-data"), Number(value("T"))]
  const request = {
    method: body === undefined ? "GET" : "POST",
    headers: { "user-agent": value("U") ?? flavour.agent, ...parseHeaders(values("header")) },
    body,
    limit: timeout > 0 && timeout < 1e9 ? seconds(timeout) : undefined,
    // `trusts` skips certificate validation. BusyBox never validates certificates.
    trusts: has("no-check-certificate") || flavour === busybox,
  }
  let url = first
  // Only GNU wget tries again, only after a timeout, and only if -t allows more than one try.
  let triesLeft = flavour === gnu ? Number(value("t") ?? 1) : 1
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const outcome = yield* transfer({ ...request, url })
    yield* log(flavour.connecting(url, outcome))
    if (outcome.type === "failure") {
      const code = yield* report(flavour.failure(url, outcome))
      if (outcome.why === "timed out" && --triesLeft > 0) continue
      return code
    }
    const fields = Object.entries(outcome.headers).map(([name, field]) => `  ${capitalised(name)}: ${field}\n`)
    if (has("S")) yield* printError(`  HTTP/1.1 ${statusLine(outcome.status)}\n${fields.join("")}`)
    const next = redirectOf(url, outcome)
    if (next) url = next
    else if (outcome.status >= 400) return yield* report(flavour.httpError(outcome.status))
    else if (outcome.streams) return yield* fail(1, "wget: streamed responses are not simulated: use curl")
    else if (has("spider")) {
      yield* log(flavour === gnu ? "Remote file exists.\n" : "remote file exists\n")
      return 0
    } else {
      const file = value("O") ?? (first.path.replace(/^.*\//, "") || "index.html")
      if (file === "-") yield* print(outcome.body)
      const refused =
        file === "-" || file === "/dev/null"
          ? null
          : ((yield { type: "keep", path: file, text: outcome.body }) as FileProblem | null)
      if (refused)
        return yield* fail(
          1,
          `wget: can't open '${file}': ${refused.problem.replace(/^./, (letter) => letter.toUpperCase())}`,
        )
      yield* log(flavour.saved(file))
      return 0
    }
  }
  return yield* fail(1, "wget: too many redirections")
}

function* fail(code: number, message: string): NetworkRun<number> {
  yield* printError(message && `${message}\n`)
  return code
}
