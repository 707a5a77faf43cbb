// The plain HTTP requests of a class: joining, and downloading work.
import { createReadStream } from "node:fs"
import type { IncomingHttpHeaders, IncomingMessage, RequestListener, ServerResponse } from "node:http"
import { pipeline } from "node:stream/promises"
import { classPaths, type ClassLimits, type Joined, type Refusal } from "../../worker/protocol/live-class.ts"
import { isSameToken } from "../serve/token.ts"
import { pathOf } from "../site/server.ts"
import type { ClassFolder } from "./class-folder.ts"
import type { Roster } from "./roster.ts"
import { isOwnHost, isOwnOrigin, type KnownNames } from "./origins.ts"
import { RateLimit } from "./rate-limit.ts"
import { readJoinRequest } from "./read-message.ts"

export interface ClassContext {
  readonly folder: ClassFolder
  readonly roster: Roster
  readonly names: KnownNames
  readonly limits: ClassLimits
  /** Tells the instructor that a request was refused for its host or its origin. */
  readonly explainRefusal: (headers: IncomingHttpHeaders) => void
}

const joinBytesMax = 2_000

const statuses: Partial<Record<Refusal, number>> = {
  unknownCode: 403,
  unknownClass: 403,
  nameTaken: 409,
  classFull: 409,
  tooFast: 429,
  messageTooLarge: 413,
  diskFull: 507,
  notStored: 500,
}

/** Answers the routes of the class, and leaves all others to `serveSite`. */
export function classRoutes(context: ClassContext, serveSite: RequestListener): RequestListener {
  const joins = new RateLimit(context.limits.joinsPerMinute)
  return (request, response) => {
    const forbid = (why: string): void => {
      context.explainRefusal(request.headers)
      response.writeHead(403, { "content-type": "text/plain; charset=utf-8" }).end(`403 Forbidden: ${why}.\n`)
    }
    if (!isOwnHost(request.headers, context.names))
      return forbid("this server does not know its address by that name. Start it with --url ADDRESS")
    const path = pathOf(request)
    response.setHeader("x-frame-options", "SAMEORIGIN")
    if (path === classPaths.join && request.method === "POST") {
      if (!isOwnOrigin(request.headers, context.names)) return forbid("the request is from another site")
      if (!joins.allows(request.socket.remoteAddress ?? "")) return respond(response, "tooFast")
      return void join(context, request).then(
        (result) => respond(response, result),
        () => response.destroy(),
      )
    }
    if (request.method === "GET" && `${path}/`.startsWith(`${classPaths.work}/`))
      return void sendWork(context, request, response, path.slice(classPaths.work.length + 1))
    // Their names have a hash. Without HTTPS, only the browser's cache can keep them while the server is away.
    if (path.startsWith("assets/")) response.setHeader("cache-control", "max-age=31536000, immutable")
    serveSite(request, response)
  }
}

async function join({ roster }: ClassContext, request: IncomingMessage): Promise<Joined | Refusal> {
  let body = ""
  for await (const chunk of request.setEncoding("utf8").iterator({ destroyOnReturn: false })) {
    body += String(chunk)
    if (body.length > joinBytesMax) return "messageTooLarge"
  }
  const read = readJoinRequest(body)
  return read ? roster.join(read) : "invalid"
}

/** A student gets only their own file, and only the instructor can name one. */
async function sendWork(
  { roster, folder }: ClassContext,
  request: IncomingMessage,
  response: ServerResponse,
  id: string,
): Promise<void> {
  const credential = /^Bearer (\S+)$/.exec(request.headers.authorization ?? "")?.[1] ?? ""
  if (id !== "" && !isSameToken(credential, folder.settings.token)) return respond(response, "unknownCode")
  const student = id === "" ? roster.withCode(credential) : roster.withId(id)
  if (!student && id === "") return respond(response, "unknownCode")
  if (student) await roster.check(student)
  if (!student?.file.stats) return void response.writeHead(404, { "cache-control": "no-store" }).end()
  response.writeHead(200, jsonHeaders)
  pipeline(createReadStream(student.file.path), response).catch(() => response.destroy())
}

const jsonHeaders = {
  "content-type": "application/json",
  "cache-control": "no-store",
  "x-content-type-options": "nosniff",
}

function respond(response: ServerResponse, result: Joined | Refusal): void {
  if (typeof result !== "string") return void response.writeHead(200, jsonHeaders).end(JSON.stringify(result))
  response
    .writeHead(statuses[result] ?? 400, { ...jsonHeaders, connection: "close" })
    .end(JSON.stringify({ type: "refused", reason: result }))
}
