// The applications of the University of Helsinki's course "DevOps with Kubernetes".
import { millis, seconds } from "../../../../core/base/time.ts"
import { http } from "../servers/handler.ts"
import { listen, sampleServer, tickAfter, type App } from "./sample.ts"

const randomWord = ({ server }: App): string => server.draw(0x7fffffff).toString(36).padStart(6, "0")

const listenOnPort = (app: App, usual: number): boolean => listen(app, Number(app.env["PORT"] || usual))

function logWord(app: App): void {
  app.server.log(`${randomWord(app)}\n`)
  tickAfter(app, seconds(5))
}

export const hashGenerator = sampleServer({ start: logWord, tick: logWord, routes: {} })

/** Its memory is a word that identifies the process. */
export const hashResponse = sampleServer<string>({
  start(app) {
    app.server.memory = randomWord(app)
    if (listenOnPort(app, 3000)) app.server.log(`Started with ${app.server.memory}\n`)
  },
  routes: { "/*": (visit) => `${visit.server.memory}: ${randomWord(visit)}\n` },
})

export const pictureDirectory = "/usr/src/app/files"
const picturePath = `${pictureDirectory}/image.jpg`

const picture = (app: App): string =>
  `Picture ${randomWord(app)}\nOrrery: the internet is not simulated, so this text takes the place of a downloaded picture\n`

function savePicture(app: App): void {
  const problem = app.server.files.write(picturePath, picture(app))
  if (problem !== undefined) app.server.exit(1, `${picturePath}: ${problem}\n`)
}

export const imageFinder = sampleServer({
  start(app) {
    if (listenOnPort(app, 3001) && app.server.files.size(picturePath) === undefined) savePicture(app)
  },
  tick: savePicture,
  before: (visit) => tickAfter(visit, millis(100)),
  routes: { "/*": () => "OK\n" },
})

export const imageResponse = sampleServer({
  start: (app) => void listenOnPort(app, 3000),
  routes: { "/*": ({ server }) => server.files.read(picturePath) ?? http(500, `Cannot read ${picturePath}\n`) },
})

export const imageSearch = sampleServer({
  start(app) {
    if (app.env["API_KEY"]) listenOnPort(app, 3001)
    else app.server.exit(1, "Error: the variable API_KEY is not set\n")
  },
  routes: { "/*": (visit) => `${picture(visit)}Orrery: any API_KEY is accepted\n` },
})

const sliceMicros = millis(100)

const fibonacci = (index: number, current = 1, next = 1): number =>
  index > 0 ? fibonacci(index - 1, next, current + next) : current

/** It answers at once and computes afterwards. Its memory is the time at which the computation ends. */
export const cpuShredder = sampleServer<number>({
  memory: 0,
  start: (app) => void listenOnPort(app, 3001),
  routes: {
    "/*"(visit) {
      const { server, env, parameter } = visit
      const index = Math.min(Number(parameter("fibos") || env["FIBOS"]) || 20, 30)
      if (server.memory === 0) tickAfter(visit, 1)
      // The original waits for a millisecond in each of its recursive calls.
      server.tally(Math.max(server.memory, server.now + millis(fibonacci(index))))
      return `Computing Fibonacci number ${index}\nOrrery: its CPU use is an estimate\n`
    },
  },
  *tick(app) {
    yield { type: "work", micros: sliceMicros }
    if (app.server.now < app.server.memory) tickAfter(app, 3 * sliceMicros)
    else app.server.memory = 0
  },
})

/** Its memory is whether it has broken. VERSION says when that happens. */
export const flakyUpdate = sampleServer<boolean>({
  start(app) {
    const { server, env } = app
    server.memory = env["VERSION"] === "broken"
    if (listen(app, 3541) && env["VERSION"] === "delayed_broken") tickAfter(app, seconds(60))
  },
  tick({ server }) {
    server.memory = true
  },
  routes: {
    "/": ({ server, env }) =>
      http(server.memory ? 500 : 200, `Status: ${server.memory ? "broken" : "working"}\nVersion: ${env["VERSION"]}\n`),
    "/healthz"({ server, env }) {
      if (env["VERSION"] === "random" && server.draw(10) === 0) server.memory = true
      const status = server.memory ? 500 : 200
      server.log(`/healthz: ${status}\n`)
      return http(status, "")
    },
  },
})
