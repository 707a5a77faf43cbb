// MongoDB's shells, as far as probes and first checks use them. The server stores no documents.
import { errnoOf } from "../calls.ts"
import { flag, parseOptions, valued } from "./options.ts"
import { call, fail, print, readLine, type Running, type Tool } from "./tool.ts"

const known = [
  ...["--eval", "--host", "--port", "--authenticationDatabase"].map((name) => valued(name)),
  valued("--username", "-u"),
  valued("--password", "-p"),
  flag("--quiet"),
  flag("--norc"),
]

const ping = /^db\.(adminCommand|runCommand)\((["']ping["']|\{["']?ping["']?:(1|true)\})\)/
const hello = /^db\.(hello\(\)\.isWritablePrimary|isMaster\(\)\.ismaster)$/

/** What the shell prints for a statement. Undefined if it is not simulated. */
function evaluate(statement: string, isLegacy: boolean): string | undefined {
  const code = statement.replaceAll(/\s|;$/g, "")
  const afterPing = ping.test(code) ? code.replace(ping, "") : undefined
  if (afterPing === "") return isLegacy ? '{ "ok" : 1 }' : "{ ok: 1 }"
  if (afterPing === ".ok" || code === "db.stats().ok" || code === "db.serverStatus().ok") return "1"
  return hello.test(code) ? "true" : undefined
}

function* run(statement: string, file: string): Running<number> {
  const result = evaluate(statement, file.endsWith("mongo"))
  if (result === undefined)
    return yield* fail(`${file}: this statement is not simulated. Only db.adminCommand("ping") and similar checks are`)
  yield* print(`${result}\n`)
  return 0
}

export const mongosh: Tool = function* ({ file, args, tty }) {
  const { values, operands, unknown } = parseOptions(args, known)
  if (unknown !== undefined) return yield* fail(`${file}: the option ${unknown} is not simulated`)
  // A bare word names a database, not a host.
  const target = values["--host"] ?? operands.find((word) => /[:/.]/.test(word)) ?? "127.0.0.1"
  const [, host = "", given] = /^(?:mongodb:\/\/)?(?:[^@]*@)?([^:/,?]*)(?::(\d+))?/.exec(target) ?? []
  const port = Number(values["--port"] ?? given ?? 27_017)
  if (!(Number.isInteger(port) && port > 0 && port < 65_536)) return yield* fail(`${file}: invalid port`)
  const result = yield* call({ host, port, request: { type: "container/connect" }, limitMicros: 30_000_000 })
  if (result.type === "failed") {
    if (result.why === "unresolved") return yield* fail(`MongoNetworkError: getaddrinfo ENOTFOUND ${host}`)
    const why = result.why === "refused" ? "ECONNREFUSED" : errnoOf(result.why).text
    return yield* fail(`MongoNetworkError: connect ${why} ${host}:${port}`)
  }
  if (values["--username"] !== undefined || target.includes("@"))
    yield* fail("Orrery: MongoDB's passwords are not checked")
  if (values["--eval"] !== undefined) return yield* run(values["--eval"], file)
  for (let code = 0; ;) {
    if (tty) yield* print("test> ")
    const line = (yield* readLine())?.trim() ?? "exit"
    if (/^(exit|quit)(\(\))?$/.test(line)) return tty ? 0 : code
    if (line !== "") code = yield* run(line, file)
  }
}
