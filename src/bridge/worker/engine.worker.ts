import { provideQuickJs } from "../../operator/sandbox/binary.ts"
import { testManifest } from "../../resilience/test-manifest.ts"
import { grade } from "../grading/grade.ts"
import type { GradeRequest } from "../../protocol/grading.ts"
import type { ManifestTestAnswer, ManifestTestRequest } from "../../protocol/resilience.ts"
import { Desk } from "./dispatcher.ts"
import { downloadQuickJs } from "./download-quickjs.ts"
import type { Ping } from "./handle.ts"
import { serveNodes, type NodesOrder } from "../shards/nodes-worker.ts"
import type { Order } from "../../protocol/protocol.ts"
import { RemoteShard } from "../shards/remote-shard.ts"
import type { Surroundings } from "./environment.ts"
import type { Shard, ShardSetup } from "../shards/shard.ts"

/** How long a world that keeps up with the wall clock sleeps: a fraction of an animation frame. */
const restMillis = 4

/**
 * The most nodes that fit in one worker. One worker is two to four times faster, because messages between workers are
 * costly, but browsers limit each worker's memory.
 */
const nodesOfOne = 1_000

/** Whether the page pings this worker, and replaces it if it stops answering. */
let isWatched = false

provideQuickJs(() => {
  if (isWatched) self.postMessage({ type: "ping", blocked: true } satisfies Ping)
  try {
    return downloadQuickJs()
  } finally {
    if (isWatched) self.postMessage({ type: "ping" } satisfies Ping)
  }
})

const after = new MessageChannel()
const waiting: (() => void)[] = []
after.port1.onmessage = () => waiting.shift()?.()

/**
 * A second instance of this worker for the nodes of large worlds, and whether it has loaded. Loading may take any time.
 */
let second: Worker | undefined
let isLoaded = false

const around: Surroundings = {
  answer: (answer) => self.postMessage(answer),
  wallMillis: () => performance.now(),
  soon(action) {
    waiting.push(action)
    after.port2.postMessage(null)
  },
  later: (action) => void setTimeout(action, restMillis),
  // An iframe without an origin cannot start a second worker.
  workers: ({ nodes }) => (nodes > nodesOfOne && location.protocol !== "blob:" ? 2 : 1),
  others: openNodes,
}
const desk = new Desk(around)

function openNodes(part: ShardSetup): readonly Shard[] {
  if (!second) {
    second = new Worker(location.href, { type: "module" })
    second.onmessage = ({ data }: MessageEvent<Ping>) => {
      isLoaded = true
      self.postMessage(data)
    }
  }
  const { port1, port2 } = new MessageChannel()
  second.postMessage({ ...part, port: port2 } satisfies NodesOrder, [port2])
  return [new RemoteShard(port1)]
}

/** Answers the page's liveness ping. With a second worker, the ping goes through both. */
function answerPing(ping: Ping): void {
  isWatched = true
  second?.postMessage(ping)
  if (!isLoaded) self.postMessage(ping)
}

function runManifestTest({ manifest, seeds }: ManifestTestRequest): void {
  const answer = (message: ManifestTestAnswer): void => self.postMessage(message)
  const onProgress = (done: number, total: number): void => answer({ type: "progress", done, total })
  answer({ type: "result", result: testManifest(manifest, { seeds, onProgress }) })
}

self.onmessage = ({ data }: MessageEvent<Order | NodesOrder | Ping | GradeRequest | ManifestTestRequest>) => {
  if ("port" in data) serveNodes(data)
  else if (data.type === "ping") answerPing(data)
  else if (data.type === "grade")
    void grade(data.scenario, data.submission, data.archive).then((row) => self.postMessage(row))
  else if (data.type === "test-manifest") runManifestTest(data)
  else desk.take(data)
}
