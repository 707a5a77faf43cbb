import { instant, type Instant } from "../../core/base/instant.ts"
import { collectionKey, objectKey, serve } from "../../kubernetes/apiserver/resources.ts"
import { serveSnapshot, type ObjectSnapshot } from "../../kubernetes/apiserver/snapshot-reads.ts"
import { servedUnder, servedAtKey, etcdRevision } from "../../world/cluster/observe.ts"
import { lineMax } from "../../world/cluster/recording/limits.ts"
import type { Outcome, Request } from "../../machine/command-kit/effects.ts"
import { runAgainst } from "../../commands/kubectl/drive.ts"
import { splitWords } from "../../commands/kubectl/words.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Peeked } from "../protocol/protocol.ts"
import { resourcesIn } from "../../world/cluster/served.ts"

/** The most characters of output from one command. */
const textMax = 1_000_000

/** Returns what a read-only kubectl command would print now, without affecting the cluster. Writes are refused. */
export function peekAt(kernel: Kernel, line: string): Omit<Peeked, "type" | "id"> {
  if (line.length > lineMax) return { text: `a command can have at most ${lineMax} characters\n`, exit: 1 }
  const [program, ...argv] = splitWords(line) ?? []
  if (program !== "kubectl") return { text: `${program ?? ""}: command not found\n`, exit: 127 }
  const { stdout, stderr, exit } = runAgainst({ argv }, (request) => handleRequest(kernel, request), nowIn(kernel))
  const text = stdout + stderr
  return { text: text.length > textMax ? `${text.slice(0, textMax)}\n…\n` : text, exit }
}

/** Reads objects directly from etcd, like an API server without a cache. */
const objectsOf = (kernel: Kernel): ObjectSnapshot => ({
  revision: String(etcdRevision(kernel)),
  under: (resource, namespace) =>
    servedUnder(kernel, collectionKey(resource, namespace)).map((object) => serve(resource, object)),
  at(resource, namespace, name) {
    const object = servedAtKey(kernel, objectKey(resource, namespace, name))
    return object && serve(resource, object)
  },
})

function handleRequest(kernel: Kernel, request: Request): Outcome {
  if (etcdRevision(kernel) === 0) return { error: { code: "refused", message: "connection refused" } }
  return serveSnapshot(resourcesIn(kernel), objectsOf(kernel), request, nowIn(kernel))
}

const nowIn = (kernel: Kernel): Instant => instant(kernel.setup.epochMicros + kernel.now)
