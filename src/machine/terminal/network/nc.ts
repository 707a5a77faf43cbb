import { seconds } from "../../../core/base/time.ts"
import { printError } from "../effects.ts"
import type { ProgramArgs } from "../machine.ts"
import { addressOf, type ExchangeResult, type NetworkRun } from "./effects.ts"

/** Port names from /etc/services. */
const services: Readonly<Record<string, string>> = { 53: "domain", 80: "http", 443: "https", 8080: "http-alt" }

/** `nc -z` checks whether a port is open. Netcat's other modes are rejected. */
export function* nc({ argv }: ProgramArgs): NetworkRun<number> {
  const rest: string[] = []
  let [letters, wait] = ["", "130"]
  for (let i = 0; i < argv.length; i++) {
    const word = argv[i] as string
    if (!word.startsWith("-")) rest.push(word)
    else if (word.endsWith("w")) {
      letters += word.slice(1, -1)
      wait = argv[++i] ?? ""
    } else letters += word.slice(1)
  }
  const [host, port] = rest
  const other = letters.replaceAll(/[zvn]/g, "")
  if (other !== "" || !letters.includes("z"))
    return yield* exitWith(
      1,
      other === ""
        ? "nc: only -z (check whether a port is open) is simulated\n"
        : `nc: the option -${other} is not simulated\n`,
    )
  if (host === undefined || port === undefined) return yield* exitWith(1, "nc: missing port number\n")
  if (!/^\d+$/.test(port) || !/^\d+$/.test(wait)) return yield* exitWith(1, `nc: port number invalid: ${port}\n`)
  const address = yield* addressOf(host)
  if (address === undefined)
    return yield* exitWith(1, `nc: getaddrinfo for host "${host}" port ${port}: Name or service not known\n`)
  const got = (yield {
    type: "exchange",
    address,
    port: Number(port),
    words: { type: "container/connect" },
    withinMicros: seconds(Number(wait)),
  }) as ExchangeResult | "late"
  const verbose = letters.includes("v")
  if (got !== "late" && !("error" in got))
    return yield* exitWith(
      0,
      verbose ? `Connection to ${host} ${port} port [tcp/${services[port] ?? "*"}] succeeded!\n` : "",
    )
  const why =
    got === "late"
      ? "timed out: Operation now in progress"
      : `failed: ${got.error.code === "unreachable" ? "No route to host" : "Connection refused"}`
  return yield* exitWith(1, verbose ? `nc: connect to ${host} port ${port} (tcp) ${why}\n` : "")
}

function* exitWith(code: number, text: string): NetworkRun<number> {
  yield* printError(text)
  return code
}
