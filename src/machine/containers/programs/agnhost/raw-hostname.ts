// agnhost serve-hostname with --tcp or --udp answers whatever it receives with the host name, without HTTP.
import type { Handler, Server } from "../servers/handler.ts"
import { goFlags } from "../tools/options.ts"

const hostnameOf = ({ config }: Server<undefined>): string => config.env["HOSTNAME"] ?? ""

export const rawHostname: Handler<undefined> = {
  protocol: "text",
  start(server) {
    const flags = goFlags(server.config.argv)
    const port = Number(flags["port"] ?? 9376)
    if (flags["tcp"] === "true") server.listen([port])
    if (flags["udp"] === "true") server.listenUdp(port)
  },
  request: (server, request) => server.respond(request, { type: "said", text: hostnameOf(server) }),
  datagram: hostnameOf,
  terminate: (server) => server.exit(0),
}
