import { once } from "node:events"
import { existsSync } from "node:fs"
import { Worker } from "node:worker_threads"
import type { Grader } from "../../worker/grading/sheets/pool.ts"

const source = new URL("grade-worker.ts", import.meta.url)
/** An installed package has no sources; see tooling/prepare.ts. */
const bundled = new URL("../../../lib/cli/grade-worker.js", import.meta.url)

/** Starts a grading thread. */
export function startThread<Request, Response>(): Grader<Request, Response> {
  const worker = new Worker(existsSync(source) ? source : bundled)
  return {
    async grade(request) {
      worker.postMessage(request)
      const [grade] = (await once(worker, "message")) as [Response]
      return grade
    },
    close: () => void worker.terminate(),
  }
}
