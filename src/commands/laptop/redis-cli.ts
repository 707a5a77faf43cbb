// The laptop's redis-cli: the program of the Redis image, run with the terminal's effects.
import { seconds } from "../../core/base/time.ts"
import type { Call, CallResult, ProtocolReply } from "../../machine/containers/programs/calls.ts"
import { redisCli, startsSession } from "../../machine/containers/programs/redis/cli.ts"
import { print, printError, readVariable } from "../../machine/terminal/effects.ts"
import type { ProgramArgs } from "../../machine/terminal/machine.ts"
import {
  addressOf,
  type ExchangePayload,
  type ExchangeResult,
  type NetworkRun,
} from "../../machine/terminal/network/effects.ts"

const version = "8.2.1"
const connectTimeout = seconds(130)

export function* laptopRedisCli({ argv, interactive }: ProgramArgs): NetworkRun<number> {
  const password = yield* readVariable("REDISCLI_AUTH")
  const env = { REDIS_VERSION: version, ...(password === undefined ? {} : { REDISCLI_AUTH: password }) }
  // A program does not know where its output goes, so a single command prints the raw reply, as scripts expect.
  const run = redisCli({ args: argv, env, tty: interactive === true && startsSession(argv) })
  const input = { unread: "" }
  let step = run.next()
  while (!step.done) {
    const effect = step.value
    if (effect.type === "print") step = run.next(yield* (effect.fd === 1 ? print : printError)(effect.text))
    else if (effect.type === "line") step = run.next(yield* nextLine(input))
    else if (effect.type === "call") step = run.next(yield* send(effect))
    else throw new Error(`redis-cli yielded the unexpected effect ${effect.type}`)
  }
  return step.value
}

function* nextLine(input: { unread: string }): NetworkRun<string | null> {
  while (!input.unread.includes("\n")) {
    const text = (yield { type: "input" }) as string | null
    if (text === null && input.unread === "") return null
    input.unread += text ?? "\n"
  }
  const end = input.unread.indexOf("\n")
  const line = input.unread.slice(0, end)
  input.unread = input.unread.slice(end + 1)
  return line
}

function* send({ host, port, request }: Call): NetworkRun<CallResult> {
  const address = yield* addressOf(host)
  if (address === undefined) return { address: "", type: "failed", why: "unresolved" }
  const words = request as ExchangePayload
  const got = (yield { type: "exchange", address, port, words, withinMicros: connectTimeout }) as
    | ExchangeResult
    | "late"
  if (got === "late") return { address, type: "failed", why: "timeout" }
  if ("error" in got) return { address, type: "failed", why: got.error.code }
  return { address, type: "done", ...(got.type === "reply" && { response: got as ProtocolReply }) }
}
