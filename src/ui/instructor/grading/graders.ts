import { sha256 } from "@noble/hashes/sha2.js"
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js"
import { cachedGrader } from "../../../worker/grading/sheets/cached-grader.ts"
import type { Grader } from "../../../worker/grading/sheets/pool.ts"
import { startWorker } from "../../../worker/session/start-worker.ts"
import type { Verification, VerifyRequest } from "../../../worker/protocol/class-sheet.ts"

function startThread<Request, Response>(): Grader<Request, Response> {
  const worker = startWorker()
  return {
    grade: (request) =>
      new Promise((resolve, reject) => {
        worker.onmessage = ({ data }: MessageEvent<Response>) => resolve(data)
        // A worker that fails to load gives no message.
        worker.onerror = ({ message }) => reject(new Error(message || "the simulator could not be loaded"))
        worker.postMessage(request)
      }),
    close: () => worker.terminate(),
  }
}

const remembered = new Map<string, object>()

/** Remembers its results until the page is reloaded, so that adding a late file does not replay the whole class again. */
export const startGrader = <Request, Response extends object>(): Grader<Request, Response> =>
  cachedGrader<Request, Response>(startThread, {
    // Released versions are large and never change.
    keyOf: (request) => bytesToHex(sha256(utf8ToBytes(JSON.stringify({ ...request, released: undefined })))),
    get: (key) => remembered.get(key) as Response | undefined,
    set: (key, response) => remembered.set(key, response),
  })

export const startVerifier = (): Grader<VerifyRequest, Verification> => startGrader()

export const forgetVerifications = (): void => remembered.clear()
