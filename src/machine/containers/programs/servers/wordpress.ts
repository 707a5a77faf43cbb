// WordPress, simulated only as far as connecting to its database.
import { seconds } from "../../../../core/base/time.ts"
import { replyIn } from "../calls.ts"
import type { SqlReply, SqlRequest } from "../sql/storage.ts"
import { http, type Handler, type IncomingHttp } from "./handler.ts"
import { mayBind } from "../../security.ts"

const installer = "/wp-admin/install.php"

export const wordpress: Handler<undefined, IncomingHttp> = {
  start(server) {
    if (server.listen([80]))
      server.exit(
        1,
        `${mayBind(server.config.security, 80) ? "(98)Address already in use" : "(13)Permission denied"}: AH00072: make_sock: could not bind to address 0.0.0.0:80\n`,
      )
    else server.log("AH00094: Command line: 'apache2 -D FOREGROUND'\n")
  },
  http(server, request) {
    const { env } = server.config
    const [host = "", port] = (env["WORDPRESS_DB_HOST"] ?? "mysql").split(":")
    // Old images created the database as root when these variables were not set.
    const message: SqlRequest = {
      user: env["WORDPRESS_DB_USER"] ?? "root",
      password: env["WORDPRESS_DB_PASSWORD"] ?? "",
      database: env["WORDPRESS_DB_NAME"] ?? "",
      statement: "",
    }
    const login = { type: "container/request", protocol: "mysql", message } as const
    server.call({ type: "call", host, port: Number(port) || 3306, limitMicros: seconds(60), request: login }, request)
  },
  called(server, request, result) {
    const reply = replyIn<SqlReply>(result)
    if (!reply || !("command" in reply))
      return server.respond(request, http(500, "<h1>Error establishing a database connection</h1>\n"))
    const page =
      "<title>WordPress &rsaquo; Installation</title>\n<p>Orrery: installing WordPress is not simulated.</p>\n"
    server.respond(request, request.path === installer ? http(200, page) : http(302, "", { location: installer }))
  },
  terminate: (server) => server.exit(0),
}
