// DockerCoins, of container.training. A worker asks rng and then hasher, and counts in Redis. Because rng serves one
// request at a time, more workers stop helping at ten hashes a second.
import { fingerprint } from "../../../../core/base/hash.ts"
import { isObject, type Json } from "../../../../core/base/json.ts"
import { refusal, success, type Result } from "../../../../core/base/result.ts"
import { millis, seconds } from "../../../../core/base/time.ts"
import { replyIn } from "../calls.ts"
import { json } from "../servers/handler.ts"
import { factTable } from "../servers/sample-page.ts"
import { failureOf, fetchUrl } from "./fetch.ts"
import { listen, page, redirect, sampleServer, tickAfter, type Answer, type App, type Steps } from "./sample.ts"

const stepMicros = millis(100)
const unitsPerReport = 4
const measuredSeconds = 3

const start = (app: App): void => void listen(app, 80)

/** Its memory is the time at which it has answered all waiting requests. */
export const coinsRng = sampleServer<number>({
  memory: 0,
  start,
  before({ server, path }) {
    server.tally(Math.max(server.memory, server.now) + (path === "/" ? 0 : stepMicros))
  },
  routes: {
    *"/*"({ server, path, hostName }) {
      yield { type: "sleep", micros: server.memory - server.now }
      return path === "/" ? `RNG running on ${hostName}\n` : fingerprint(String(server.now), 2)
    },
  },
})

export const coinsHasher = sampleServer({
  start,
  routes: {
    *"POST /"({ request }) {
      yield { type: "sleep", micros: stepMicros }
      return fingerprint(request.body ?? "", 4)
    },
    "/": ({ hostName }) => `HASHER running on ${hostName}\n`,
  },
  terminate: ({ server }) => server.exit(0),
})

function* counter(command: "get" | "incr"): Steps<Result<number>> {
  const message = { words: [command, "hashes"], password: null, database: 0 }
  const request = { type: "container/request", protocol: "redis", message } as const
  const result = yield { type: "call", host: "redis", port: 6379, request, limitMicros: seconds(10) }
  const reply = replyIn<Json>(result)
  if (reply === undefined) return refusal(failureOf("redis", result))
  return isObject(reply) ? refusal(JSON.stringify(reply)) : success(Number(reply))
}

function* workOnce(): Steps<Result<unknown>> {
  const bytes = yield* fetchUrl("http://rng/32")
  const hash = bytes.ok ? yield* fetchUrl("http://hasher/", { method: "POST", body: bytes.value.body }) : bytes
  return hash.ok ? yield* counter("incr") : hash
}

/** Its memory counts the units of work. */
export const coinsWorker = sampleServer<number>({
  memory: 0,
  start: (app) => tickAfter(app, stepMicros),
  *tick(app) {
    const { server } = app
    const result = yield* workOnce()
    if (!result.ok) server.log(`ERROR: ${result.error}. Trying again in 10s\n`)
    else if (++server.memory % unitsPerReport === 0) server.log(`INFO: ${unitsPerReport} units of work done\n`)
    tickAfter(app, result.ok ? stepMicros : seconds(10))
  },
  routes: {},
})

/** The original draws a graph in the browser. */
function* measure(app: App): Steps<Answer> {
  const before = yield* counter("get")
  if (!before.ok) return page(app, factTable({ Error: before.error }))
  yield { type: "sleep", micros: seconds(measuredSeconds) }
  const after = yield* counter("get")
  if (!after.ok) return page(app, factTable({ Error: after.error }))
  const rate = ((after.value - before.value) / measuredSeconds).toFixed(1)
  return page(
    app,
    `${factTable({ "Hashes per second": rate, Total: after.value })}\n<p><a href="/index.html">Measure again</a></p>`,
  )
}

export const coinsWebUi = sampleServer({
  start,
  routes: {
    "/": () => redirect("/index.html"),
    "/index.html": measure,
    *"/json"() {
      const hashes = yield* counter("get")
      return hashes.ok ? json({ hashes: hashes.value }) : json({ error: hashes.error }, 500)
    },
  },
})
