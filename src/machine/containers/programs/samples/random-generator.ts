// The random-generator of "Kubernetes Patterns": a Spring Boot service, and the batch program RandomRunner.
import { fingerprint } from "../../../../core/base/hash.ts"
import { formatMicroTime, type Instant } from "../../../../core/base/instant.ts"
import { millis, seconds } from "../../../../core/base/time.ts"
import { mebibyte } from "../../resources/resting.ts"
import { microsOf } from "../calls.ts"
import { http, json } from "../servers/handler.ts"
import { fetchUrl } from "./fetch.ts"
import { listen, sampleServer, tickAfter, type Answer, type App, type Steps, type Visit } from "./sample.ts"
import type { FileSystem } from "../../files/filesystem.ts"
import { fail, print, sleep, withFiles, type Tool } from "../tools/tool.ts"

/** The book's two editions use different directories. */
const readyFiles = ["/tmp/random-generator-ready", "/opt/random-generator-ready"] as const
const postStartFile = "/tmp/postStart-done"
const startupMicros = seconds(3)
/** Real runs write up to 100,000 lines, which is more than a file here can hold. */
const linesMax = 100
const keptLinesMax = 2_000
const terminated = 143

/** A UUID that is new with each container. */
const idOf = (container: string): string =>
  fingerprint(container, 2).replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-")

const numberFrom = (seed: string): number => Number.parseInt(fingerprint(seed, 1).slice(0, 8), 16) | 0

const identityOf = ({ server, tag }: App): { readonly id: string; readonly version: string } => ({
  id: idOf(server.config.container),
  version: tag === "latest" ? "1.0" : tag,
})

function setReady({ server: { files } }: App, isReady: boolean): void {
  for (const path of readyFiles) {
    if (isReady) files.write(path, "")
    else files.remove(path)
  }
}

function* randomNumber(visit: Visit): Steps<Answer> {
  const { server, env, request } = visit
  const { PATTERN: pattern, LOG_FILE: logFile, LOG_URL: logUrl } = env
  const identity = identityOf(visit)
  const random = numberFrom(`${identity.id} ${request.tag} ${request.passage?.flow}`)
  const burn = Math.min(Number.parseInt(visit.parameter("burn"), 10), 10_000)
  if (burn > 0) yield { type: "work", micros: millis(burn * 10) }
  if (logUrl) {
    const sent = yield* fetchUrl(logUrl, {
      method: "POST",
      body: JSON.stringify({ id: identity.id, random, duration: 1 }),
    })
    server.log(`Sent the log to ${logUrl}: ${sent.ok ? sent.value.status : sent.error}\n`)
    if (!sent.ok) return http(500, `${sent.error}\n`)
  }
  const line = `${formatMicroTime(server.clock as Instant).slice(11, 23)},${identity.id},1,${random}\n`
  const problem = logFile && server.writeLogFile(logFile, (server.files.read(logFile) ?? "") + line)
  return problem ? http(500, `${logFile} (${problem})\n`) : json({ random, ...identity, ...(pattern && { pattern }) })
}

function info(app: App): Answer {
  const { server, env } = app
  const facts = {
    ...identityOf(app),
    pattern: env["RANDOM_PATTERN"] ?? env["PATTERN"] ?? "None",
    logFile: env["LOG_FILE"],
    logUrl: env["LOG_URL"],
    seed: Number(env["SEED"]) || undefined,
    POD_IP: env["POD_IP"],
    NODE_NAME: env["NODE_NAME"],
    labels: server.files.read("/pod-info/labels"),
    annotations: server.files.read("/pod-info/annotations"),
    env,
    Orrery: "The figures for the JVM's memory and processors are not simulated",
  }
  return json(
    Object.fromEntries(Object.entries(facts).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]]))),
  )
}

const logs = ({ server, env }: App): Answer => http(200, server.files.read(env["LOG_FILE"] ?? "") ?? "")

export const randomGenerator = sampleServer<"up" | "down" | "stopping">({
  memory: "up",
  start(app) {
    const { server, env } = app
    if (env["LOG_FILE"] || env["LOG_URL"]) server.log("Orrery: durations are not simulated, and are logged as 1\n")
    if (env["SEED"]) server.log("Orrery: SEED is shown at /info, but its effect on the numbers is not simulated\n")
    if (Object.keys(env).some((name) => name.startsWith("SPRING_")) || server.files.isDirectory("/config"))
      server.log("Orrery: reading Spring's configuration files is not simulated\n")
    setReady(app, false)
    tickAfter(app, startupMicros + microsOf(env["DELAY_STARTUP"], 0))
  },
  tick(app) {
    const { server, env } = app
    if (server.memory === "stopping") return server.exit(0)
    if (env["WAIT_FOR_POST_START"] === "true") {
      const message = server.files.read(postStartFile)
      server.log(message === undefined ? `Waiting for ${postStartFile}\n` : `postStart Message: ${message.trimEnd()}\n`)
      if (message === undefined) return tickAfter(app, seconds(10))
    }
    if (listen(app, Number(env["SERVER_PORT"] ?? 8080))) setReady(app, true)
  },
  routes: {
    "/": randomNumber,
    "/info": info,
    "/logs": logs,
    "/tmp/logs": logs,
    "/actuator/health": ({ server }) =>
      server.memory === "up" ? json({ status: "UP" }) : json({ status: "DOWN" }, 503),
    "/toggle-live"({ server }) {
      server.memory = server.memory === "up" ? "down" : "up"
      return ""
    },
    "/toggle-ready"(visit) {
      setReady(visit, visit.server.files.size(readyFiles[0]) === undefined)
      return ""
    },
    "/memory-eater"({ server, parameter }) {
      if (!/^\d{1,5}$/.test(parameter("mb"))) return http(400, "The parameter mb must be a number\n")
      server.hold(Number(parameter("mb")) * mebibyte)
      return ""
    },
    "/shutdown"(visit) {
      visit.server.log("SHUTDOWN NOW\n")
      visit.server.memory = "stopping"
      tickAfter(visit, seconds(1))
      return ""
    },
  },
  terminate: ({ server }) => server.exit(terminated, "The shutdown hook was called after SIGTERM\n"),
})

/** `java RandomRunner [FILE] [LINES]`. Any other use of `java` is the image's server, if it has one. */
export const java: Tool = function* ({ args, process }) {
  if (!args.includes("RandomRunner") || !("/opt/RandomRunner.class" in process.files)) return "serve"
  const [path = "-", count = "10000", ...others] = args.slice(args.indexOf("RandomRunner") + 1)
  if (others.length > 0 || !/^\d+$/.test(count) || path.startsWith("--"))
    return yield* fail("RandomRunner: arguments other than [FILE] [LINES] are not simulated")
  yield* print(`Starting to create ${count} random numbers\n`)
  yield* sleep(startupMicros)
  if (Number(count) > linesMax)
    yield* print(`Orrery: only the first ${linesMax} lines are written, and a file keeps about ${keptLinesMax}\n`)
  const id = idOf(process.container)
  const text = Array.from(
    { length: Math.min(Number(count), linesMax) },
    (_, line) => `-,${id},1,${numberFrom(id + line)}\n`,
  ).join("")
  if (path === "-") yield* print(text)
  // A loop around it must not fill the file.
  const append = (files: FileSystem): string | null =>
    files.write(path, (files.read(path) ?? "").split("\n").slice(-keptLinesMax).join("\n") + text) ?? null
  const problem = path === "-" ? null : yield* withFiles(append)
  if (problem) return yield* fail(`java.io.FileNotFoundException: ${path} (${problem})`)
  yield* print("Finished\n")
  return 0
}

/** The sidecar of the Ambassador pattern, to which the generator posts its log. */
export const logAmbassador = sampleServer({
  start({ server }) {
    if (server.listen([9009], true)) server.exit(1, "Cannot listen on port 9009\n")
    else server.log("Listening on localhost:9009\n")
  },
  before: ({ server, method, request }) => server.log(`Received ${method} ${request.body ?? ""}\n`),
  routes: { "/*": () => "" },
})

/** The sidecar of the Adapter pattern, which turns the generator's log file into a metric. */
export const logExporter = sampleServer({
  start: (app) => void listen(app, 9889),
  routes: {
    "/*"({ server, env }) {
      const lines = (server.files.read(env["LOG_FILE"] ?? "") ?? "").split("\n").filter(Boolean)
      return `random_generator_count ${lines.length}\n# Orrery: random_generator_seconds_total is not simulated\n`
    },
  },
})
