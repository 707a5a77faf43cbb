// The frontend of the guestbook tutorial: it writes to the Redis leader and reads from the followers.
// The real page calls guestbook.php from a script. The Browser pane runs none, so this one is a plain form.
import { escapeHtml } from "../../../../core/base/html.ts"
import { seconds } from "../../../../core/base/time.ts"
import { errnoOf, replyIn, type CallResult } from "../calls.ts"
import { isError, type RedisReply, type RedisRequest } from "../redis/protocol.ts"
import { http, parameterOf, splitTarget, type Handler, type IncomingHttp, type Server } from "./handler.ts"
import { acceptsHtml, htmlResponse, samplePage } from "./sample-page.ts"

const redisPort = 6379

/** A request that waits for Redis. Signing takes two steps: "append" reads the messages, and "redirect" stores them. */
interface Pending {
  readonly request: IncomingHttp
  readonly next: "json" | "page" | "append" | "redirect"
  readonly host: string
  readonly isWrite: boolean
}

type Guestbook = Server<undefined, Pending>

const page = (content: string): string =>
  samplePage(
    "Guestbook",
    "#b45309",
    `<h1>Guestbook</h1>
<form method="post"><input name="message" aria-label="Message" placeholder="Message" required> <button>Submit</button></form>
${content}`,
  )

function send(server: Guestbook, request: IncomingHttp, next: Pending["next"], ...words: readonly string[]): void {
  const { env } = server.config
  const isWrite = words[0] === "set"
  const role = isWrite ? "leader" : "follower"
  const host =
    env["GET_HOSTS_FROM"] === "env" ? (env[`REDIS_${role.toUpperCase()}_SERVICE_HOST`] ?? "") : `redis-${role}`
  const message: RedisRequest = { words, database: 0, password: null }
  const command = { type: "container/request", protocol: "redis", message } as const
  server.call(
    { type: "call", host, port: redisPort, limitMicros: seconds(5), request: command },
    { request, next, host, isWrite },
  )
}

function problemOf(result: CallResult, reply: RedisReply | undefined): string | undefined {
  if (result.type === "failed")
    return result.why === "unresolved" ? "Name or service not known" : errnoOf(result.why).text
  if (reply === undefined) return "Error while reading line from the server"
  return isError(reply) ? reply.error : undefined
}

export const phpGuestbook: Handler<undefined, Pending> = {
  start(server) {
    if (server.listen([80])) server.exit(1, "AH00072: make_sock: could not bind to address 0.0.0.0:80\n")
    else server.log("AH00094: Command line: 'apache2 -D FOREGROUND'\n")
  },
  http(server, request) {
    const [path, query] = splitTarget(request.path)
    const key = parameterOf(query, "key")
    if (path === "/guestbook.php")
      return parameterOf(query, "cmd") === "set"
        ? send(server, request, "json", "set", key, parameterOf(query, "value"))
        : send(server, request, "json", "get", key)
    if (path !== "/" && path !== "/index.html") return server.respond(request, http(404, "<h1>Not Found</h1>\n"))
    if (request.method === "POST") send(server, request, "append", "get", "messages")
    else if (acceptsHtml(request)) send(server, request, "page", "get", "messages")
    else server.respond(request, htmlResponse(200, page("")))
  },
  called(server, { request, next, host, isWrite }, result) {
    const reply = replyIn<RedisReply>(result)
    const problem = problemOf(result, reply)
    if (problem !== undefined) {
      const error = `Fatal error: ${problem} [tcp://${host}:${redisPort}]\n`
      const shown = htmlResponse(next === "page" ? 200 : 500, page(`<p>${escapeHtml(error)}</p>`))
      return server.respond(request, next === "json" ? http(500, error) : shown)
    }
    const messages = typeof reply === "string" ? reply.split(",").filter(Boolean) : []
    if (next === "append") {
      const value = [...messages, parameterOf(request.body ?? "", "message")].join(",")
      send(server, request, "redirect", "set", "messages", value)
    } else if (next === "redirect") server.respond(request, http(303, "", { location: "./" }))
    else if (next === "page")
      server.respond(request, htmlResponse(200, page(messages.map((each) => `<p>${escapeHtml(each)}</p>`).join("\n"))))
    else {
      const body = isWrite ? '{"message": "Updated"}' : `{"data": ${JSON.stringify(reply ?? "")}}`
      server.respond(request, http(200, body, { "content-type": "application/json" }))
    }
  },
  terminate: (server) => server.exit(0),
}
