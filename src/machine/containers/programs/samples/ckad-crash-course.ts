// The applications of the "CKAD Crash Course", by Benjamin Muschko.
import { valueAt } from "../../../../core/base/json-path.ts"
import { isObject, type Json } from "../../../../core/base/json.ts"
import { minutes } from "../../../../core/base/time.ts"
import { parseData } from "../servers/data-directory.ts"
import { http } from "../servers/handler.ts"
import { fetchText } from "./fetch.ts"
import { listen, sampleServer, tickAfter } from "./sample.ts"

const configPath = "/usr/shared/app/config.json"

/** It reads the file that an init container leaves. */
export const configReader = sampleServer({
  start: (app) => void listen(app, 8080),
  routes: {
    "/*"({ server }) {
      const config = parseData<Json>(server.files.read(configPath) ?? "", isObject)
      if (!config) return http(500, `${configPath} is missing, or is not JSON\n`)
      const field = (name: string): string =>
        JSON.stringify(valueAt(config, ["dbConfig", name]) ?? null).replaceAll('"', "")
      return `Database URL: ${field("host")}:${field("port")}/${field("dbName")}\n`
    },
  },
})

export const businessApp = sampleServer({
  start: (app) => void listen(app, 8080),
  routes: { "/*": () => fetchText("http://localhost:8081/test") },
})

const callsMax = 5

/** An ambassador. Its memory is the number of calls in the current window. */
export const rateLimiter = sampleServer<number>({
  memory: 0,
  start: (app) => void listen(app, 8081),
  routes: {
    "/test"(visit) {
      const count = visit.server.memory + 1
      visit.server.tally(count)
      if (count === 1) tickAfter(visit, minutes(15))
      return count > callsMax
        ? http(429, `Too many requests: the limit is ${callsMax} in 15 minutes\n`)
        : `Call ${count} is allowed. Orrery: the external service is not simulated\n`
    },
  },
  tick({ server }) {
    server.memory = 0
  },
})
