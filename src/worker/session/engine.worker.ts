import { setProgressListener } from "../../core/base/progress.ts"
import { provideQuickJs } from "../../machine/javascript/binary.ts"
import type { VerifyRequest } from "../protocol/class-sheet.ts"
import type { GradeRequest } from "../protocol/grading.ts"
import type { ManifestTestResponse, ManifestTestRequest } from "../protocol/resilience.ts"
import type { StartTestRequest } from "../protocol/start-test.ts"
import type { DraftCheckRequest, DraftCheckResponse } from "../protocol/builder.ts"
import { Dispatcher } from "./dispatcher.ts"
import { onBlocked } from "./download.ts"
import { downloadQuickJs } from "./download-quickjs.ts"
import { Guests } from "./guests.ts"
import type { GuestMessage } from "../protocol/embed-private.ts"
import { pingMillis, type Ping } from "./handle.ts"
import { serveNodes, type OpenShardRequest } from "../shards/nodes-worker.ts"
import type { WorkerRequest } from "../protocol/protocol.ts"
import { RemoteShard } from "../shards/remote-shard.ts"
import type { WorkerEnvironment } from "./environment.ts"
import type { Shard, ShardSetup } from "../shards/shard.ts"
import type { Visibility } from "./visibility.ts"
import { grade, verify, testManifest, testStart, checkDraft, tryDraftLazily } from "./batch-jobs.on-demand.ts"
import type { DownloadParts } from "../protocol/downloads.ts"
import { downloadAllParts } from "./download-parts.ts"

/**
 * The most nodes that are simulated in a single worker. One worker is two to four times faster than two, because
 * messages between workers are costly. Larger clusters still need two, because browsers limit each worker's memory.
 */
const nodesPerWorkerMax = 1_000

/** Whether the page pings this worker, and replaces it if it stops answering. */
let isWatched = false
let isHidden = false
let pingedAtMillis = 0

provideQuickJs(downloadQuickJs)
onBlocked((isBlocked) => sendPing({ type: "ping", ...(isBlocked && { blocked: true }) }))
// A busy worker cannot answer the page's pings, so it sends its own for as long as its work advances.
setProgressListener(() => {
  if (performance.now() - pingedAtMillis >= pingMillis) sendPing({ type: "ping" })
})

function sendPing(ping: Ping): void {
  pingedAtMillis = performance.now()
  if (isWatched) self.postMessage(ping)
  guests.ping(ping)
}

const taskChannel = new MessageChannel()
const waiting: (() => void)[] = []
taskChannel.port1.onmessage = () => waiting.shift()?.()

/**
 * `nodesWorker` is a second instance of this worker, which simulates the nodes of large clusters. `isLoaded` becomes
 * true when that worker first answers a ping, which can take arbitrarily long.
 */
let nodesWorker: Worker | undefined
let isLoaded = false

const env: WorkerEnvironment = {
  respond: (response) => self.postMessage(response),
  wallMillis: () => performance.now(),
  soon(action) {
    waiting.push(action)
    taskChannel.port2.postMessage(null)
  },
  later(action, millis) {
    const timer = setTimeout(action, millis)
    return () => clearTimeout(timer)
  },
  isHidden: () => isHidden,
  // An iframe without an origin cannot start a second worker.
  workers: ({ nodes }) => (nodes > nodesPerWorkerMax && location.protocol !== "blob:" ? 2 : 1),
  openRemoteShards: openNodes,
}
const dispatcher = new Dispatcher(env)
const guests = new Guests(env)

function openNodes(part: ShardSetup): readonly Shard[] {
  if (!nodesWorker) {
    // Only the development server serves this file as a module, and its URL says so.
    nodesWorker = new Worker(location.href, { type: location.href.includes("type=module") ? "module" : "classic" })
    nodesWorker.onmessage = ({ data }: MessageEvent<Ping>) => {
      isLoaded = true
      self.postMessage(data)
    }
  }
  const { port1, port2 } = new MessageChannel()
  nodesWorker.postMessage({ ...part, port: port2 } satisfies OpenShardRequest, [port2])
  return [new RemoteShard(port1)]
}

/**
 * Answers the page's liveness ping. Once a second worker has loaded, the ping is passed to it and its reply is relayed,
 * so that a hang in either is detected.
 */
function answerPing(ping: Ping): void {
  isWatched = true
  nodesWorker?.postMessage(ping)
  if (!isLoaded) self.postMessage(ping)
}

function runManifestTest({ manifest, ...options }: ManifestTestRequest): void {
  const response = (message: ManifestTestResponse): void => self.postMessage(message)
  const onProgress = (done: number, total: number): void => response({ type: "progress", done, total })
  response({ type: "result", result: testManifest(manifest, { ...options, onProgress }) })
}

function runDraftCheck({ draft, seeds }: DraftCheckRequest): void {
  const respond = (message: DraftCheckResponse): void => self.postMessage(message)
  let isIdleFailing = true
  for (const run of checkDraft(draft, seeds)) {
    respond({ type: "run", run })
    isIdleFailing &&= run.isSolved || run.verdict === "failed"
  }
  if (isIdleFailing) for (const result of tryDraftLazily(draft)) respond({ type: "lazy", result })
  respond({ type: "done" })
}

self.onmessage = ({
  data,
  ports,
}: MessageEvent<
  | WorkerRequest
  | OpenShardRequest
  | Ping
  | Visibility
  | DownloadParts
  | GradeRequest
  | VerifyRequest
  | ManifestTestRequest
  | StartTestRequest
  | DraftCheckRequest
  | GuestMessage
>) => {
  if ("port" in data) serveNodes(data)
  else if ("guest" in data) guests.handle(data, ports[0])
  else if (data.type === "ping") answerPing(data)
  else if (data.type === "visibility") isHidden = data.hidden
  // A part that fails now is tried again when it is needed.
  else if (data.type === "download-parts") downloadAllParts().catch(() => undefined)
  else if (data.type === "grade")
    void grade(data.scenario, data.submission, data.archive).then((row) => self.postMessage(row))
  else if (data.type === "verify") self.postMessage(verify(data))
  else if (data.type === "test-manifest") runManifestTest(data)
  else if (data.type === "test-start") for (const report of testStart(data.text, data.choices)) self.postMessage(report)
  else if (data.type === "check-draft") runDraftCheck(data)
  else dispatcher.dispatch(data)
}
