// The small applications of "Learn Kubernetes in a Month of Lunches".
import { formatTime, type Instant } from "../../../../core/base/instant.ts"
import { seconds } from "../../../../core/base/time.ts"
import { flagsOfType } from "../../../options/flags.ts"
import { serverFlags } from "../../../options/server.ts"
import { microsOf } from "../calls.ts"
import { makeDirectories } from "../servers/data-directory.ts"
import { http, json } from "../servers/handler.ts"
import { factTable } from "../servers/sample-page.ts"
import { environmentSettings, fileSettings, isEnabled, type Settings } from "./dotnet-settings.ts"
import { fetchText, fetchUrl } from "./fetch.ts"
import { pi } from "./pi-digits.ts"
import { listen, notSimulated, page, sampleServer, tickAfter, type Answer, type App } from "./sample.ts"
import { mebibyte } from "../../resources/resting.ts"

export const aspNet = {
  start: (app: App): void => void listen(app, Number(/:(\d+)/.exec(app.env["ASPNETCORE_URLS"] ?? "")?.[1] ?? 80)),
  terminate: ({ server }: App): void => server.exit(0, "Application is shutting down...\n"),
}

export const kiamolWhoami = sampleServer({
  ...aspNet,
  routes: { "/": ({ hostName }) => `I'm ${hostName} running on Linux\n` },
})

interface Calls {
  readonly count: number
  readonly isHealthy: boolean
}

const health = ({ server }: App<Calls>): Answer =>
  server.memory.isHealthy ? "Ok" : json({ message: "Unhealthy" }, 500)

function randomNumber(app: App<Calls>): Answer {
  const { server, env } = app
  if (!server.memory.isHealthy) return health(app)
  const count = server.memory.count + 1
  server.tally({ count, isHealthy: count < (Number(env["FailAfterCallCount"]) || Infinity) })
  return json(server.draw(100))
}

export const numbersApi = sampleServer<Calls>({
  ...aspNet,
  memory: { count: 0, isHealthy: true },
  routes: {
    "/rng": randomNumber,
    "/sixeyed/kiamol/master/ch03/numbers/rng": randomNumber,
    "/health": health,
    "/healthz": health,
    "/reset"({ server }) {
      server.memory = { ...server.memory, isHealthy: true }
      return "Ok"
    },
  },
})

export const numbersWeb = sampleServer({
  ...aspNet,
  routes: {
    *"/"(visit) {
      const url = visit.env["RngApi__Url"] ?? ""
      const number = visit.method === "POST" ? yield* fetchText(url, visit.env["http_proxy"]) : undefined
      const facts = factTable({ Pod: visit.hostName, API: url, "Random number": number })
      return page(visit, `${facts}\n<form method="post"><button>Go</button></form>`)
    },
  },
})

/** An ambassador that maps one URL to another, and blocks the rest. */
export const simpleProxy = sampleServer({
  ...aspNet,
  start: (app) => void listen(app, Number(app.env["Proxy__Port"])),
  routes: {
    *"/*"({ server, env, method, request }) {
      const url = `http://${request.host}${request.path}`
      const isMapped = url === env["Proxy__Request__UriMap__Source"]
      if (!isMapped && env["Proxy__Request__RejectUnknown"] !== "false") {
        server.log(`${method} ${url} [BLOCKED]\n`)
        return ""
      }
      const target = isMapped ? (env["Proxy__Request__UriMap__Target"] ?? "") : url
      const response = yield* fetchUrl(target, { method })
      server.log(`${method} ${url} -> ${target}\n`)
      return response.ok ? response.value : http(502, `${response.error}\n`)
    },
  },
})

const placesShown = 1_000
const placesMax = 1_000_000

const placesIn = (text: string): number => Math.min(placesMax, /^\d+$/.test(text) ? Number(text) : 6)
/** 100,000 places take five seconds. */
const piMicros = (places: number): number => Math.ceil((places * places) / 2_000) + 1_000
const piText = (places: number): string =>
  pi(Math.min(places, placesShown) + 9).slice(0, -8) + (places > placesShown ? "… (Orrery leaves out the rest)" : "")

/** Its memory is the number of decimal places to print. */
export const piCalculator = sampleServer<number>({
  ...aspNet,
  start(app) {
    const { server } = app
    const { flags, notice } = serverFlags(server.config.argv.slice(2), flagsOfType("text", "m", "dp"), {
      convention: "go",
    })
    server.log(notice)
    server.memory = placesIn(flags.text("dp"))
    if (flags.text("m") === "web") aspNet.start(app)
    else tickAfter(app, seconds(1))
  },
  *tick({ server }) {
    yield { type: "work", micros: piMicros(server.memory) }
    server.exit(0, `${piText(server.memory)}\n`)
  },
  routes: {
    "/metrics": notSimulated,
    *"/*"(visit) {
      if (!/^\/(pi)?$/i.test(visit.path)) return http(404, "")
      const places = placesIn(visit.parameter("dp"))
      yield { type: "work", micros: piMicros(places) }
      const time = `${Math.round(piMicros(places) / 1_000)} ms`
      return page(
        visit,
        factTable({ Pod: visit.hostName, "Decimal places": places, "CPU time": time, Pi: piText(places) }),
      )
    },
  },
})

const timecheckLog = "/logs/timecheck.log"
const intervalOf = (settings: Settings): number =>
  Math.max(seconds(1), microsOf(settings["Timer:IntervalSeconds"], seconds(5)))

/** It reads its settings once, and logs only to a file. */
export const timecheck = sampleServer<Settings>({
  ...aspNet,
  start(app) {
    const { server } = app
    server.memory = { ...fileSettings(app, "/config/appsettings.json"), ...environmentSettings(app) }
    makeDirectories(server.files, "/logs")
    server.files.write(timecheckLog, server.files.read(timecheckLog) ?? "")
    tickAfter(app, intervalOf(server.memory))
    if (isEnabled(server.memory, "Metrics:Enabled")) listen(app, Number(server.memory["Metrics:Port"] ?? 8080), "")
  },
  tick(app) {
    const { files, memory, clock } = app.server
    const { "Application:Environment": environment = "DEV", "Application:Version": version = "1.0" } = memory
    const line = `[INF] Environment: ${environment}; version: ${version}; time check: ${formatTime(clock as Instant)}\n`
    files.write(timecheckLog, (files.read(timecheckLog) ?? "") + line)
    tickAfter(app, intervalOf(memory))
  },
  routes: {
    "/metrics": ({ server }) => `timecheck_total ${Math.floor(server.uptimeMicros / intervalOf(server.memory))}\n`,
  },
})

/** Its memory is the number of MiB that it holds, which grows until it is killed. */
export const memoryAllocator = sampleServer<number>({
  memory: 0,
  start: (app) => tickAfter(app, 1),
  tick(app) {
    const { server, env } = app
    server.memory += Number(/^\d{1,5}$/.exec(env["KIAMOL_ALLOCATION"] ?? "")?.[0] ?? 10)
    server.log(`Allocated ~${server.memory}MiB\n`)
    server.hold(server.memory * mebibyte)
    tickAfter(app, Math.max(seconds(1), microsOf(env["KIAMOL_INTERVAL"], seconds(5))))
  },
  routes: {},
  terminate: ({ server }) => server.exit(2),
})
