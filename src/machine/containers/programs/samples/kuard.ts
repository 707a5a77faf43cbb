// kuard, of "Kubernetes: Up and Running". Its pages are forms here, because the Browser pane runs no scripts.
import { escapeHtml } from "../../../../core/base/html.ts"
import { formatTime, type Instant } from "../../../../core/base/instant.ts"
import { seconds } from "../../../../core/base/time.ts"
import { flagsOfType } from "../../../options/flags.ts"
import { serverFlags } from "../../../options/server.ts"
import { whyUnreadable } from "../../../shell/permissions.ts"
import { stamps } from "../../logs.ts"
import { mebibyte } from "../../resources/resting.ts"
import { headersOf, http, json } from "../servers/handler.ts"
import { factTable } from "../servers/sample-page.ts"
import { fetchUrl } from "./fetch.ts"
import { queueStatistics, serveQueue, type Queue } from "./kuard-queues.ts"
import { listen, notSimulated, page, paragraph, redirect, sampleServer, tickAfter } from "./sample.ts"
import type { Answer, App, Route, Steps, Visit } from "./sample.ts"

type Probe = {
  /** The number of probes that are still to fail. If it is negative, all do. */
  readonly failNext: number
  readonly history: readonly { readonly when: string; readonly code: number }[]
}

interface Memory {
  readonly liveness: Probe
  readonly readiness: Probe
  readonly heldMebibytes: number
  readonly keys: number
  readonly queues: readonly Queue[]
}

const known = [
  ...flagsOfType("bool", "keygen-enable", "keygen-exit-on-complete"),
  ...flagsOfType(
    "whole",
    "keygen-num-to-gen",
    "keygen-time-to-run",
    "keygen-exit-code",
    "liveness-fail-next",
    "readiness-fail-next",
  ),
  ...flagsOfType("text", "keygen-memq-server", "keygen-memq-queue"),
]
const httpsPort = 8443
const historyMax = 10
const allocationMebibytes = 500
/** The CPU time for one RSA key. */
const keyMicros = seconds(2)

const tabs = {
  Request: "/",
  Environment: "/-/env",
  Memory: "/-/mem",
  Liveness: "/-/liveness",
  Readiness: "/-/readiness",
  DNS: "/-/dns",
  Queues: "/-/memq",
  Files: "/fs/",
}

const commandLineOf = ({ server }: App): ReturnType<typeof serverFlags> =>
  serverFlags(server.config.argv.slice(1), known)
const log = ({ server }: App, text: string): void => server.log(`${stamps.error} ${text}\n`)
const link = (label: string, target: string): string => `<a href="${escapeHtml(target)}">${escapeHtml(label)}</a>`
const certificateOf = ({ server }: App): string | undefined =>
  server.files.read("/tls/kuard.key") && server.files.read("/tls/kuard.crt")

const button = (label: string, action: string): string =>
  `<form method="post" action="${action}" style="display: inline"><button>${label}</button></form> `

function change({ server }: App<Memory>, fields: Partial<Memory>): void {
  server.memory = { ...server.memory, ...fields }
}

function tab(app: App, title: string, content: string): Answer {
  const links = Object.entries(tabs).map(([label, target]) => link(label, target))
  const identity = factTable({ Pod: app.hostName, Address: app.server.config.address })
  return page(app, `${identity}\n<nav>${links.join(" · ")}</nav>\n<h2>${escapeHtml(title)}</h2>\n${content}`)
}

function probeRoutes(name: "liveness" | "readiness", path: string): Readonly<Record<string, Route<Memory>>> {
  const setFailures = (app: App<Memory>, count: string | undefined): void =>
    change(app, { [name]: { ...app.server.memory[name], failNext: Math.trunc(Number(count)) || 0 } })
  return {
    [path](visit) {
      const { failNext, history } = visit.server.memory[name]
      const entry = { when: formatTime(visit.server.clock as Instant), code: failNext === 0 ? 200 : 500 }
      visit.server.tally({
        ...visit.server.memory,
        [name]: { failNext: failNext > 0 ? failNext - 1 : failNext, history: [entry, ...history].slice(0, historyMax) },
      })
      return http(entry.code, failNext === 0 ? "ok" : "fail")
    },
    [`${path}/api`](visit) {
      if (visit.method === "PUT") setFailures(visit, /"failNext"\s*:\s*(-?\d+)/.exec(visit.request.body ?? "")?.[1])
      return json({ probePath: path, ...visit.server.memory[name] })
    },
    [`POST /-/${name}`](visit) {
      setFailures(visit, visit.parameter("fail"))
      return redirect(visit.path)
    },
    [`/-/${name}`](visit) {
      const { failNext, history } = visit.server.memory[name]
      const state = failNext === 0 ? "succeeds" : failNext < 0 ? "fails" : `fails. Failures left: ${failNext}`
      const choices = Object.entries({ Succeed: 0, Fail: -1, "Fail twice": 2, "Fail 5 times": 5 })
      const buttons = choices.map(([label, count]) => button(label, `${visit.path}?fail=${count}`))
      const probes = factTable(Object.fromEntries(history.map(({ when, code }) => [when, code])))
      return tab(visit, `The ${name} probe at ${path} ${state}`, buttons.join("") + probes)
    },
  }
}

function hold(app: App<Memory>, heldMebibytes: number): Answer {
  change(app, { heldMebibytes })
  app.server.hold(heldMebibytes * mebibyte)
  return redirect(tabs.Memory)
}

function browseFiles(visit: Visit): Answer {
  const { files } = visit.server
  const path = visit.path.slice("/fs".length)
  if (!files.isDirectory(path)) return files.read(path) ?? http(404, `${path}: ${whyUnreadable(files, path)}\n`)
  const links = files.list(path).map((name) => link(name, visit.path.replace(/\/?$/, "/") + name))
  return tab(visit, path, links.join("<br>\n"))
}

function* queryDns(visit: Visit): Steps<Answer> {
  const host = visit.parameter("name").trim()
  const form = `<form action="${tabs.DNS}"><input name="name" aria-label="Name" value="${escapeHtml(host)}"> <button>Query</button></form>`
  if (host === "") return tab(visit, "DNS query", form)
  const result = yield { type: "resolve", host, record: "A" }
  const answer = result.type === "done" && result.response?.type === "dns" ? result.response.answer : undefined
  const records = answer?.addresses.map((address) => `${answer.name}. ${answer.ttl} IN A ${address}`).join("\n")
  return tab(visit, "DNS query", form + paragraph(records || (answer?.code ?? "No name server responded")))
}

/** Makes one key, for an item of a queue if it has one. */
function* generateKey(app: App<Memory>): Steps<void> {
  const { server } = app
  const { flags } = commandLineOf(app)
  const [queue, exits] = [flags.text("keygen-memq-queue"), flags.bool("keygen-exit-on-complete")]
  const finish = (): void => {
    log(app, "Workload exiting")
    if (exits) server.exit(flags.int("keygen-exit-code", 0) & 0xff)
  }
  if (queue !== "") {
    const item = yield* fetchUrl(`${flags.text("keygen-memq-server")}/queues/${queue}/dequeue`, { method: "POST" })
    const status = item.ok ? item.value.status : 0
    if (status === 204 && exits) return finish()
    if (status !== 200) {
      log(app, `No item from the queue: ${item.ok ? item.value.body.trim() || "it is empty" : item.error}`)
      return tickAfter(app, seconds(1))
    }
  }
  yield { type: "work", micros: keyMicros }
  const [keys, requested] = [server.memory.keys + 1, flags.int("keygen-num-to-gen", 0)]
  change(app, { keys })
  log(app, `(${keys}${requested > 0 ? `/${requested}` : ""}) Item done`)
  const isLate = server.uptimeMicros >= (flags.int("keygen-time-to-run", 0) || Infinity) * seconds(1)
  return queue === "" && (keys === requested || isLate) ? finish() : tickAfter(app, 1)
}

export const kuard = sampleServer<Memory>({
  start(app) {
    const { flags, notice } = commandLineOf(app)
    const probe = (name: string): Probe => ({ failNext: flags.int(`${name}-fail-next`, 0), history: [] })
    app.server.memory = {
      liveness: probe("liveness"),
      readiness: probe("readiness"),
      heldMebibytes: 0,
      keys: 0,
      queues: [],
    }
    app.server.log(notice)
    log(app, `Starting kuard version: ${app.tag}`)
    if (flags.bool("keygen-enable")) tickAfter(app, 1)
    if (listen(app, 8080) && certificateOf(app)) listen(app, httpsPort, `Serving HTTPS on port ${httpsPort}\n`)
  },
  certificate: (app, port) => (port === httpsPort ? certificateOf(app) : undefined),
  before: (visit) => log(visit, `${visit.client} ${visit.method} ${visit.request.path}`),
  routes: {
    ...probeRoutes("liveness", "/healthy"),
    ...probeRoutes("readiness", "/ready"),
    // The book's Ingress examples use these prefixes.
    ...Object.fromEntries(["/", "/a/", "/b/", "/c/"].map((path) => [path, describeRequest])),
    "/-/env": (visit) =>
      tab(visit, "Environment", factTable({ "Command line": visit.server.config.argv.join(" "), ...visit.env })),
    "/env/api": ({ server, env }) => json({ commandLine: server.config.argv, env }),
    "/-/mem": (visit) =>
      tab(
        visit,
        `${visit.server.memory.heldMebibytes} MiB allocated`,
        button(`Allocate ${allocationMebibytes} MiB`, "/mem/api/alloc") + button("Clear", "/mem/api/clear"),
      ),
    "POST /mem/api/alloc"(visit) {
      const [bytes] = /^\d{1,12}$/.exec(visit.parameter("size")) ?? []
      return hold(
        visit,
        visit.server.memory.heldMebibytes + (bytes ? Math.round(Number(bytes) / mebibyte) : allocationMebibytes),
      )
    },
    "POST /mem/api/clear": (visit) => hold(visit, 0),
    "/-/dns": queryDns,
    "/fs/*": browseFiles,
    "/-/memq": (visit) =>
      tab(
        visit,
        "Items in each queue",
        factTable(Object.fromEntries(visit.server.memory.queues.map(({ name, items }) => [name, items.length]))),
      ),
    "/memq/server/stats": ({ server }) => queueStatistics(server.memory.queues),
    "/memq/server/queues/*"(visit) {
      const [response, queues] = serveQueue(visit.server.memory.queues, visit)
      change(visit, { queues })
      return response
    },
    ...Object.fromEntries(
      ["/-/*", "/a/*", "/b/*", "/c/*", "/dns/api", "/keygen", "/mem/api", "/metrics"].map((path) => [
        path,
        notSimulated,
      ]),
    ),
  },
  tick: generateKey,
  terminate: ({ server }) => server.exit(2),
})

function describeRequest(visit: Visit): Answer {
  const { server, request, method, client } = visit
  return tab(
    visit,
    `${method} ${request.path}`,
    factTable({ Client: client, ...headersOf(request, server.config.address) }),
  )
}
