import { fingerprint } from "../../../core/base/hash.ts"
import type { Grader } from "../../../worker/grading/sheets/pool.ts"
import { startWorker } from "../../../worker/session/start-worker.ts"
import type { Verification, VerifyRequest } from "../../../worker/protocol/class-sheet.ts"

export function startGrader<Request, Response>(): Grader<Request, Response> {
  const worker = startWorker()
  return {
    grade: (request) =>
      new Promise((resolve, reject) => {
        worker.onmessage = ({ data }: MessageEvent<Response>) => resolve(data)
        worker.onerror = ({ message }) => reject(new Error(message))
        worker.postMessage(request)
      }),
    close: () => worker.terminate(),
  }
}

const verified = new Map<string, Verification>()

/** Remembers its results, so that adding a late file does not replay the whole class again. */
export function startVerifier(): Grader<VerifyRequest, Verification> {
  const grader = startGrader<VerifyRequest, Verification>()
  return {
    ...grader,
    async grade(request) {
      // Released versions are large and never change.
      const text = JSON.stringify(request, (field, value: unknown) => (field === "released" ? undefined : value))
      const key = fingerprint(text, 2)
      const verification = verified.get(key) ?? (await grader.grade(request))
      verified.set(key, verification)
      return verification
    },
  }
}

export const forgetVerifications = (): void => verified.clear()
