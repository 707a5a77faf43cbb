// The servers of agnhost that keep state or look at the request.
import { parseDuration } from "../../../../core/base/duration.ts"
import { formatMicroTime, type Instant } from "../../../../core/base/instant.ts"
import { seconds } from "../../../../core/base/time.ts"
import type { WebResponse } from "../../../net/web.ts"
import { stamps } from "../../logs.ts"
import { errnoOf, microsOf, type Call } from "../calls.ts"
import { goListenError, headersOf, http, parameterOf, portOf, splitTarget } from "../servers/handler.ts"
import type { Handler, IncomingHttp, Server } from "../servers/handler.ts"
import { flagsOf } from "./flags.ts"

interface Dial {
  readonly type: "dial"
  readonly request: IncomingHttp
  readonly responses: readonly string[]
  readonly errors: readonly string[]
}

type Pending = Dial | { readonly type: "exit"; readonly code: number }
type Netexec = Server<{ readonly terminating: boolean }, Pending>

const dialTriesMax = 100

export const netexec: Handler<Netexec["memory"], Pending> = {
  start(server) {
    const port = flagsOf("netexec", server.config).int("http-port", 8080)
    server.memory = { terminating: false }
    if (server.listen([port])) server.exit(1, `${stamps.error} ${goListenError(server.config, port)}`)
    else server.log(`${stamps.error} Started HTTP server on port ${port}\n`)
    const udpPort = flagsOf("netexec", server.config).int("udp-port", 8081)
    if (udpPort > 0 && server.listenUdp(udpPort)) server.log(`${stamps.error} Started UDP server on port  ${udpPort}\n`)
  },
  datagram({ config }, { text, client }) {
    const [command = "", ...words] = text.trim().split(" ")
    if (command.toLowerCase() === "hostname") return config.env["HOSTNAME"]
    if (command.toLowerCase() === "clientip") return client
    return command === "echo" ? words.join(" ") : undefined
  },
  http(server, request) {
    const [path, query] = splitTarget(flagsOf("netexec", server.config).text("http-override", request.path))
    server.log(`${stamps.error} GET ${path}${path === "/echo" ? `?msg=${parameterOf(query, "msg")}` : ""}\n`)
    if (path !== "/dial") return server.respond(request, netexecPage(server, request, path, query))
    if (!/^(http|udp)?$/.test(parameterOf(query, "protocol")))
      return server.respond(request, http(501, "Orrery: /dial over SCTP is not simulated\n"))
    dial(server, { type: "dial", request, responses: [], errors: [] })
  },
  called(server, pending, result) {
    if (pending.type !== "dial") return
    if (result.type === "failed") {
      const network = pending.request.path.includes("protocol=udp") ? "udp" : "tcp"
      const why = result.why === "unresolved" ? "no such host" : errnoOf(result.why).text.toLowerCase()
      return dial(server, { ...pending, errors: [...pending.errors, `dial ${network} ${result.address}: ${why}`] })
    }
    const { response } = result
    const body = response?.type === "http" ? response.body : response?.type === "said" ? response.text : ""
    dial(server, { ...pending, responses: [...pending.responses, body] })
  },
  timer: (server, pending) => server.exit(pending.type === "exit" ? pending.code : 0),
  terminate(server) {
    server.memory = { terminating: true }
    server.after("exit", microsOf(flagsOf("netexec", server.config).text("delay-shutdown"), 0), {
      type: "exit",
      code: 0,
    })
  },
}

function netexecPage(server: Netexec, request: IncomingHttp, path: string, query: string): WebResponse {
  const { env, address } = server.config
  const code = (usual: number): number =>
    /^\d{1,3}$/.test(parameterOf(query, "code")) ? Number(parameterOf(query, "code")) : usual
  switch (path) {
    case "/hostname":
    case "/hostName":
      return http(200, env["HOSTNAME"] ?? "")
    case "/clientip":
      return http(200, `${server.clientOf(request)}:${server.clientPortOf(request)}`)
    case "/serverport":
      return http(200, String(portOf(request)))
    case "/header": {
      const key = parameterOf(query, "key").toLowerCase()
      const headers = Object.entries(headersOf(request, address))
      if (key === "")
        return http(200, JSON.stringify(Object.fromEntries(headers.map(([name, value]) => [name, [value]]))))
      return http(200, headers.find(([name]) => name === key)?.[1] ?? "")
    }
    case "/echo":
      return http(code(200), parameterOf(query, "msg"))
    case "/healthz":
      return http(200, "")
    case "/readyz":
      return server.memory.terminating ? http(503, "shutting down") : http(200, "ok")
    case "/redirect":
      return http(code(302), "", { location: parameterOf(query, "location") })
    case "/exit":
    case "/shutdown":
      server.after("exit", parseDuration(parameterOf(query, "wait")) ?? 1_000, { type: "exit", code: code(0) })
      return http(200, "")
    case "/shell":
    case "/upload":
      return http(501, `Orrery: ${path} is not simulated\n`)
    default:
      return http(
        200,
        `NOW: ${formatMicroTime(server.clock as Instant)
          .replace("T", " ")
          .replace("Z", " +0000 UTC")}`,
      )
  }
}

/** Sends the next request for /dial, or reports the results. */
function dial(server: Netexec, pending: Dial): void {
  const { request, responses, errors } = pending
  const parameter = (name: string): string => parameterOf(splitTarget(request.path)[1], name)
  if (responses.length + errors.length >= Math.min(Number(parameter("tries")) || 1, dialTriesMax)) {
    const report = { ...(errors.length > 0 ? { errors } : {}), ...(responses.length > 0 ? { responses } : {}) }
    return server.respond(request, http(200, JSON.stringify(report)))
  }
  const onward: Call["request"] =
    parameter("protocol") === "udp"
      ? { type: "udp", text: parameter("request") }
      : { type: "container/get", path: `/${parameter("request")}`, agent: "Go-http-client/1.1", client: "" }
  const port = Number(parameter("port")) || 80
  server.call(
    { type: "call", host: parameter("host"), port, limitMicros: seconds(5), request: onward, ownResolver: true },
    pending,
  )
}

export const grpcHealth: Handler<{ readonly serving: boolean }, "unhealthy"> = {
  start(server) {
    const flags = flagsOf("grpc-health-checking", server.config)
    const delay = flags.int("delay-unhealthy-sec", -1)
    server.memory = { serving: true }
    const taken = server.listen([flags.int("port", 5000), flags.int("http-port", 8080)])
    if (taken) server.exit(1, `${stamps.error} ${goListenError(server.config, taken)}`)
    else if (delay >= 0) server.after("unhealthy", microsOf(String(delay), 0), "unhealthy")
  },
  health: ({ memory }) => (memory.serving ? "serving" : "not serving"),
  http(server, request) {
    const isKnown = request.path === "/make-serving" || request.path === "/make-not-serving"
    if (isKnown) server.memory = { serving: request.path === "/make-serving" }
    server.respond(request, isKnown ? http(200, "") : http(404, "404 page not found\n"))
  },
  timer(server) {
    server.memory = { serving: false }
  },
  terminate: (server) => server.exit(2),
}
