// Docker's example voting app: `vote` queues votes in Redis, `worker` moves them to PostgreSQL, and `result` counts
// them. As in the original, the host names "redis" and "db" and the database's password are fixed.
import { hashString } from "../../../../core/base/hash.ts"
import { escapeHtml } from "../../../../core/base/html.ts"
import { seconds } from "../../../../core/base/time.ts"
import { errnoOf, replyIn, type Call, type CallResult } from "../calls.ts"
import { isError, type RedisReply, type RedisRequest } from "../redis/protocol.ts"
import type { SqlReply, SqlRequest } from "../sql/storage.ts"
import { http, parameterOf, splitTarget, type Handler, type IncomingHttp, type Server } from "./handler.ts"
import { htmlResponse, samplePage } from "./sample-page.ts"

const limitMicros = seconds(5)

// Simplified: every write copies a table or a list, so both are kept short however long simulated users vote. These
// users send no cookies and are a fixed number of voters, and a full queue drops its oldest vote.
const simulatedVoters = 100
const queueMax = 200

function redisCall(...words: readonly string[]): Call {
  const message: RedisRequest = { words, database: 0, password: null }
  const request = { type: "container/request", protocol: "redis", message } as const
  return { type: "call", host: "redis", port: 6379, limitMicros, request }
}

function sqlCall(statement: string): Call {
  const message: SqlRequest = { user: "postgres", password: "postgres", database: "postgres", statement }
  const request = { type: "container/request", protocol: "postgres", message } as const
  return { type: "call", host: "db", port: 5432, limitMicros, request }
}

/** Why a call to Redis or PostgreSQL did not get through, if it did not. */
function connectionError(result: CallResult): string | undefined {
  if (result.type === "failed")
    return result.why === "unresolved" ? "Name or service not known" : errnoOf(result.why).text
  const reply = replyIn<RedisReply | SqlReply>(result)
  if (reply === undefined) return "unexpected reply"
  if (typeof reply === "object" && reply !== null && "denied" in reply) return reply.denied
  return isError(reply as RedisReply) ? (reply as { readonly error: string }).error : undefined
}

function listen(server: Server<undefined, IncomingHttp>): void {
  if (server.listen([80])) server.exit(1, "cannot listen on port 80\n")
  else server.log("Listening on port 80\n")
}

const notFound = http(404, "<h1>Not Found</h1>\n")
const choiceIn = ({ body = "" }: IncomingHttp): string => parameterOf(body, "vote")
const voterOf = ({ headers }: IncomingHttp): string | undefined =>
  /\bvoter_id=(\w+)/.exec(headers?.["cookie"] ?? "")?.[1]

function respondWithBallot(server: Server<undefined, IncomingHttp>, request: IncomingHttp): void {
  const { OPTION_A = "Cats", OPTION_B = "Dogs", HOSTNAME = "" } = server.config.env
  const [a, b] = [escapeHtml(OPTION_A), escapeHtml(OPTION_B)]
  const button = (value: string, label: string): string =>
    `<button name="vote" value="${value}"${choiceIn(request) === value ? ` disabled>&check; ` : ">"}${label}</button>`
  const content = `<h1>${a} vs ${b}!</h1>
<form method="post">${button("a", a)} ${button("b", b)}</form>
<p>You can change your vote.</p>
<p>Processed by container ID ${escapeHtml(HOSTNAME)}</p>`
  const cookie = { "set-cookie": `voter_id=${voterOf(request)}; Path=/` }
  server.respond(request, htmlResponse(200, samplePage(`${a} vs ${b}!`, "#0e7490", content), cookie))
}

export const votingVote: Handler<undefined, IncomingHttp> = {
  start: listen,
  http(server, given) {
    if (splitTarget(given.path)[0] !== "/") return server.respond(given, notFound)
    const hash = hashString(`${server.config.container} ${server.now}`) >>> 0
    const voter =
      voterOf(given) ?? (given.agent.startsWith("orrery-traffic/") ? hash % simulatedVoters : hash).toString(16)
    const request = { ...given, headers: { cookie: `voter_id=${voter}` } }
    if (request.method !== "POST") return respondWithBallot(server, request)
    server.log(`Received vote for ${choiceIn(request)}\n`)
    server.call(redisCall("rpush", "votes", JSON.stringify({ voter_id: voter, vote: choiceIn(request) })), request)
  },
  called(server, request, result) {
    const error = connectionError(result)
    const queued = replyIn<RedisReply>(result)
    if (typeof queued === "number" && queued > queueMax) return server.call(redisCall("lpop", "votes"), request)
    if (error === undefined) return respondWithBallot(server, request)
    server.log(`Error connecting to redis:6379: ${error}\n`)
    server.respond(request, htmlResponse(500, "<h1>Internal Server Error</h1>\n"))
  },
  terminate: (server) => server.exit(0),
}

/** The real page gets its figures over a WebSocket. This one counts them for each request. */
export const votingResult: Handler<undefined, IncomingHttp> = {
  start: listen,
  http(server, request) {
    if (splitTarget(request.path)[0] === "/") server.call(sqlCall("select vote from votes"), request)
    else server.respond(request, notFound)
  },
  called(server, request, result) {
    const error = connectionError(result)
    if (error !== undefined) server.log(`Waiting for db: ${error}\n`)
    const reply = replyIn<SqlReply>(result)
    const votes = reply && "rows" in reply ? reply.rows.flat() : []
    const share = (choice: string, label: string): string => {
      const percent = votes.length === 0 ? 50 : (100 * votes.filter((each) => each === choice).length) / votes.length
      return `<p>${label} ${percent.toFixed(1)}%<br><progress max="100" value="${percent}"></progress></p>`
    }
    const total = votes.length === 0 ? "No votes yet" : votes.length === 1 ? "1 vote" : `${votes.length} votes`
    const content = `<h1>Result</h1>\n${share("a", "Cats")}\n${share("b", "Dogs")}\n<p>${total}</p>`
    server.respond(request, htmlResponse(200, samplePage("Cats vs Dogs: result", "#7e22ce", content)))
  },
  terminate: (server) => server.exit(0),
}

/** The worker's next step, or the one whose reply it waits for. */
type Step =
  | { readonly type: "create" | "pop" }
  | { readonly type: "insert" | "update"; readonly voter: string; readonly vote: string }

/** The real worker polls ten times a second. */
const pollInterval = seconds(1)

function callFor(step: Step): Call {
  if (step.type === "insert") return sqlCall(`insert into votes (id, vote) values ('${step.voter}', '${step.vote}')`)
  if (step.type === "update") return sqlCall(`update votes set vote = '${step.vote}' where id = '${step.voter}'`)
  return step.type === "pop"
    ? redisCall("lpop", "votes")
    : sqlCall("create table if not exists votes (id varchar(255) not null unique, vote varchar(255) not null)")
}

const take = (server: Server<undefined, Step>, step: Step): void => server.call(callFor(step), step)

export const votingWorker: Handler<undefined, Step> = {
  start: (server) => take(server, { type: "create" }),
  timer: take,
  called(server, step, result) {
    const error = connectionError(result)
    if (error !== undefined) {
      server.log(`Waiting for ${step.type === "pop" ? "redis" : "db"}: ${error}\n`)
      return server.after("poll", pollInterval, step)
    }
    if (step.type === "pop") {
      const queued = replyIn<RedisReply>(result)
      const [, voter, vote = ""] =
        /"voter_id": ?"(\w+)", ?"vote": ?"(\w+)"/.exec(typeof queued === "string" ? queued : "") ?? []
      if (voter === undefined) return server.after("poll", pollInterval, step)
      server.log(`Processing vote for '${vote}' by '${voter}'\n`)
      return take(server, { type: "insert", voter, vote })
    }
    const reply = replyIn<SqlReply>(result) as SqlReply
    if (step.type === "create") server.log("Connected to db\n")
    if (!("problem" in reply)) return take(server, { type: "pop" })
    // A voter who has voted before changes their vote.
    if (step.type === "insert" && reply.problem === "refused") return take(server, { ...step, type: "update" })
    server.exit(1, `The query failed: ${reply.problem}: ${reply.name}\n`)
  },
  terminate: (server) => server.exit(0),
}
