import { seconds, type Micros } from "../../base/time.ts"
import { printError, print } from "../effects.ts"
import type { ProgramArgs } from "../machine.ts"
import { addressOf, type NetworkRun } from "./effects.ts"

/**
 * Pings an address once a second, as often as -c says or else indefinitely. A Service's address does not reply, because
 * the iptables rules for it match only the Service's ports.
 */
export function* ping({ argv }: ProgramArgs): NetworkRun<number> {
  let [count, wait, host] = [Infinity, 10, ""]
  for (let i = 0; i < argv.length; i++) {
    const [, flag, joined = ""] = /^-([cW])(.*)$/.exec(argv[i] ?? "") ?? []
    const value = flag === undefined ? 0 : Number(joined || argv[++i])
    if (flag === "c") count = value
    else if (flag === "W") wait = value
    else if (argv[i]?.startsWith("-")) return yield* fails(2, `ping: the option ${argv[i]} is not simulated\n`)
    else host = argv[i] ?? ""
  }
  if (host === "" || !(count > 0) || !(wait > 0))
    return yield* fails(1, "ping: usage error: Destination address required\n")
  const address = yield* addressOf(host)
  if (address === undefined) return yield* fails(2, `ping: ${host}: Name or service not known\n`)
  yield* print(`PING ${host} (${address}) 56(84) bytes of data.\n`)
  const startedAt = (yield { type: "now" }) as Micros
  const times: number[] = []
  let sentAt = startedAt
  for (let sequence = 1; sequence <= count; sequence++) {
    if (sequence > 1)
      yield { type: "sleep", micros: Math.max(1, sentAt + seconds(1) - ((yield { type: "now" }) as Micros)) as Micros }
    sentAt = (yield { type: "now" }) as Micros
    const got = (yield { type: "echo", address, withinMicros: seconds(wait) }) as string
    const micros = ((yield { type: "now" }) as Micros) - sentAt
    if (got === "rejected") yield* print(`From ${address} icmp_seq=${sequence} Destination Port Unreachable\n`)
    if (got !== "refused") continue
    times.push(micros / 1_000)
    yield* print(
      `64 bytes from ${address}: icmp_seq=${sequence} ttl=64 time=${(micros / 1_000).toFixed(micros < 1_000 ? 3 : 2)} ms\n`,
    )
  }
  const lost = Math.round(((count - times.length) / count) * 100)
  yield* print(
    `\n--- ${host} ping statistics ---\n${count} packets transmitted, ${times.length} received, ${lost}% packet loss, time ${Math.round((sentAt - startedAt) / 1_000)}ms\n${statistics(times)}`,
  )
  return times.length > 0 ? 0 : 1
}

function statistics(times: readonly number[]): string {
  if (times.length === 0) return ""
  const mean = times.reduce((sum, time) => sum + time, 0) / times.length
  const spread = Math.sqrt(times.reduce((sum, time) => sum + (time - mean) * (time - mean), 0) / times.length)
  return `rtt min/avg/max/mdev = ${[Math.min(...times), mean, Math.max(...times), spread].map((time) => time.toFixed(3)).join("/")} ms\n`
}

function* fails(code: number, text: string): NetworkRun<number> {
  yield* printError(text)
  return code
}
