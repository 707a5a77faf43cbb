// `nc` as a client, with the messages of OpenBSD's or BusyBox's. It checks a port (-z), or sends its input and prints one reply.
import { byteLength } from "../../../core/base/binary-text.ts"
import { millis, seconds, type Micros } from "../../../core/base/time.ts"
import { serviceNameOf } from "../../net/service-names.ts"
import { isWebResponse, statusLine } from "../../net/web.ts"
import { parseOptions, type Options, type OptionSpec } from "../../shell/commands/options.ts"
import { socketPath } from "../../shell/sockets.ts"
import { print, printError } from "../effects.ts"
import type { CallProgram, ProgramArgs } from "../machine.ts"
import { addressOf, type ExchangePayload, type ExchangeResult, type NetworkRun } from "./effects.ts"

/** -N closes the connection after the input, as always happens here. */
export const ncSpec: OptionSpec = { flags: "zvulk4", valued: "wp", noEffect: { flags: "nNt" } }

/** Linux gives up on a connection attempt after about two minutes. */
const connectTimeout = seconds(130)

interface Target {
  readonly host: string
  readonly address: string
  readonly port: number
}

const reasons = {
  late: "Connection timed out",
  refused: "Connection refused",
  reset: "Connection reset by peer",
  unreachable: "No route to host",
}

type Failure = keyof typeof reasons
type Reply = { readonly text: string } | Failure

interface Wording {
  readonly badPort: (port: string) => string
  readonly unresolved: (host: string, port: string) => string
  readonly open: (target: Target) => string
  readonly failed: (target: Target, why: Failure, verbosity: number) => string
}

const withAddress = ({ host, address }: Target): string => (host === address ? host : `${host} (${address})`)

const openBsd: Wording = {
  badPort: (port) => `port number invalid: ${port}`,
  unresolved: (host, port) => `getaddrinfo for host "${host}" port ${port}: Name or service not known`,
  open: (target) =>
    `Connection to ${withAddress(target)} ${target.port} port [tcp/${serviceNameOf(target.port) ?? "*"}] succeeded!\n`,
  failed(target, why) {
    const outcome = why === "late" ? "timed out: Operation now in progress" : `failed: ${reasons[why]}`
    return `nc: connect to ${withAddress(target)} port ${target.port} (tcp) ${outcome}\n`
  },
}

const busyBox: Wording = {
  badPort: (port) => `bad port '${port}'`,
  unresolved: (host) => `bad address '${host}'`,
  open: ({ host, address, port }) => `${host} (${address}:${port}) open\n`,
  failed: ({ host, address, port }, why, verbosity) =>
    why === "refused" && verbosity < 2 ? "" : `nc: ${host} (${address}:${port}): ${reasons[why]}\n`,
}

export const openBsdNc: CallProgram = { run: (args) => nc(args, openBsd) }
export const busyboxNc: CallProgram = { run: (args) => nc(args, busyBox) }

/** Connects for a redirection to Bash's /dev/tcp. */
export const bashConnect: CallProgram = {
  *run({ argv: [path = ""] }): NetworkRun<number> {
    const [, protocol, host = "", port = ""] = socketPath.exec(path) ?? []
    function* refuse(what: string, why: string, forPath = why): NetworkRun<number> {
      yield* printError(`bash: ${what}: ${why}\nbash: ${path}: ${forPath}\n`)
      return 1
    }
    if (protocol !== "tcp") return yield* refuse("/dev/udp", "not simulated: use nc -u", "not simulated")
    if (!/^\d+$/.test(port) || Number(port) > 65_535)
      return yield* refuse(port, "only port numbers are simulated", "not simulated")
    const address = yield* addressOf(host)
    if (address === undefined) return yield* refuse(host, "Name or service not known", "Invalid argument")
    const reply = yield* overTcp({ host, address, port: Number(port) }, { type: "container/connect" }, connectTimeout)
    return typeof reply === "string" ? yield* refuse("connect", reasons[reply]) : 0
  },
}

function* nc(args: ProgramArgs, wording: Wording): NetworkRun<number> {
  const options = parseOptions("nc", args.argv, ncSpec)
  if ("type" in options) return yield* fail(options.errors.replace(/^nc: |\n$/g, ""))
  const problem = usageProblem(options, wording)
  if (problem !== undefined) return yield* fail(problem)
  const {
    has,
    value,
    values,
    rest: [host = "", port = ""],
  } = options
  const limit = Number(value("w")) > 0 ? millis(Math.round(Number(value("w")) * 1_000)) : undefined
  const text = has("z") ? "" : yield* inputOf(args)
  const isIdle = !has("z") && text === ""
  if (isIdle && limit === undefined)
    return yield* fail("an open session is not simulated: use -z or -w, or pipe text in")
  const words = payloadOf(text)
  if (!words) return yield* fail("HTTP requests other than GET and HEAD are not simulated: use curl or wget")
  const address = yield* addressOf(host, limit, has("4"))
  if (address === undefined) return yield* fail(wording.unresolved(host, port))

  const target: Target = { host, address, port: Number(port) }
  const within = limit ?? connectTimeout
  const reply = has("u") ? yield* overUdp(target, text, within) : yield* overTcp(target, words, within)
  if (has("v") && !has("u"))
    yield* printError(
      typeof reply === "string" ? wording.failed(target, reply, values("v").length) : wording.open(target),
    )
  if (typeof reply === "string") return 1
  yield* print(reply.text)
  if (isIdle && !has("u")) yield { type: "sleep", micros: within }
  return 0
}

function usageProblem({ has, value, rest: [, port, another] }: Options, wording: Wording): string | undefined {
  if (has("u") && (has("l") || has("z"))) return "-u is not simulated together with -l or -z"
  if (has("l")) return "listening is not simulated outside a container"
  if (has("k") || has("p")) return "-k and -p are not simulated without -l"
  if (port === undefined) return "missing port number"
  if (another !== undefined || /^\d+-\d+$/.test(port)) return "several ports at once are not simulated"
  if (!/^\d+$/.test(port) || Number(port) > 65_535) return wording.badPort(port)
  return /^\d{1,6}(\.\d+)?$/.test(value("w") ?? "0") ? undefined : `timeout invalid: ${value("w")}`
}

function* inputOf({ stdin, interactive }: ProgramArgs): NetworkRun<string> {
  if (stdin !== undefined || interactive) return stdin ?? ""
  for (let text = ""; ;) {
    const more = (yield { type: "input" }) as string | null
    if (more === null) return text
    text += more
  }
}

function payloadOf(text: string): ExchangePayload | undefined {
  if (text === "") return { type: "container/connect" }
  const [, method, path] = /^(GET|HEAD) (\S+)/.exec(text) ?? []
  const host = /^Host: *(\S+)/im.exec(text)?.[1]
  if (method && path) return { type: "container/get", method, path, agent: "-", client: "", ...(host && { host }) }
  return /^[A-Z]+ \S+ HTTP\/1/.test(text) ? undefined : { type: "container/request", protocol: "text", message: text }
}

function* overTcp({ address, port }: Target, words: ExchangePayload, withinMicros: Micros): NetworkRun<Reply> {
  const got = (yield { type: "exchange", address, port, words, withinMicros }) as ExchangeResult | "late"
  if (got === "late") return got
  if ("error" in got) return got.error.code === "refused" || got.error.code === "unreachable" ? got.error.code : "reset"
  if (words.type === "container/connect") return { text: "" }
  if (!isWebResponse(got)) return { text: got.text ?? "" }
  return {
    text: `HTTP/1.1 ${statusLine(got.status)}\r\nContent-Length: ${byteLength(got.body)}\r\nConnection: close\r\n\r\n${got.body}`,
  }
}

/** UDP has no connection that could time out, so without a reply nc prints nothing and succeeds. */
function* overUdp({ address, port }: Target, text: string, withinMicros: Micros): NetworkRun<Reply> {
  const got = (yield { type: "datagram", address, port, text, withinMicros }) as Reply | "rejected"
  return got === "late" ? { text: "" } : got === "rejected" ? "refused" : got
}

function* fail(message: string): NetworkRun<number> {
  yield* printError(`nc: ${message}\n`)
  return 1
}
