// `ping`, with the output of iputils or of BusyBox. A Service's address does not reply, because the iptables rules for
// it match only the Service's ports.
import { seconds, type Micros } from "../../../core/base/time.ts"
import { parseOptions } from "../../shell/commands/options.ts"
import { print, printError } from "../effects.ts"
import type { CallProgram, ProgramArgs } from "../machine.ts"
import { addressOf, type NetworkRun } from "./effects.ts"

const defaultTimeoutSeconds = 10
/** After this many requests the program starts again with its statistics, which empties its flow's results. */
const requestsPerFlow = 100

/** Round-trip times are in milliseconds. */
interface Statistics {
  readonly address: string
  readonly startedAt: Micros
  readonly sentAt: Micros
  readonly sent: number
  readonly received: number
  readonly min: number
  readonly max: number
  readonly sum: number
  readonly sumOfSquares: number
}

interface Format {
  readonly unresolved: (host: string) => readonly [code: number, message: string]
  readonly heading: (host: string, address: string) => string
  readonly reply: (statistics: Statistics, time: number) => string
  readonly rejected: (statistics: Statistics) => string
  readonly summary: (statistics: Statistics, lostPercent: number) => string
}

const formatTimes = (...times: readonly number[]): string => times.map((time) => time.toFixed(3)).join("/")

const iputils: Format = {
  unresolved: (host) => [2, `${host}: Name or service not known`],
  heading: (host, address) => `PING ${host} (${address}) 56(84) bytes of data.\n`,
  reply: ({ address, sent }, time) =>
    `64 bytes from ${address}: icmp_seq=${sent} ttl=64 time=${time.toFixed(time < 1 ? 3 : 2)} ms\n`,
  rejected: ({ address, sent }) => `From ${address} icmp_seq=${sent} Destination Port Unreachable\n`,
  summary({ sent, received, startedAt, sentAt, min, max, sum, sumOfSquares }, lostPercent) {
    const mean = sum / received
    const deviation = Math.sqrt(Math.max(0, sumOfSquares / received - mean * mean))
    const times = received === 0 ? "" : `rtt min/avg/max/mdev = ${formatTimes(min, mean, max, deviation)} ms\n`
    return `${sent} packets transmitted, ${received} received, ${lostPercent}% packet loss, time ${Math.round((sentAt - startedAt) / 1_000)}ms\n${times}`
  },
}

const busybox: Format = {
  unresolved: (host) => [1, `bad address '${host}'`],
  heading: (host, address) => `PING ${host} (${address}): 56 data bytes\n`,
  reply: ({ address, sent }, time) => `64 bytes from ${address}: seq=${sent - 1} ttl=64 time=${formatTimes(time)} ms\n`,
  rejected: () => "",
  summary({ sent, received, min, max, sum }, lostPercent) {
    const times = received === 0 ? "" : `round-trip min/avg/max = ${formatTimes(min, sum / received, max)} ms\n`
    return `${sent} packets transmitted, ${received} packets received, ${lostPercent}% packet loss\n${times}`
  },
}

function* now(): NetworkRun<Micros> {
  return (yield { type: "now" }) as Micros
}

function* fail(code: number, message: string): NetworkRun<number> {
  yield* printError(`ping: ${message}\n`)
  return code
}

/** Pings an address once a second, as often as -c says or else indefinitely. */
function* ping(format: Format, { argv, resumed }: ProgramArgs): NetworkRun<number | ProgramArgs> {
  const options = parseOptions("ping", argv, { flags: "q4", valued: "cW", noEffect: { flags: "n" } })
  if ("type" in options) return yield* fail(options.code, options.errors.slice("ping: ".length, -1))
  const [host] = options.rest
  const [count, timeout] = [Number(options.value("c") ?? Infinity), Number(options.value("W") ?? defaultTimeoutSeconds)]
  if (host === undefined) return yield* fail(1, "usage error: Destination address required")
  if (!(count > 0) || !(timeout > 0)) return yield* fail(1, "-c and -W must be positive numbers")
  let statistics = resumed as Statistics | undefined
  if (!statistics) {
    const address = yield* addressOf(host, undefined, options.has("4"))
    if (address === undefined) return yield* fail(...format.unresolved(host))
    yield* print(format.heading(host, address))
    const startedAt = yield* now()
    statistics = {
      address,
      startedAt,
      sentAt: startedAt,
      sent: 0,
      received: 0,
      min: 0,
      max: 0,
      sum: 0,
      sumOfSquares: 0,
    }
  }
  for (let requests = 0; statistics.sent < count; requests++) {
    if (requests === requestsPerFlow) return { argv, resumed: statistics }
    if (statistics.sent > 0)
      yield { type: "sleep", micros: Math.max(1, statistics.sentAt + seconds(1) - (yield* now())) as Micros }
    statistics = { ...statistics, sent: statistics.sent + 1, sentAt: yield* now() }
    // Only the last request waits for longer than the time until the next.
    const withinMicros = Math.round(seconds(Math.min(timeout, statistics.sent < count ? 1 : 3_600))) as Micros
    const result = (yield { type: "echo", address: statistics.address, withinMicros }) as string
    const time: number = ((yield* now()) - statistics.sentAt) / 1_000
    if (result === "refused") statistics = withReply(statistics, time)
    if (result !== "late" && !options.has("q"))
      yield* print(result === "refused" ? format.reply(statistics, time) : format.rejected(statistics))
  }
  const lostPercent = Math.round((1 - statistics.received / statistics.sent) * 100)
  yield* print(`\n--- ${host} ping statistics ---\n${format.summary(statistics, lostPercent)}`)
  return statistics.received > 0 ? 0 : 1
}

const withReply = (before: Statistics, time: number): Statistics => ({
  ...before,
  received: before.received + 1,
  min: before.received === 0 ? time : Math.min(before.min, time),
  max: Math.max(before.max, time),
  sum: before.sum + time,
  sumOfSquares: before.sumOfSquares + time * time,
})

export const iputilsPing: CallProgram = { run: (args) => ping(iputils, args) }
export const busyboxPing: CallProgram = { run: (args) => ping(busybox, args) }
