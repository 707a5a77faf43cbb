// The shop's API. It keeps products and orders in PostgreSQL, and carts in Redis.
import { isObject, type Json } from "../../../../core/base/json.ts"
import { millis } from "../../../../core/base/time.ts"
import type { WebResponse } from "../../../net/web.ts"
import { replyIn, type Call } from "../calls.ts"
import { isError, type RedisReply, type RedisRequest } from "../redis/protocol.ts"
import { http, splitTarget, type IncomingHttp } from "../servers/handler.ts"
import { postgresProblems } from "../sql/postgres-client.ts"
import type { SqlReply, SqlRequest } from "../sql/storage.ts"
import { initialProducts, type Product } from "./catalog.ts"
import { failureOf, shopHandler, type Scope, type Work } from "./service.ts"
import { numeric, port } from "./settings.ts"
import { hashString } from "../../../../core/base/hash.ts"

/** Ends a request with an error status. The cause is in the log. */
class RequestError extends Error {
  readonly status: number

  constructor(status: number, message: string) {
    super(message)
    this.status = status
  }
}

type Rows = readonly (readonly (string | null)[])[]

const json = (status: number, value: unknown): WebResponse =>
  http(status, `${JSON.stringify(value)}\n`, { "content-type": "application/json" })

const schema = [
  "create table if not exists products (id text primary key, name text, description text, cents int, stock int)",
  "create table if not exists orders (id serial primary key, items int, cents int)",
]
const seed = `insert into products values ${initialProducts
  .map(({ id, name, description, cents, stock }) => `('${id}', '${name}', '${description}', ${cents}, ${stock})`)
  .join(", ")}`

/** The bad release reads a column that no migration adds. */
const productColumns: Readonly<Record<string, string>> = {
  "1.0": "id, name, description, cents",
  "2.1": "id, name, description, cents, stock, discount",
}

/** These releases pass their probes. One fails a third of its API requests, and the other lists products slowly. */
const flakyRelease = "2.2"
const slowRelease = "2.3"

function* send({ settings }: Scope, statement: string): Work<SqlReply> {
  const { DB_HOST: host = "", DB_USER: user = "", DB_PASSWORD: password = "", DB_NAME: database = "" } = settings
  const message: SqlRequest = { user, password, database, statement }
  const call: Call = {
    type: "call",
    ownResolver: true,
    host,
    port: Number(settings["DB_PORT"]),
    limitMicros: millis(Number(settings["DB_TIMEOUT_MS"])),
    request: { type: "container/request", protocol: "postgres", message },
  }
  const result = yield call
  return replyIn<SqlReply>(result) ?? { denied: failureOf(result, call) }
}

/** The rows of a reply. Logs an error and throws if the statement failed. */
function rowsOf(scope: Scope, reply: SqlReply): Rows {
  if ("rows" in reply) return reply.rows
  if ("command" in reply) return []
  const why = "denied" in reply ? reply.denied.replace("FATAL:  ", "") : postgresProblems[reply.problem](reply.name)
  scope.log("error", `database ${scope.settings["DB_HOST"]}:${scope.settings["DB_PORT"]}: ${why}`)
  const isUnavailable = "denied" in reply || reply.problem === "unknown database"
  throw isUnavailable ? new RequestError(503, "database unavailable") : new RequestError(500, "query failed")
}

function* migrate(scope: Scope): Work<void> {
  for (const statement of schema) rowsOf(scope, yield* send(scope, statement))
  if (rowsOf(scope, yield* send(scope, "select id from products")).length > 0) return
  // This fails on the primary key if another replica was faster.
  const seeded = yield* send(scope, seed)
  if ("command" in seeded) scope.log("info", `the database was empty; added ${seeded.affected} products`)
}

function* query(scope: Scope, statement: string): Work<Rows> {
  const reply = yield* send(scope, statement)
  if (!("problem" in reply) || reply.problem !== "unknown table") return rowsOf(scope, reply)
  scope.log("warn", `${postgresProblems[reply.problem](reply.name)}; running migrations`)
  yield* migrate(scope)
  return rowsOf(scope, yield* send(scope, statement))
}

function* cache({ settings, log }: Scope, ...words: readonly string[]): Work<RedisReply> {
  const message: RedisRequest = { words, database: 0, password: settings["CACHE_PASSWORD"] || null }
  const call: Call = {
    type: "call",
    ownResolver: true,
    host: settings["CACHE_HOST"] ?? "",
    port: Number(settings["CACHE_PORT"]),
    limitMicros: millis(Number(settings["CACHE_TIMEOUT_MS"])),
    request: { type: "container/request", protocol: "redis", message },
  }
  const result = yield call
  const reply = replyIn<RedisReply>(result)
  if (reply !== undefined && !isError(reply)) return reply
  log("warn", `cache ${call.host}:${call.port}: ${reply?.error ?? failureOf(result, call)}`)
  throw new RequestError(503, "cache unavailable")
}

function* products(scope: Scope): Work<readonly Product[]> {
  const columns = productColumns[scope.version] ?? "id, name, description, cents, stock"
  const rows = yield* query(scope, `select ${columns} from products`)
  return rows.map(([id, name, description, cents, stock]) => ({
    id: id ?? "",
    name: name ?? "",
    description: description ?? "",
    cents: Number(cents),
    ...(stock === undefined ? {} : { stock: Number(stock) }),
  }))
}

const cartOf = (scope: Scope, session: string): Work<readonly string[]> =>
  cache(scope, "lrange", `cart:${session}`, "0", "-1") as Work<readonly string[]>

function fieldOf({ body = "" }: IncomingHttp, name: string): string {
  let parsed: Json = null
  try {
    parsed = JSON.parse(body) as Json
  } catch {
    // Reported below.
  }
  const value = isObject(parsed) ? parsed[name] : undefined
  if (typeof value !== "string") throw new RequestError(400, `the body must be JSON with a string "${name}"`)
  return value
}

function* placeOrder(scope: Scope, session: string): Work<WebResponse> {
  const cart = yield* cartOf(scope, session)
  if (cart.length === 0) throw new RequestError(409, "the cart is empty")
  const offered = yield* products(scope)
  const cents = cart.reduce((sum, id) => sum + (offered.find((each) => each.id === id)?.cents ?? 0), 0)
  yield* query(scope, `insert into orders (items, cents) values (${cart.length}, ${cents})`)
  scope.log("info", `order placed: items=${cart.length} cents=${cents}`)
  yield* cache(scope, "del", `cart:${session}`)
  return json(201, { items: cart.length, cents })
}

function* dispatch(scope: Scope, request: IncomingHttp): Work<WebResponse> {
  const [path] = splitTarget(request.path)
  const session = /^\/api\/carts\/(\w+)$/.exec(path)?.[1] ?? ""
  if (scope.version === flakyRelease && path.startsWith("/api/") && hashString(scope.requestId) % 3 === 0) {
    scope.log("error", "panic recovered: runtime error: index out of range [2] with length 2 (pool.go:41)")
    throw new RequestError(500, "internal error")
  }
  switch (`${request.method ?? "GET"} ${session ? "/api/carts/SESSION" : path}`) {
    case "GET /":
      return json(200, { paths: ["/api/products", "/api/carts/SESSION", "/api/orders"] })
    case "GET /api/products":
      return json(200, yield* products(scope))
    case "GET /api/carts/SESSION":
      return json(200, yield* cartOf(scope, session))
    case "POST /api/carts/SESSION":
      return json(201, { items: yield* cache(scope, "rpush", `cart:${session}`, fieldOf(request, "product")) })
    case "DELETE /api/carts/SESSION":
      return json(200, { deleted: yield* cache(scope, "del", `cart:${session}`) })
    case "GET /api/orders": {
      const rows = yield* query(scope, "select id, items, cents from orders")
      return json(
        200,
        rows.map(([id, items, cents]) => ({ id: Number(id), items: Number(items), cents: Number(cents) })),
      )
    }
    case "POST /api/orders":
      return yield* placeOrder(scope, fieldOf(request, "session"))
    default:
      return json(404, { error: "not found" })
  }
}

function* recovering<T>(work: Work<T>, recover: (error: RequestError) => T): Work<T> {
  try {
    return yield* work
  } catch (error) {
    if (error instanceof RequestError) return recover(error)
    throw error
  }
}

function* prepare(scope: Scope): Work<boolean> {
  yield* migrate(scope)
  scope.log("info", "connected to the database; the schema is up to date")
  return true
}

function* ping(scope: Scope): Work<boolean> {
  return (yield* query(scope, "select 1")).length > 0
}

export const shopApi = shopHandler({
  name: "shop-api",
  settings: () => ({
    DB_HOST: { description: "host name of PostgreSQL" },
    DB_PORT: port(5432, "port of PostgreSQL"),
    DB_NAME: { description: "name of the database", defaultValue: "shop" },
    DB_USER: { description: "database user" },
    DB_PASSWORD: { description: "password of the database user" },
    DB_TIMEOUT_MS: numeric(2_000, "timeout of a query"),
    CACHE_HOST: { description: "host name of Redis" },
    CACHE_PORT: port(6379, "port of Redis"),
    CACHE_PASSWORD: { description: "password of Redis", defaultValue: "" },
    CACHE_TIMEOUT_MS: numeric(500, "timeout of a cache command"),
  }),
  describe: ({ DB_USER, DB_HOST, DB_PORT, DB_NAME, CACHE_HOST, CACHE_PORT }) =>
    `database=${DB_USER}@${DB_HOST}:${DB_PORT}/${DB_NAME} cache=${CACHE_HOST}:${CACHE_PORT}`,
  prepare: (scope) => recovering(prepare(scope), () => false),
  checkDependency: (scope) => recovering(ping(scope), () => false),
  delayMicros: (version, { path }, draw) =>
    version === slowRelease && path.startsWith("/api/products") ? millis(600 + draw(800)) : undefined,
  route: (scope, request) =>
    recovering(dispatch(scope, request), ({ status, message }) => json(status, { error: message })),
})
