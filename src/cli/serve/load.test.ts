import type { IncomingMessage } from "node:http"
import { setFlagsFromString } from "node:v8"
import { runInNewContext } from "node:vm"
import { afterEach, expect, it } from "vitest"
import { caseCount } from "../../dev/testing/case-count.ts"
import { Serving, until } from "./fixtures/serving.ts"

const clients = 20
const watches = 200
const requests = caseCount(1_000, 120)

let serving: Serving
afterEach(() => serving.stop())

const configMaps = "/api/v1/namespaces/default/configmaps"

/** Records a watch's events: the type, name and revision of each. */
class WatchLog {
  readonly events: string[] = []
  #rest = ""

  constructor(stream: IncomingMessage) {
    stream.setEncoding("utf8").on("data", (chunk: string) => {
      const lines = (this.#rest + chunk).split("\n")
      this.#rest = lines.pop() ?? ""
      for (const line of lines)
        this.events.push(
          /^\{"type":"(\w+)"/.exec(line)?.[1] +
            " " +
            /"name":"([^"]+)"/.exec(line)?.[1] +
            " " +
            /"resourceVersion":"(\d+)"/.exec(line)?.[1],
        )
    })
  }
}

/** One client's workload, in which one request in twenty is a write. Returns the number of writes. */
async function work(client: number): Promise<number> {
  let writes = 0
  for (let i = 0; i < requests; i++) {
    const name = `client-${client}-${Math.floor(i / 60)}`
    const turn = i % 60
    const done =
      turn === 0
        ? await serving.request(configMaps, { method: "POST", body: { metadata: { name }, data: { turn: "0" } } })
        : turn === 20
          ? await serving.request(`${configMaps}/${name}`, { method: "PATCH", body: { data: { turn: String(i) } } })
          : turn === 40
            ? await serving.request(`${configMaps}/${name}`, { method: "DELETE" })
            : await serving.request(turn < 40 ? `${configMaps}/${name}` : "/api/v1/namespaces")
    expect(done.status).toBe(turn === 0 ? 201 : 200)
    if (turn % 20 === 0) writes++
  }
  return writes
}

setFlagsFromString("--expose-gc")
const collect = runInNewContext("gc") as () => void
function heapBytes(): number {
  collect()
  return process.memoryUsage().heapUsed
}

it(
  `delivers every write of ${clients} clients with ${requests} requests each to ${watches} watches, without leaking memory @medium`,
  { timeout: 300_000 },
  async () => {
    serving = await Serving.start()
    const streams = await Promise.all(Array.from({ length: watches }, () => serving.open(`${configMaps}?watch=true`)))
    const logs = streams.map((stream) => new WatchLog(stream))
    const before = heapBytes()
    const writes = (await Promise.all(Array.from({ length: clients }, (_, client) => work(client)))).reduce(
      (sum, each) => sum + each,
      0,
    )
    await until("the last event", () => logs.every(({ events }) => events.length >= writes))
    const [first] = logs as [WatchLog]
    expect(first.events).toHaveLength(writes)
    const revisions = first.events.map((event) => Number(event.split(" ")[2]))
    expect(revisions.every((revision, i) => i === 0 || revision > (revisions[i - 1] as number))).toBe(true)
    for (const { events } of logs) expect(events.join("\n")).toBe(first.events.join("\n"))
    for (const stream of streams) stream.destroy()
    serving.agent.destroy()
    await until(
      "the end of all",
      () => serving.cluster.open === 0 && serving.served.connections() === 0 && serving.served.handler.heldBytes === 0,
    )
    // Allows for the last minutes of history in etcd and the watch caches, and for this test's own data.
    expect(heapBytes() - before).toBeLessThan(watches * writes * 100 + 60_000_000)
  },
)
