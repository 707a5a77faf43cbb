// agnhost guestbook: a frontend, a primary that stores values, and replicas that the primary keeps up to date.
import { seconds } from "../../../../core/base/time.ts"
import { parseData } from "../servers/data-directory.ts"
import {
  goListenError,
  http,
  parameterOf,
  splitTarget,
  type Handler,
  type IncomingHttp,
  type Server,
} from "../servers/handler.ts"
import { flagsOf } from "./flags.ts"

interface Memory {
  readonly values: Readonly<Record<string, string>>
  readonly replicas: readonly string[]
}

type Pending = "register" | "replicate" | IncomingHttp
type Guestbook = Server<Memory, Pending>

function send(server: Guestbook, host: string, path: string, tag: Pending): void {
  const port = flagsOf("guestbook", server.config).int("backend-port", 6379)
  const request = { type: "container/get", path, agent: "Go-http-client/1.1", client: "" } as const
  server.call({ type: "call", host, port, limitMicros: seconds(5), request, ownResolver: true }, tag)
}

function listen(server: Guestbook): void {
  const port = flagsOf("guestbook", server.config).int("http-port", 80)
  if (server.listen([port])) server.exit(1, goListenError(server.config, port))
}

/** A replica listens once the primary has sent it the values. */
function register(server: Guestbook): void {
  const primary = flagsOf("guestbook", server.config).text("replicaof")
  if (primary) send(server, primary, `/register?host=${server.config.address}`, "register")
  else listen(server)
}

export const guestbook: Handler<Memory, Pending> = {
  start(server) {
    server.memory = { values: {}, replicas: [] }
    register(server)
  },
  timer: register,
  http(server, request) {
    const [path, query] = splitTarget(request.path)
    const { values, replicas } = server.memory
    const key = parameterOf(query, "key")
    const reply = (body: object): void => server.respond(request, http(200, JSON.stringify(body)))
    if (path === "/guestbook") {
      const isRead = parameterOf(query, "cmd") === "get"
      send(server, isRead ? "agnhost-replica" : "agnhost-primary", `/${isRead ? "get" : "set"}?${query}`, request)
    } else if (path === "/get") reply({ data: key === "" ? values : Object.hasOwn(values, key) ? values[key] : "" })
    else if (path === "/set") {
      server.memory = { replicas, values: { ...values, [key]: parameterOf(query, "value") } }
      for (const replica of replicas) send(server, replica, request.path, "replicate")
      reply({ message: "Updated" })
    } else if (path === "/register") {
      server.memory = { values, replicas: [...new Set([...replicas, parameterOf(query, "host")])] }
      reply({ data: values })
    } else server.respond(request, http(404, "404 page not found\n"))
  },
  called(server, pending, result) {
    const response = result.type === "done" && result.response?.type === "http" ? result.response : undefined
    if (pending === "replicate") return
    if (pending !== "register") return server.respond(pending, response ?? http(417, "the backend did not answer\n"))
    const sent = parseData<{ data: Memory["values"] }>(response?.body ?? "", ({ data }) => data instanceof Object)
    if (!sent) return server.after("register", seconds(1), "register")
    server.memory = { ...server.memory, values: sent.data }
    listen(server)
  },
  terminate: (server) => server.exit(2),
}
