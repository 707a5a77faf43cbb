// The servers of "Kubernetes in Action". None handles SIGTERM, so their Pods take 30 seconds to stop.
import { http } from "../servers/handler.ts"
import { fetchText } from "./fetch.ts"
import { listen, sampleServer, type Answer, type App, type Steps, type Visit } from "./sample.ts"

const dataFile = "/var/data/kubia.txt"

const start = (app: App): void => void listen(app, 8080, "Kubia server starting...\n")
const greeting = ({ hostName }: App): string => `You've hit ${hostName}\n`
const stored = ({ server }: App): string => server.files.read(dataFile) ?? "No data posted yet"

/** Its memory counts the requests. */
export const kubia = sampleServer<number>({
  memory: 0,
  start,
  before({ server, client }) {
    server.tally(server.memory + 1)
    server.log(`Received request from ::ffff:${client}\n`)
  },
  routes: {
    "/*"(visit) {
      const { server, name, tag, hostName } = visit
      const healthyRequests = name.endsWith("unhealthy") ? 5 : tag === "v3" ? 4 : Infinity
      if (server.memory > healthyRequests) return http(500, `An internal error has occurred in pod ${hostName}\n`)
      return tag.startsWith("v") ? `This is ${tag} running in pod ${hostName}\n` : greeting(visit)
    },
  },
})

function store({ server, request, hostName }: Visit): Answer {
  const problem = server.files.write(dataFile, request.body ?? "")
  return problem === undefined ? `Data stored on pod ${hostName}\n` : http(500, `${dataFile}: ${problem}\n`)
}

export const kubiaPet = sampleServer({
  start,
  routes: { "POST /*": store, "/*": (visit) => `${greeting(visit)}Data stored on this pod: ${stored(visit)}\n` },
})

function* askPeers(visit: Visit): Steps<Answer> {
  const result = yield { type: "resolve", record: "SRV", host: "kubia.default.svc.cluster.local." }
  const records =
    result.type === "done" && result.response?.type === "dns" ? result.response.answer.services : undefined
  const lines: string[] = []
  for (const peer of (records ?? []).map((record) => record.replace(/^.* /, "")))
    lines.push(`- ${peer}: ${yield* fetchText(`http://${peer}:8080/data`)}\n`)
  return `${greeting(visit)}Data stored in the cluster:\n${lines.join("") || "The Service kubia has no SRV records\n"}`
}

export const kubiaPeers = sampleServer({ start, routes: { "POST /*": store, "/data": stored, "/*": askPeers } })
