// https://everything.curl.dev/cmdline/exitcode.html
import { decodeCertificate, type Name } from "../../../core/api/x509/certificates.ts"
import { base64 } from "../../../core/base/base64.ts"
import type { Json } from "../../../core/base/json.ts"
import { minutes, seconds, type Micros } from "../../../core/base/time.ts"
import { hostHeaderOf, statusLine } from "../../net/web.ts"
import { parseOptions, type Options, type OptionSpec } from "../../shell/commands/options.ts"
import { printError, nextOf, print, readFile, type FileProblem, type Run } from "../effects.ts"
import type { CallProgram, ProgramArgs } from "../machine.ts"
import { openCookieJar, type CookieJar } from "./curl-cookies.on-demand.ts"
import type { NetworkRun } from "./effects.ts"
import {
  capitalised,
  parseHeaders,
  parseUrl,
  redirectOf,
  transfer,
  type Failure,
  type Response,
  type Transfer,
  type Url,
} from "./http.ts"
import { writeOut } from "./write-out.on-demand.ts"
import type { Attempt } from "./write-out.ts"

// There is no progress meter, buffering, globbing, compression or .curlrc, so the options that turn them off hold as they are.
// A client has one address, so --interface changes nothing.
const spec: OptionSpec = {
  flags: "ksSiINLfvgO4q",
  valued: "HXdowmAuEbc",
  long: {
    insecure: "k",
    silent: "s",
    "show-error": "S",
    include: "i",
    head: "I",
    "no-buffer": "N",
    location: "L",
    fail: "f",
    verbose: "v",
    globoff: "g",
    "remote-name": "O",
    ipv4: "4",
    header: "H",
    request: "X",
    data: "d",
    "data-binary": "d",
    output: "o",
    "write-out": "w",
    "max-time": "m",
    "user-agent": "A",
    user: "u",
    cert: "E",
    cookie: "b",
    "cookie-jar": "c",
    "no-progress-meter": "",
    compressed: "",
    "http1.1": "",
    http2: "",
    "data-raw": "=",
    "data-urlencode": "=",
    json: "=",
    interface: "=",
    url: "=",
    cacert: "=",
    key: "=",
    retry: "=",
    "retry-delay": "=",
    "retry-connrefused": "",
    "retry-all-errors": "",
    resolve: "=",
    "connect-timeout": "=",
  },
}

const redirectsMax = 50

/** curl leaves only letters, digits and "-._~" as they are. */
const formEncoded = (text: string): string =>
  encodeURIComponent(text)
    .replaceAll(/[!'()*]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll("%20", "+")

const unverified = (problem: string): string => `${problem}
More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the webpage mentioned above.`

class CurlError extends Error {
  readonly code: number

  constructor(code: number, message: string) {
    super(message)
    this.code = code
  }
}

/** The details of a transfer for -w, even if it failed. */
interface Progress {
  response?: Response
  last?: Attempt
  retries: number
}

export const curl: CallProgram = { run, readsAll: (args) => args.some((arg) => arg.endsWith("@-")) }

function* run({ argv, stdin }: ProgramArgs): NetworkRun<number> {
  const options = parseOptions("curl", argv, spec)
  if ("type" in options) {
    yield* printError(options.errors)
    return options.code
  }
  const { has, value, values } = options
  const urls = [...options.rest, ...values("url")]
  if (urls.length === 0) {
    yield* printError("curl: (2) no URL specified\n")
    return 2
  }
  const written = value("w") ?? ""
  const text = written === "@-" ? (stdin ?? "") : written.startsWith("@") ? yield* readFile(written.slice(1)) : written
  if (typeof text !== "string") {
    yield* printError(
      `curl: Failed to open ${written.slice(1)}\ncurl: option -w: error encountered when reading a file\n`,
    )
    return 26
  }
  const format = written.startsWith("@") ? text.replaceAll(/[\r\n]/g, "") : text
  const jar = has("b") || has("c") ? yield* openCookieJar(values("b")) : undefined
  let code = 0
  for (const [i, url] of urls.entries()) {
    const start = (yield { type: "now" }) as Micros
    const progress: Progress = { retries: 0 }
    let message: string | undefined
    try {
      yield* retrying(options, progress, () => fetchOne(url, values("o")[i], options, stdin ?? "", progress, jar))
      if (jar && has("c")) yield* save(jar.text(), value("c") ?? "-")
      code = 0
    } catch (error) {
      if (!(error instanceof CurlError)) throw error
      if (!has("s") || has("S")) yield* printError(`curl: (${error.code}) ${error.message}\n`)
      code = error.code
      message = error.message
    }
    const { last, response, retries } = progress
    const report = {
      url,
      index: i,
      file: values("o")[i],
      startedAt: start,
      last,
      response,
      retries,
      code,
      error: message,
    }
    if (format !== "") yield* writeOut(format, report)
  }
  return code
}

const transientStatuses = new Set([408, 429, 500, 502, 503, 504])
/** A name that does not resolve, and a timeout. */
const transientCodes = new Set([6, 28])
const retrySecondsMax = 600

/** --retry: repeats a transfer after a transient problem. The delay doubles, unless --retry-delay sets it. */
function* retrying({ has, value }: Options, progress: Progress, attempt: () => NetworkRun<void>): NetworkRun<void> {
  const isTransient = (): boolean => transientStatuses.has(progress.response?.status ?? 0)
  for (let left = Number(value("retry")) || 0, backoff = 1; left > 0; left--, backoff *= 2) {
    try {
      yield* attempt()
      if (!isTransient()) return
    } catch (error) {
      if (!(error instanceof CurlError)) throw error
      const isAskedFor = has("retry-all-errors") || (error.code === 7 && has("retry-connrefused"))
      if (!isAskedFor && !isTransient() && !transientCodes.has(error.code)) throw error
    }
    delete progress.response
    progress.retries++
    const delay = Number(value("retry-delay"))
    yield { type: "sleep", micros: seconds(Math.min(delay >= 1 ? Math.floor(delay) : backoff, retrySecondsMax)) }
  }
  yield* attempt()
}

function* fetchOne(
  text: string,
  file: string | undefined,
  options: Options,
  stdin: string,
  progress: Progress,
  jar: CookieJar | undefined,
): NetworkRun<void> {
  const { has } = options
  const first = parseUrl(text)
  if (!first) throw new CurlError(3, "URL rejected: Malformed input to a URL function")
  if (!/^https?$/.test(first.scheme)) throw new CurlError(1, `Protocol "${first.scheme}" is not simulated`)
  let requested = yield* transferOf(first, options, stdin)
  let heads = ""
  const start = (yield { type: "now" }) as Micros
  for (let redirects = 0; ; redirects++) {
    const { url } = requested
    const pinned = options.values("resolve").find((entry) => entry.startsWith(`${url.host}:${url.port}:`))
    const attempt: Attempt = { request: requested, redirects, startedAt: (yield { type: "now" }) as Micros }
    progress.last = attempt
    const outcome = yield* (jar?.transfer ?? transfer)(
      { ...requested, address: pinned?.split(":")[2] },
      (address, at) => {
        progress.last = { ...attempt, resolved: { address, at } }
      },
    )
    if (has("v")) yield* printError(trace(requested, outcome))
    if (outcome.type === "failure")
      throw errorOf(outcome, url, Math.floor((((yield { type: "now" }) as Micros) - start) / 1_000))
    progress.response = outcome
    const head = headLines(url, outcome)
      .map((line) => `${line}\r\n`)
      .join("")
    progress.last = { ...progress.last, head, answeredAt: (yield { type: "now" }) as Micros }
    if (has("i") || has("I")) heads += head
    const next = has("L") ? redirectOf(url, outcome) : undefined
    if (next && redirects >= redirectsMax) throw new CurlError(47, `Maximum (${redirectsMax}) redirects followed`)
    if (next) {
      const becomesGet = requested.method === "POST" && outcome.status < 307
      requested = { ...requested, url: next, ...(becomesGet ? { method: "GET", body: undefined } : {}) }
      continue
    }
    if (has("f") && outcome.status >= 400)
      throw new CurlError(22, `The requested URL returned error: ${outcome.status}`)
    const remoteName = has("O") ? first.path.replace(/\?.*/s, "").replace(/^.*\//, "") || "curl_response" : "-"
    yield* save(heads + (has("I") ? "" : outcome.body), file ?? remoteName)
    if (outcome.streams) yield* printStream(start, requested.limit)
    return
  }
}

function* transferOf(url: Url, { given, has, value, values }: Options, stdin: string): Run<Transfer> {
  function* contents(path: string, code: number, message: string): Run<string> {
    const text = path === "-" ? stdin : yield* readFile(path)
    if (typeof text !== "string") throw new CurlError(code, message)
    return text
  }
  const dataFile = (path: string): Run<string> => contents(path, 26, `Failed to open ${path}`)
  /** The argument is CONTENT, NAME=CONTENT or NAME@FILE. The name may be empty, and is not encoded. */
  function* urlEncoded(argument: string): Run<string> {
    const at = argument.indexOf(argument.includes("=") ? "=" : "@")
    const rest = argument.slice(at + 1)
    const content = argument[at] === "@" ? yield* dataFile(rest) : rest
    return (at > 0 ? `${argument.slice(0, at)}=` : "") + formEncoded(content)
  }
  const parts: string[] = []
  for (const [name, data = ""] of given) {
    if (name === "data-raw") parts.push(data)
    if (name === "data-urlencode") parts.push(yield* urlEncoded(data))
    if (name === "d" || name === "json") parts.push(data.startsWith("@") ? yield* dataFile(data.slice(1)) : data)
  }
  const body = parts.length > 0 ? parts.join("&") : undefined

  const [authority, certificatePath, user] = [value("cacert"), value("E"), value("u")]
  let trusted: string | undefined
  if (authority !== undefined) {
    trusted = yield* contents(
      authority,
      77,
      `error setting certificate verify locations:  CAfile: ${authority} CApath: none`,
    )
    if (!trusted.includes("-----BEGIN CERTIFICATE-----"))
      throw new CurlError(77, `error adding trust anchors from file: ${authority}`)
  }
  const keyPath = value("key") ?? certificatePath ?? ""
  const certificate =
    certificatePath === undefined
      ? undefined
      : {
          cert: yield* contents(certificatePath, 58, `could not load PEM client certificate from ${certificatePath}`),
          key: yield* contents(keyPath, 58, `unable to set private key file: '${keyPath}' type PEM`),
        }
  const headers = {
    "user-agent": value("A") ?? "curl/8.14.1",
    accept: has("json") ? "application/json" : "*/*",
    ...(body === undefined
      ? {}
      : { "content-type": has("json") ? "application/json" : "application/x-www-form-urlencoded" }),
    ...(user === undefined ? {} : { authorization: `Basic ${base64(user)}` }),
    ...parseHeaders(values("H")),
  }
  const limits = [...values("m"), ...values("connect-timeout")].map(Number).filter((each) => each > 0 && each < 1e9)
  const method = value("X") ?? (has("I") ? "HEAD" : body === undefined ? "GET" : "POST")
  const limit = limits.length > 0 ? seconds(Math.min(...limits)) : undefined
  const trust = { trusts: has("k") || authority !== undefined, authority: has("k") ? undefined : trusted }
  return { url, method, headers, body, limit, certificate, onlyIpv4: has("4"), ...trust }
}

function errorOf({ why }: Failure, { host, port }: Url, millis: number): CurlError {
  const cannotConnect = `Failed to connect to ${host} port ${port} after ${millis} ms: Could not connect to server`
  const errors: Partial<Record<Failure["why"], readonly [number, string]>> = {
    unresolved: [6, `Could not resolve host: ${host}`],
    refused: [7, cannotConnect],
    unreachable: [7, cannotConnect],
    timeout: [28, cannotConnect],
    "resolving timed out": [28, `Resolving timed out after ${millis} milliseconds`],
    "timed out": [28, `Connection timed out after ${millis} milliseconds`],
    deadline: [28, `Operation timed out after ${millis} milliseconds with 0 bytes received`],
    closed: [52, "Empty reply from server"],
    untrusted: [60, unverified("SSL certificate problem: unable to get local issuer certificate")],
    "self-signed": [60, unverified("SSL certificate problem: self-signed certificate")],
    expired: [60, unverified("SSL certificate problem: certificate has expired")],
    "wrong name": [60, unverified(`SSL: no alternative certificate subject name matches target hostname '${host}'`)],
    "plain HTTP": [35, "TLS connect error: error:0A00010B:SSL routines::wrong version number"],
    "no certificate": [35, "TLS connect error: error:0A000438:SSL routines::tlsv1 alert internal error"],
    "unknown name": [35, "TLS connect error: error:0A000458:SSL routines::tlsv1 unrecognized name"],
  }
  return new CurlError(...(errors[why] ?? [56, "Recv failure: Connection reset by peer"]))
}

/** The status line, the headers and the empty line after them. */
function headLines({ scheme }: Url, { status, headers }: Response): readonly string[] {
  const isHttp2 = scheme === "https"
  const fields = Object.entries(headers).map(([name, value]) => `${isHttp2 ? name : capitalised(name)}: ${value}`)
  return [isHttp2 ? `HTTP/2 ${status} ` : `HTTP/1.1 ${statusLine(status)}`, ...fields, ""]
}

/** The output of -v. */
function trace({ url, method, headers }: Transfer, outcome: Response | Failure): string {
  if (outcome.address === "") return ""
  const trying = `*   Trying ${outcome.address}:${url.port}...\n`
  if (outcome.type === "failure") return trying
  const sent = Object.entries({ host: hostHeaderOf(url.host, url.port, url.scheme === "https"), ...headers }).map(
    ([name, value]) => `${capitalised(name)}: ${value}`,
  )
  const certificate = decodeCertificate(outcome.serverCertificate ?? "")
  const nameText = (name: Name): string => name.map((pair) => pair.join("=")).join("; ")
  const lines = [
    ...(certificate
      ? [
          "* Server certificate:",
          `*  subject: ${nameText(certificate.subject)}`,
          `*  issuer: ${nameText(certificate.issuer)}`,
        ]
      : []),
    `* Connected to ${url.host} (${outcome.address}) port ${url.port}`,
    ...[`${method} ${url.path} HTTP/${url.scheme === "https" ? "2" : "1.1"}`, ...sent, ""].map((line) => `> ${line}`),
    ...headLines(url, outcome).map((line) => `< ${line}`),
  ]
  return `${trying}${lines.join("\n")}\n`
}

function* save(text: string, file: string): Run<void> {
  if (file === "-" || file === "/dev/stdout") return yield* print(text)
  const refused = file === "/dev/null" ? null : ((yield { type: "keep", path: file, text }) as FileProblem | null)
  if (refused) throw new CurlError(23, `Failure writing output to destination ${file}: ${refused.problem}`)
}

function* printStream(start: Micros, limit: Micros | undefined): Run<void> {
  for (;;) {
    const elapsed = ((yield { type: "now" }) as Micros) - start
    if (limit !== undefined && elapsed >= limit)
      throw new CurlError(28, `Operation timed out after ${Math.floor(elapsed / 1_000)} milliseconds`)
    const items = (yield* nextOf(limit === undefined ? minutes(60) : ((limit - elapsed) as Micros))) as
      | readonly Json[]
      | "over"
    if (items === "over") return
    yield* print(items.map((item) => (typeof item === "string" ? item : `${JSON.stringify(item)}\n`)).join(""))
  }
}
