import { createStore } from "zustand/vanilla"
import type { ManifestTestResponse, ManifestTestRequest } from "../../../worker/protocol/resilience.ts"
import { startWorker } from "../../../worker/session/start-worker.ts"

const seeds = 3

interface ManifestTest {
  readonly manifest: string | undefined
  readonly answer: ManifestTestResponse | undefined
}

/**
 * The last test. Its report stays until the manifest changes, so that it can be reopened after inspecting a failure.
 */
export const manifestTest = createStore<ManifestTest>()(() => ({ manifest: undefined, answer: undefined }))

/** Tests a manifest in its own worker, unless it has already been tested. Returns a function that cancels the test. */
export function startTest(manifest: string): () => void {
  const last = manifestTest.getState()
  if (last.manifest === manifest && last.answer?.type === "result") return () => {}
  manifestTest.setState({ manifest, answer: undefined })
  const worker = startWorker()
  const onResponse = (answer: ManifestTestResponse): void => {
    manifestTest.setState({ answer })
    if (answer.type === "result") worker.terminate()
  }
  worker.onmessage = ({ data }: MessageEvent<ManifestTestResponse>) => onResponse(data)
  worker.onerror = ({ message }) => onResponse({ type: "result", result: { ok: false, error: message } })
  worker.postMessage({ type: "test-manifest", manifest, seeds } satisfies ManifestTestRequest)
  return () => worker.terminate()
}
