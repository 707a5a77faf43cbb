// This folder is shared by the page and the CLI, so it imports nothing of the engine.

/** A thread that handles one request at a time. `grade` rejects if the thread dies. */
export interface Grader<Request, Response> {
  grade(request: Request): Promise<Response>
  close(): void
}

export interface Pool<Request, Response> {
  readonly size: number
  readonly start: () => Grader<Request, Response>
  readonly onProgress: (done: number, total: number) => void
}

/** Handles requests in parallel and responds in their order. A thread that dies costs only its own request. */
export async function runInPool<Request, Response>(
  requests: readonly Request[],
  { size, start, onProgress }: Pool<Request, Response>,
  onFailure: (error: string, request: Request) => Response,
): Promise<readonly Response[]> {
  const responses: Response[] = []
  const queue = requests.entries()
  let done = 0
  const work = async (): Promise<void> => {
    let grader: Grader<Request, Response> | undefined
    for (const [index, request] of queue) {
      try {
        grader ??= start()
        responses[index] = await grader.grade(request)
      } catch (error) {
        responses[index] = onFailure(`the replay stopped: ${String(error)}`, request)
        grader?.close()
        grader = undefined
      }
      onProgress(++done, requests.length)
    }
    grader?.close()
  }
  await Promise.all(Array.from({ length: size }, work))
  return responses
}
