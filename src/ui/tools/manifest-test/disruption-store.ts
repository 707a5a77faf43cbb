import { createStore } from "zustand/vanilla"
import type { ManifestTestResponse, ManifestTestRequest } from "../../../worker/protocol/resilience.ts"
import { startWorker } from "../../../worker/session/start-worker.ts"

const seeds = 3

type Input = Pick<ManifestTestRequest, "manifest" | "choices">

interface DisruptionTest {
  /** What was tested. */
  readonly key: string | undefined
  readonly answer: ManifestTestResponse | undefined
}

export const keyOf = ({ manifest, choices }: Input): string => JSON.stringify([manifest, choices])

/** The last test. Its report stays, so that it is still there after a look at one of its failures. */
export const disruptionTest = createStore<DisruptionTest>()(() => ({ key: undefined, answer: undefined }))

let worker: Worker | undefined

/** Stops a test that has not finished. */
export function cancelDisruptions(): void {
  worker?.terminate()
  if (disruptionTest.getState().answer?.type === "progress") disruptionTest.setState({ answer: undefined })
}

/** It takes a minute or more, so it has a worker of its own. */
export function startDisruptions(input: Input): void {
  cancelDisruptions()
  disruptionTest.setState({ key: keyOf(input), answer: { type: "progress", done: 0, total: 1 } })
  worker = startWorker()
  const onResponse = (answer: ManifestTestResponse): void => {
    disruptionTest.setState({ answer })
    if (answer.type === "result") worker?.terminate()
  }
  worker.onmessage = ({ data }: MessageEvent<ManifestTestResponse>) => onResponse(data)
  worker.onerror = ({ message }) => onResponse({ type: "result", result: { ok: false, error: message } })
  worker.postMessage({ type: "test-manifest", seeds, ...input } satisfies ManifestTestRequest)
}
