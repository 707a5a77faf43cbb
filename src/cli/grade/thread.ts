import { once } from "node:events"
import { extname, join } from "node:path"
import { Worker } from "node:worker_threads"
import type { Grader } from "../../worker/grading/sheets/pool.ts"

/** The worker is beside this file, in the sources and in a bundle. */
const script = join(import.meta.dirname, `grade-worker${extname(import.meta.filename)}`)

/** Starts a grading thread. */
export function startThread<Request, Response>(): Grader<Request, Response> {
  const worker = new Worker(script)
  return {
    async grade(request) {
      worker.postMessage(request)
      const [grade] = (await once(worker, "message")) as [Response]
      return grade
    },
    close: () => void worker.terminate(),
  }
}
