// agnhost porter answers on each port that a variable such as SERVE_PORT_80 names, with that variable's value.
import { serverCertificate } from "../../../../core/api/x509/server-certificates.ts"
import { http, portOf, type Handler, type Server } from "../servers/handler.ts"

type Porter = Server<undefined>

const valueOf = ({ config: { env } }: Porter, kind: "" | "TCP_" | "UDP_" | "TLS_", port: number): string | undefined =>
  env[`SERVE_${kind}PORT_${port}`]

const portsOf = ({ config }: Porter, pattern: RegExp): readonly number[] =>
  Object.keys(config.env).flatMap((name) => (pattern.test(name) ? Number(name.replace(/\D/g, "")) : []))

export const porter: Handler<undefined> = {
  start(server) {
    for (const port of portsOf(server, /^SERVE_(TCP_|TLS_)?PORT_\d+$/)) server.listen([port])
    for (const port of portsOf(server, /^SERVE_UDP_PORT_\d+$/)) server.listenUdp(port)
  },
  handshake: (server, port) =>
    valueOf(server, "TLS_", port) === undefined
      ? "plain HTTP"
      : { certificate: serverCertificate([["O", "Acme Co"]], ["example.com"], server.clock - server.uptimeMicros) },
  http(server, request) {
    const port = portOf(request)
    const secure = valueOf(server, "TLS_", port)
    const text = secure ?? valueOf(server, "", port) ?? valueOf(server, "TCP_", port) ?? ""
    if (secure !== undefined && !request.tls)
      return server.respond(request, http(400, "Client sent an HTTP request to an HTTPS server.\n"))
    if (!server.config.argv.includes("--json-response")) return server.respond(request, http(200, text))
    const json = JSON.stringify({ Method: request.method ?? "GET", Body: text })
    server.respond(request, http(200, json, { "content-type": "application/json" }))
  },
  datagram: (server, { port }) => valueOf(server, "UDP_", port),
  terminate: (server) => server.exit(2),
}
