// The subcommands of agnhost that run to completion.
import { parseDuration } from "../../../../core/base/duration.ts"
import { hashString } from "../../../../core/base/hash.ts"
import { parseResolvConf } from "../../../net/resolver.ts"
import { stamps } from "../../logs.ts"
import { delayOf } from "../calls.ts"
import {
  call,
  fail,
  print,
  sleep,
  withFiles,
  toolFlags,
  type Invocation,
  type Running,
  type Tool,
} from "../tools/tool.ts"
import { mounttest } from "./mounttest.ts"
import { flagsOfType } from "../../../options/flags.ts"

type Subcommand = (invocation: Invocation) => Running<number>

/** A subcommand that prints something about one file. */
const show = (path: string, format: (text: string) => string): Subcommand =>
  function* () {
    yield* print(format(yield* withFiles((files) => files.read(path) ?? "")))
    return 0
  }

const subcommands: Readonly<Record<string, Subcommand>> = {
  mounttest,
  connect,
  "logs-generator": generateLogs,
  "etc-hosts": show("/etc/hosts", (text) => text),
  "dns-suffix": show("/etc/resolv.conf", (text) => `${parseResolvConf(text).search.join(",")}\n`),
  "dns-server-list": show("/etc/resolv.conf", (text) => `${parseResolvConf(text).servers.join(",")}\n`),
  *"entrypoint-tester"({ file, args }) {
    yield* print(`[${[file, ...args].join(" ")}]\n`)
    return 0
  },
}

export const agnhost: Tool = function* (invocation) {
  const [name = ""] = invocation.args
  const subcommand = Object.hasOwn(subcommands, name) ? subcommands[name] : undefined
  return subcommand ? yield* subcommand(invocation) : "serve"
}

function* connect({ args }: Invocation): Running<number> {
  const { flags } = yield* toolFlags(args, [...flagsOfType("text", "protocol"), ...flagsOfType("duration", "timeout")])
  if (flags.text("protocol", "tcp") !== "tcp") return yield* fail("agnhost connect: UDP and SCTP are not simulated")
  const [, host, port] = args.map((word) => /^([\w.-]+):(\d{1,5})$/.exec(word)).find(Boolean) ?? []
  if (host === undefined) return yield* fail("Error: accepts 1 arg(s), host:port")
  const limitMicros = parseDuration(flags.text("timeout"))
  const request = { type: "container/connect" } as const
  const result = yield* call({
    host,
    port: Number(port),
    request,
    ownResolver: true,
    ...(limitMicros ? { limitMicros: delayOf(limitMicros) } : {}),
  })
  if (result.type === "done") return 0
  if (result.why === "unresolved") return yield* fail(`DNS: lookup ${host}: no such host`)
  if (result.why === "timeout" || result.why === "refused") return yield* fail(result.why.toUpperCase())
  return yield* fail(`OTHER: dial tcp ${result.address}:${port}: connect: no route to host`)
}

function* generateLogs({ args, process }: Invocation): Running<number> {
  const { flags } = yield* toolFlags(args, [
    ...flagsOfType("whole", "log-lines-total,t"),
    ...flagsOfType("duration", "run-duration,d"),
  ])
  const total = flags.int("log-lines-total", 0)
  const duration = parseDuration(flags.text("run-duration")) ?? 0
  if (!(total > 0)) return yield* fail(`Invalid total number of lines: ${total}`, 255)
  if (duration <= 0) return yield* fail("Invalid duration: 0s", 255)
  for (let id = 0; id < total; id++) {
    const random = hashString(`${process.container} ${id}`) >>> 0
    const method = ["GET", "POST", "PUT"][random % 3]
    const namespace = ["kube-system", "default", "ns"][(random >>> 8) % 3]
    const url = `/api/v1/namespaces/${namespace}/pods/${random.toString(36).slice(0, 4)}`
    yield* print(`${stamps.micro} ${id} ${method} ${url} ${200 + (random % 400)}\n`)
    yield* sleep(delayOf(duration / total))
  }
  return 0
}
