// The haproxy image. It sends HTTP requests to the servers of a port in turn. With rules, checks or TLS it only listens.
import { hostHeaderOf } from "../../../net/web.ts"
import { seconds } from "../../../../core/base/time.ts"
import { http, loopback, portOf, type Handler, type IncomingHttp } from "./handler.ts"
import { bindError } from "../../security.ts"
import { serverOptions } from "../../../options/server.ts"
import { isLoopbackName } from "../calls.ts"

/** -W and -db keep it in the foreground, where it always is. */
const spec = { valued: "f", noEffect: { flags: "Wdb" } }

interface Frontend {
  readonly port: number
  readonly servers: readonly { readonly host: string; readonly port: number }[]
  readonly turn: number
}

interface Memory {
  readonly frontends: readonly Frontend[]
  /** Set if the configuration has a line that could change where a request goes. */
  readonly refusal: string | undefined
}

const plainLine =
  /^(global|defaults|daemon|(listen|frontend|backend|default_backend|mode) \S+|(timeout|maxconn|log) .*|option (httplog|tcplog|dontlognull)|balance roundrobin|bind (\*|0\.0\.0\.0)?:\d+|server \S+ [\w.-]+:\d{1,5}( maxconn \d+)?)$/

const limits =
  "Orrery: HAProxy forwards only HTTP. Its logs, timeouts, limits and checks at startup are not simulated\n"

function parse(text: string): Memory {
  const lines = text.split("\n").map((line) => line.replace(/#.*/, "").trim().replaceAll(/\s+/g, " "))
  const sections = lines.join("\n").split(/^(?=listen |frontend |backend )/m)
  const frontends = sections.flatMap((section) => {
    const name = /^default_backend (\S+)/m.exec(section)?.[1]
    const backend = sections.find((each) => each.startsWith(`backend ${name}\n`)) ?? section
    const servers = Array.from(backend.matchAll(/^server \S+ (\S+):(\d+)/gm), ([, host = "", port]) => ({
      host,
      port: Number(port),
    }))
    return Array.from(section.matchAll(/^bind \S*:(\d+)/gm), ([, port]) => ({ port: Number(port), servers, turn: 0 }))
  })
  const other = lines.find((line) => line !== "" && !plainLine.test(line))
  return { frontends, refusal: other && `Orrery: "${other}" is not simulated, so HAProxy forwards nothing\n` }
}

const unavailable = http(503, "No server is available to handle this request.\n")

export const haproxy: Handler<Memory, IncomingHttp> = {
  start(server) {
    const { value, notice } = serverOptions(server.config.argv.slice(1), spec)
    if (notice !== "") server.log(notice)
    const file = value("f") ?? ""
    const text = server.files.read(file)
    if (text === undefined)
      return server.exit(
        1,
        `[ALERT]    (1) : config : Cannot open configuration file/directory ${file} : No such file or directory\n`,
      )
    server.memory = parse(text)
    const taken = server.listen(server.memory.frontends.map(({ port }) => port))
    if (taken)
      server.exit(
        1,
        `[ALERT]    (1) : cannot bind socket (${bindError(server.config.security, taken)}) for [0.0.0.0:${taken}].\n`,
      )
    else server.log(server.memory.refusal ?? limits)
  },
  http(server, incoming) {
    const { frontends, refusal } = server.memory
    if (refusal) return server.respond(incoming, http(501, refusal))
    const frontend = frontends.find(({ port }) => port === portOf(incoming))
    const target = frontend?.servers[frontend.turn % frontend.servers.length]
    if (!target) return server.respond(incoming, unavailable)
    server.tally({
      refusal,
      frontends: frontends.map((each) => (each === frontend ? { ...each, turn: each.turn + 1 } : each)),
    })
    const {
      type,
      path,
      agent,
      method = "GET",
      host = hostHeaderOf(target.host, target.port),
      headers = {},
      body = "",
    } = incoming
    const request = {
      type,
      path,
      agent,
      method,
      host,
      headers,
      body,
      client: isLoopbackName(target.host) ? loopback : "",
    }
    server.call({ type: "call", ...target, request, limitMicros: seconds(30) }, incoming)
  },
  called: (server, incoming, result) =>
    server.respond(
      incoming,
      result.type === "done" && result.response?.type === "http" ? result.response : unavailable,
    ),
  terminate: (server) => server.exit(0),
}
